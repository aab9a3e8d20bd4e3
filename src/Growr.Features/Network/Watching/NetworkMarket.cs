using Growr.Actors.Marketplace.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Features.Newcomers;

namespace Growr.Features.Network.Watching;

/// <summary>Shows guests the watched lenders beside our own.</summary>
internal sealed class NetworkMarket(GrowrNode node, OwnNetwork network, Lenders lenders, Cosignatures cosignatures)
    : INetworkMarket
{
    public async Task<IEnumerable<MarketLender>> AddToAsync(List<MarketLender> own, bool withScores)
    {
        if (!network.IsOn) return own;
        var all = (await lenders.AllAsync()).FindAll(one => one.IsOwn || one.IsCounted);
        var signed = withScores ? await cosignatures.TrustedAsync(all.ConvertAll(one => one.Did)) : null;
        var listed = all.Where(one => one.IsOwn).ToDictionary(one => one.Facts.Manifest.Id);
        return own.Select(one => listed.TryGetValue(one.Own!.Id.Value, out var known) ? Rated(one, known) : one)
            .Concat(all.Where(one => !one.IsOwn).Select(one => Rated(Other(one), one)));

        MarketLender Rated(MarketLender lender, NetworkLender known) => lender with
        {
            Did = known.Did,
            Record = signed is null ? null : Reputation.Of(known.Facts, signed[known.Did], node.Now),
        };
    }

    private MarketLender Other(NetworkLender lender) => new(
        lender.Facts.Manifest.Name, lender.Facts.Manifest.Country, DateOnly.FromDateTime(node.Now.UtcDateTime),
        lender.Offers(), lender.Facts.Record.Figures)
    {
        NodeDid = lender.Facts.Manifest.Node,
        Profile = lender.Facts.Manifest.Profile,
        DueDatesOf = lender.Facts.Manifest.DueDatesOf,
        Domain = lender.Domain,
        SeenAt = lender.SeenAt,
        Site = lender.Domain is null ? null : $"https://{lender.Domain}",
    };
}
