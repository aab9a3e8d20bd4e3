using Growr.Actors.Marketplace.Watching;
using Growr.Features.Network.Witnessing;

namespace Growr.Features.Network.Watching;

/// <summary>The order of lenders in lists.</summary>
internal static class LenderOrder
{
    /// <summary>The key by which a list sorts each of some lenders, and pages through them.</summary>
    public static async Task<Func<NetworkLender, string>> KeysAsync(
        Call call, List<NetworkLender> lenders, bool isBestFirst)
    {
        if (!isBestFirst)
            return lender => lender.Did;
        var signed = await call.Get<Cosignatures>().TrustedAsync(lenders.ConvertAll(one => one.Did));
        var ranks = lenders.ToDictionary(
            one => one.Did, one => RankOf(Reputation.Of(one.Facts, signed[one.Did], call.Now)));
        return lender => $"{ranks[lender.Did]:D4}/{lender.Did}";
    }

    /// <summary>The best has the lowest. A warning outweighs any score, and a conflict any other warning.</summary>
    public static int RankOf(Reputation? record)
    {
        var doubt = record is null || record.Warnings.IsEmpty ? 0
            : record.Warnings.Contains(LenderWarning.Conflict) ? 2 : 1;
        return (doubt * 1000) + 100 - (record?.Score ?? 0);
    }
}
