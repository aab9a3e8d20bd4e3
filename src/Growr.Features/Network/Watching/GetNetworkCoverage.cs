namespace Growr.Features.Network.Watching;

/// <summary>How much of the network is in its published figures. Null if this node takes part in none.</summary>
[Named("networkCoverage"), Anyone, Costly]
internal sealed record GetNetworkCoverage : Query<NetworkCoverage?>
{
    protected override async Task<NetworkCoverage?> RunAsync(Call call)
    {
        if (!call.Get<OwnNetwork>().IsOn) return null;
        var (all, now) = (await call.Get<Lenders>().AllAsync(), call.Now);
        var counted = all.Where(one => one.IsCounted).ToLookup(one => one.Facts.Manifest.Node);
        var lending = all.Select(one => one.Facts.Manifest.Node).Union(await call.Get<Lenders>().NodesAsync(now));
        return new(
            counted.Count, counted.Count(node => !node.All(one => now - one.SeenAt < StaleAfter)),
            lending.Count(node => !counted.Contains(node)), all.Count(one => one.Facts.IsInConflict),
            all.Count(one => !one.IsShown), now)
        {
            Lenders = all,
        };
    }

    // A node that is up for some hours of each day is not stale.
    private static readonly TimeSpan StaleAfter = TimeSpan.FromDays(2);
}

/// <summary>How much of the network is counted. Nodes without a listed organization are in no number.</summary>
/// <param name="Counted">Nodes with an organization in the sums, which can include this one.</param>
/// <param name="Stale">Those of them whose rows were last known to be the newest two days ago or more.</param>
/// <param name="LeftOut">Nodes that are not watched, or none of whose organizations is counted.</param>
/// <param name="InConflict">Organizations that are left out because they signed two versions of a book.</param>
/// <param name="Unreadable">Organizations whose books are malformed, too large, or not copied yet.</param>
/// <param name="At">When this was counted.</param>
internal sealed record NetworkCoverage(
    int Counted, int Stale, int LeftOut, int InConflict, int Unreadable, DateTimeOffset At)
{
    /// <summary>For a page that offers their countries and sectors as choices.</summary>
    internal List<NetworkLender> Lenders { get; init; } = [];
}
