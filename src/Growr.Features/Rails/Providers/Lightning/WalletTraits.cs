using System.Text.Json;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>How a wallet must be spoken to, as found at connecting. Those of 1.2.0 have the defaults.</summary>
/// <param name="NeedsNip04">True if it does not know NIP-44.</param>
/// <param name="Gifts">How it is asked for an invoice with a description hash.</param>
/// <param name="NotFound">Its error for an invoice that it does not know.</param>
/// <param name="TellsBalance">Whether it answers <c>get_balance</c>.</param>
internal sealed record WalletTraits(
    bool NeedsNip04 = false, GiftForm Gifts = GiftForm.HashAlone, string NotFound = NwcAnswer.NotFound,
    bool TellsBalance = true)
{
    public static WalletTraits In(IReadOnlyDictionary<string, string> settings) =>
        settings.TryGetValue(Setting, out var json) ? JsonSerializer.Deserialize<WalletTraits>(json)! : new();

    public Dictionary<string, string> AsSettings() => new() { [Setting] = JsonSerializer.Serialize(this) };

    private const string Setting = "traits";
}

/// <summary>What <c>make_invoice</c> needs to put a hash into the invoice. Its number is stored.</summary>
internal enum GiftForm
{
    /// <summary>Alby Hub on LDK and phoenixd drops the hash if it also gets the text.</summary>
    HashAlone,

    /// <summary>Alby Hub on Core Lightning refuses a hash without its text.</summary>
    HashAndText,

    /// <summary>The wallet makes no such invoice.</summary>
    None,
}
