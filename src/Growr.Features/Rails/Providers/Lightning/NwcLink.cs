using System.Web;
using Growr.Features.Relays;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>What a wallet gives out to be connected: <c>nostr+walletconnect://KEY?relay=…&amp;secret=…</c>.</summary>
internal sealed record NwcLink(string WalletKey, NostrKey Secret, IReadOnlyList<Uri> Relays)
{
    /// <summary>Null if it is malformed. Relays to which the node must not connect are left out.</summary>
    public static NwcLink? Read(string text, OutsideWeb web)
    {
        if (text.Trim().Split('?', 2) is not [var head, var tail]
            || head.ToLowerInvariant().Split(':') is not ["nostr+walletconnect", var path]) return null;
        var (wallet, query) = (path.Trim('/'), HttpUtility.ParseQueryString(tail));
        var relays = (query.GetValues("relay") ?? []).Select(one => RelayConnection.Address(one, web)).OfType<Uri>();
        var hex = query["secret"]?.ToLowerInvariant();
        return NostrKey.IsPublic(wallet) && NostrKey.IsHex(hex) && NostrKey.From(Convert.FromHexString(hex)) is { } key
            ? new(wallet, key, [.. relays.Distinct().Take(RelaysMax)])
            : null;
    }

    public override string ToString() => $"link to {WalletKey[..8]}";

    private const int RelaysMax = 3;
}
