using System.Collections.Concurrent;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Network.Remote;

namespace Growr.Features.Network.Following;

/// <summary>
/// Keeps a connection to the lender while somebody looks at a project's loans. An open page asks again and again, so
/// nothing is stored, and each project is one key.
/// </summary>
internal sealed class LiveLoans(GrowrNode node, OwnNetwork network, Visits visits, LoanFollowing following)
    : NetworkJob<LiveProject>(node, network, "live-loans")
{
    private readonly ConcurrentDictionary<LiveProject, (RemoteDeal Deal, long At)> _looks = [];

    /// <summary>How long a connection outlasts the last look, at least.</summary>
    public TimeSpan KeptFor { get; set; } = TimeSpan.FromSeconds(15);

    public void NoteLook(RemoteDeal deal)
    {
        if (!Network.VisitsHere || deal.Lender.Node.Trust == NodeTrust.Blocked) return;
        var key = new LiveProject(deal.OrganizationDid, deal.ProjectKey);
        _looks[key] = (deal, Clock.GetTimestamp());
        Wake(key);
    }

    public override async Task<Next> RunAsync(LiveProject key, CancellationToken stop)
    {
        if (LookedAt(key) is not { } deal) return Next.Done;
        try { await visits.RunAsync(deal.NodeDid, visit => StayAsync(visit, key), stop); }
        // The page shows since when the lender is silent, and its next look tries again.
        catch (Exception fault) when (fault is PeerLostException or OperationCanceledException) { }
        // Each look wakes the key. A lender that is away or refuses is not dialled that often.
        return LookedAt(key) is null ? Next.Done : Next.Rest(AfterFailure);
    }

    // It asks anew now and then, because the lender may have moved or begun another book.
    private async Task StayAsync(NodeVisit visit, LiveProject key)
    {
        while (LookedAt(key) is { } deal)
        {
            using var late = CancellationTokenSource.CreateLinkedTokenSource(visit.Stop);
            late.CancelAfter(CopyTimeMax);
            if (await following.FollowAsync(visit with { Stop = late.Token }, deal, AskedEvery) is null) return;
        }
    }

    private RemoteDeal? LookedAt(LiveProject key)
    {
        if (!_looks.TryGetValue(key, out var look)) return null;
        if (Network.VisitsHere && Clock.GetElapsedTime(look.At) < KeptFor) return look.Deal;
        _looks.TryRemove(KeyValuePair.Create(key, look));
        return null;
    }

    private static readonly TimeSpan AskedEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan AfterFailure = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CopyTimeMax = TimeSpan.FromMinutes(5);
}

internal sealed record LiveProject(string OrganizationDid, ProjectKey ProjectKey);
