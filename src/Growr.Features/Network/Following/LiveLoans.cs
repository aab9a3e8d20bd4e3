using System.Collections.Concurrent;
using System.Diagnostics;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Core.Work;
using Growr.Features.Network.Remote;

namespace Growr.Features.Network.Following;

/// <summary>
/// Keeps a connection to the lender while somebody looks at a project's loans. An open page asks again and again, so
/// nothing is stored, and each project is one line.
/// </summary>
internal sealed class LiveLoans(GrowrNode node, OwnNetwork network, Visits visits, LoanFollowing following)
    : NetworkWorker(node, network, "Following of loans")
{
    private readonly ConcurrentDictionary<string, (RemoteDeal Deal, long At)> _looks = [];

    /// <summary>How long a connection outlasts the last look, at least.</summary>
    public TimeSpan KeptFor { get; set; } = TimeSpan.FromSeconds(15);

    public void NoteLook(RemoteDeal deal)
    {
        if (!Network.VisitsHere || deal.Lender.Node.Trust == NodeTrust.Blocked) return;
        var line = $"{deal.OrganizationDid}/{deal.ProjectKey}";
        _looks[line] = (deal, Stopwatch.GetTimestamp());
        Wake(line);
    }

    public override Task<WorkerActor.Wake[]> FindAsync() => Task.FromResult<WorkerActor.Wake[]>([]);

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (LookedAt(line) is not { } deal) return null;
        try { await visits.RunAsync(deal.NodeDid, visit => StayAsync(visit, line), stop); }
        // The page shows since when the lender is silent, and its next look tries again.
        catch (Exception fault) when (fault is PeerLostException or OperationCanceledException) { }
        // Each look wakes the line. A lender that is away or refuses is not dialled that often.
        if (LookedAt(line) is not null) await Task.Delay(AfterFailure, stop);
        return null;
    }

    // It asks anew now and then, because the lender may have moved or begun another book.
    private async Task StayAsync(NodeVisit visit, string line)
    {
        while (LookedAt(line) is { } deal)
        {
            using var late = CancellationTokenSource.CreateLinkedTokenSource(visit.Stop);
            late.CancelAfter(CopyTimeMax);
            if (await following.FollowAsync(visit with { Stop = late.Token }, deal, AskedEvery) is null) return;
        }
    }

    private RemoteDeal? LookedAt(string line)
    {
        if (!_looks.TryGetValue(line, out var look)) return null;
        if (Network.VisitsHere && Stopwatch.GetElapsedTime(look.At) < KeptFor) return look.Deal;
        _looks.TryRemove(KeyValuePair.Create(line, look));
        return null;
    }

    private static readonly TimeSpan AskedEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan AfterFailure = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CopyTimeMax = TimeSpan.FromMinutes(5);
}
