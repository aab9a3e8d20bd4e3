using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Growr.Actors.Common;

/// <summary>
/// Six-digit codes by which a borrower confirms one thing, made and hashed at the edge with a key of the tenant. A code follows
/// from its command, so a retry sends the borrower the same one; who has no key cannot tell it.
/// </summary>
/// <param name="keys">The tenants' keys.</param>
/// <param name="purpose">What the codes confirm; codes of another purpose never match.</param>
public sealed class OneTimeCodes(ITenantKeys keys, string purpose)
{
    /// <summary>With this many wrong codes what was to be confirmed is void.</summary>
    public const int WrongCodesMax = 3;

    /// <summary>HMAC-SHA-256 in lower hex.</summary>
    public const int HashLength = 64;

    /// <summary>The code for the borrower. It goes into one text message and nowhere else.</summary>
    public string Make(EntityId subject, CommandId command)
    {
        var mac = Mac(subject.Tenant, purpose, subject.Key, command.Value);
        var number = BinaryPrimitives.ReadUInt64BigEndian(mac) % CodesCount;
        return number.ToString("D6", CultureInfo.InvariantCulture);
    }

    /// <summary>A code as somebody typed it, with spaces or hyphens between its digits; null for what cannot be one. Say so before it counts as a wrong code.</summary>
    public static string? Read(string typed)
    {
        var code = string.Concat(TypedText.WithPlainDigits(TypedText.Visible(typed)).Where(letter => !char.IsWhiteSpace(letter) && letter is not '-'));
        return code.Length == DigitsCount && code.All(char.IsAsciiDigit) ? code : null;
    }

    /// <summary>What is stored and compared instead of a code: <see cref="HashLength"/> hex digits.</summary>
    public string Hash(EntityId subject, string code) =>
        Convert.ToHexStringLower(Mac(subject.Tenant, $"{purpose}-hash", subject.Key, code.Trim()));

    /// <summary>Sends a command with the hash of its code. The code itself is given out when the command was granted.</summary>
    public async Task<CodeSent> Send(EntityId subject, CommandId command, Func<string, Task<CommandReply>> send)
    {
        var code = Make(subject, command);
        var reply = await send(Hash(subject, code));
        return new CodeSent(reply, reply is Replies.Refused ? null : code);
    }

    /// <summary>What somebody reads who entered a wrong code.</summary>
    /// <param name="left">How many tries are left, at least one.</param>
    public static string WrongCode(int left) => $"This code is wrong. {left} {(left == 1 ? "try" : "tries")} left.";

    /// <summary>Compares hashes in a time that tells nothing about them.</summary>
    public static bool IsSame(string known, string given) =>
        CryptographicOperations.FixedTimeEquals(Encoding.ASCII.GetBytes(known), Encoding.ASCII.GetBytes(given));

    private byte[] Mac(TenantId tenant, string use, string subject, string text) =>
        HMACSHA256.HashData(keys.CodeKey(tenant), Encoding.UTF8.GetBytes($"{use}\0{subject}\0{text}"));

    private const int DigitsCount = 6;
    private const ulong CodesCount = 1_000_000;
}

/// <summary>Keys of a tenant for hashes that must not be guessed from outside.</summary>
public interface ITenantKeys
{
    /// <summary>32 bytes; the same for as long as its hashes are compared.</summary>
    byte[] BlindingKey(TenantId tenant);

    /// <summary>32 bytes for one-time codes. They live only for days, so this key can be replaced.</summary>
    byte[] CodeKey(TenantId tenant) => BlindingKey(tenant);
}
