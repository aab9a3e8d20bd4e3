using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>Which transfers concern an organization, and in which direction.</summary>
// The office's own transfers of gas below 0.00005 RBTC are ignored. Other amounts below that need review.
internal sealed class OwnTransfers(IReadOnlyDictionary<string, WatchedPlace> places)
{
    /// <summary>Less RBTC than this may be gas that the office has sent, so no payer is asked for less.</summary>
    public const long PaymentWeiMin = 5_000 * WeiPerSat;

    private const long WeiPerSat = 10_000_000_000;

    public bool MayBeIn(ChainTransaction one, ChainBlock block) => IsOfWallet(one.From)
        || (!one.Value.IsZero && Touches(one.From, one.To))
        || block.Transfers[one.Hash].Any(transfer => Touches(transfer.From, transfer.To));

    public IEnumerable<Sighting> In(ChainTransaction one, ChainReceipt receipt)
    {
        var feeSat = IsOfWallet(one.From) ? long.CreateSaturating((receipt.Fee + WeiPerSat - 1) / WeiPerSat) : 0;
        // Gas is also paid for what fails, stays in the wallet, or moves nothing that the node knows.
        if (feeSat > 0 && !receipt.Moved.Any(moved => Leaves(moved.Transfer)))
            yield return new(one.Hash + Sighting.OnlyFee, "", TokenAmount.RootstockBitcoin, "0", 0, IsOut: true)
            {
                FeeSat = feeSat,
            };
        foreach (var (proof, (from, to, token, units)) in receipt.Moved)
        {
            var seen = new Sighting(proof, to, token, $"{units}", 0);
            var isOwn = places.ContainsKey(from) || places.ContainsKey(one.From);
            var mayBeGas = token == TokenAmount.RootstockBitcoin && units < PaymentWeiMin;
            if (!places.TryGetValue(to, out var place))
            {
                if (IsOfWallet(from))
                    yield return seen with { IsOut = true, FeeSat = feeSat };
            }
            else if (from != to && !(places.ContainsKey(from) && (mayBeGas || IsOfOffice(place))))
                yield return seen with { IsOwn = isOwn, IsUnsure = mayBeGas };
        }
    }

    /// <summary>The first address of a wallet. The office collects money there, and no payer is given it.</summary>
    private static bool IsOfOffice(WatchedPlace place) => place is { Wallet: > 0, Number: 0 };

    private bool Leaves(Transfer transfer) => IsOfWallet(transfer.From) && !places.ContainsKey(transfer.To);

    private bool Touches(string from, string to) => IsOfWallet(from) || places.ContainsKey(to);

    private bool IsOfWallet(string address) => places.TryGetValue(address, out var place) && place.Wallet > 0;
}
