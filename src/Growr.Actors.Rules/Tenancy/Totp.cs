using OtpNet;

namespace Growr.Actors.Tenancy;

/// <summary>Codes by RFC 6238 with SHA-1, 30 seconds and six digits, which every authenticator can make.</summary>
public static class Totp
{
    public const int SecretBytes = 20;
    public static readonly TimeSpan StepLength = TimeSpan.FromSeconds(30);

    public static long StepAt(DateTimeOffset now) => now.ToUnixTimeSeconds() / (long)StepLength.TotalSeconds;

    public static string Code(byte[] secret, long step) => new Hotp(secret).ComputeHOTP(step);

    /// <summary>The step a code belongs to; null when it is wrong, or of a step that was used or passed over.</summary>
    /// <param name="secret">Shared with the authenticator.</param>
    /// <param name="code">What was typed.</param>
    /// <param name="now">The authenticator's clock may be one step off, either way.</param>
    /// <param name="usedStep">The last step a code was taken of; -1 for none.</param>
    public static long? StepOf(byte[] secret, string code, DateTimeOffset now, long usedStep)
    {
        var isRight = new OtpNet.Totp(secret).VerifyTotp(now.UtcDateTime, code, out var step, new(1, 1));
        return isRight && step > usedStep ? step : null;
    }

    /// <summary>A secret as people type it.</summary>
    public static string Text(byte[] secret) => Base32Encoding.ToString(secret);

    public static byte[] Secret(string text) => Base32Encoding.ToBytes(text);

    /// <summary>What authenticators read from a picture.</summary>
    public static string Uri(string issuer, string account, string secret) =>
        new OtpUri(OtpType.Totp, secret, account, issuer).ToString();
}
