using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Compares invoices with what was asked for.</summary>
internal static class InvoiceChecks
{
    public static readonly TimeSpan ClockSkewMax = TimeSpan.FromMinutes(10);

    /// <summary>Of our invoices. How far back the wallet is read depends on it.</summary>
    public static readonly TimeSpan LifetimeMax = TimeSpan.FromDays(1);

    /// <summary>The description of an organization's invoices. It names nobody, and outlives a restore.</summary>
    public static string MarkOf(TenantId tenant) =>
        MarkStart + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(tenant.Value)))[..MarkDigits];

    public static bool IsMark(string? text) => text?.Length == MarkStart.Length + MarkDigits
        && text.StartsWith(MarkStart, StringComparison.Ordinal) && text[^MarkDigits..].All(char.IsAsciiHexDigit);

    /// <summary>Why an invoice of our wallet must not be given to a payer; null if it is good.</summary>
    public static string? FaultOfOurs(
        Bolt11 invoice, string network, long msat, string? descriptionHash, DateTimeOffset now) =>
        invoice.Network != network
            ? "The Lightning wallet is on another Bitcoin network than this node. Connect another wallet."
        : (invoice.CreatedAt - now).Duration() > ClockSkewMax || invoice.ExpiresAt <= now
            ? "The clocks of the Lightning wallet and of this node differ. Set both to the right time."
        : invoice.Msat != msat || invoice.ExpiresAt - invoice.CreatedAt > LifetimeMax
            || (descriptionHash is not null && invoice.DescriptionHash != descriptionHash)
            ? "The Lightning wallet made an invoice with another amount, description or expiry than was asked."
        : null;

    /// <summary>Why a payee's invoice must not be paid; null if it is good.</summary>
    public static string? FaultOfTheirs(Bolt11 invoice, string network, long msat, DateTimeOffset now) =>
        invoice.Network != network ? "The payee's invoice is for another Bitcoin network. Ask for a new one."
        : invoice.Msat != msat ? "The payee's invoice is not for the exact amount. Ask for a new one."
        : invoice.ExpiresAt < now + TimeToPayMin || invoice.ExpiresAt > now + TimeToPayMax
            ? "The payee's invoice has expired, or is valid for more than 31 days. Ask for a new one."
        : null;

    private const string MarkStart = "Growr ";
    private const int MarkDigits = 10;
    private static readonly TimeSpan TimeToPayMin = TimeSpan.FromSeconds(30);

    /// <summary>A payout cannot fail before its invoice expires.</summary>
    private static readonly TimeSpan TimeToPayMax = TimeSpan.FromDays(31);
}
