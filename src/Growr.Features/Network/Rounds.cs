using System.Diagnostics;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Network.Gossip;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>
/// The pace of the network. One line of work plans, and each visit is a line of its own, so a slow node delays no
/// other. After a restart every node is due, the longest unseen first.
/// </summary>
internal sealed class Rounds(GrowrNode node, OwnNetwork network, Gate gate, AccountsStore store)
    : NetworkWorker(node, network, "Visit")
{
    private const string Planning = "plan ";
    private const string Regular = "visit ";

    private readonly VisitPlan _plan = new();
    private long _beganAt;
    private long _toldSeq;

    /// <summary>The number of rounds that this process has begun.</summary>
    public long Count { get; private set; }

    /// <summary>A first public project lists its organization.</summary>
    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Projects];

    public override bool IsForEveryOrganization => true;

    /// <summary>Makes a regular visit now, whatever the node's pause.</summary>
    public void VisitSoon(string did) => Wake(Regular + did);

    /// <summary>The same, and returns when it is over.</summary>
    public Task VisitNowAsync(string did) => RestAsync(Regular + did);

    /// <summary>Our manifest, or whom we watch, may have changed.</summary>
    public void PlanSoon() => Wake(Planning);

    public override Task StartedAsync(CancellationToken cancellationToken)
    {
        if (Network.IsOn) gate.Get<NodeStandings>().Changed += PlanSoon;
        return base.StartedAsync(cancellationToken);
    }

    public override async Task<WorkerActor.Wake[]> FindAsync()
    {
        // A slot gets a home only when somebody asks for it.
        if (Node.Homes is { } homes) await homes.FindAsync(MembershipRules.Node);
        return [new(Planning)];
    }

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (line == Planning) return Network.VisitsHere ? await PlanAsync() : Network.Settings.VisitEvery;

        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(VisitTimeMax);
        try
        {
            if (line.StartsWith(Regular, StringComparison.Ordinal))
                await VisitAsync(line[Regular.Length..], deadline.Token);
            else if (Ids.IsValid(line)) await LookAtAsync(new TenantId(line), stop);
            else if (Network.VisitsHere) await gate.Get<Neighbourhood>().RunAsync(line, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            if (!stop.IsCancellationRequested) gate.Get<NetworkMetrics>().Refused("slowness");
        }
        return null;
    }

    private async Task<TimeSpan> PlanAsync()
    {
        var every = Network.Settings.VisitEvery;
        var isNewRound = Count == 0 || Stopwatch.GetElapsedTime(_beganAt) >= every;
        var seq = (await gate.Get<OwnManifest>().RenewAsync()).Seq;
        await gate.Get<NodeStandings>().ReviewAsync();
        var (wanted, hasChanged) = (await WantedAsync(), seq != _toldSeq);
        foreach (var line in await gate.Get<Neighbourhood>().PlanAsync(isNewRound, hasChanged)) Wake(line);
        if (hasChanged)
            foreach (var witness in Network.Settings.Witnesses) VisitSoon(witness);

        _toldSeq = seq;
        if (isNewRound) (_beganAt, Count) = (Stopwatch.GetTimestamp(), Count + 1);
        lock (_plan)
        {
            if (isNewRound) _plan.NextRound();
            foreach (var did in _plan.Take(wanted)) VisitSoon(did);
        }
        return TimeSpan.FromTicks(Math.Max(1, (every - Stopwatch.GetElapsedTime(_beganAt)).Ticks));
    }

    private Task<List<(string Did, long Seq)>> WantedAsync() => store.DoAsync(async db =>
    {
        var witnesses = Network.Settings.Witnesses;
        var found = await db.Nodes.Where(row => row.Seq != null && row.Trust != NodeTrust.Blocked)
            .Where(row => row.Trust == NodeTrust.Trusted || witnesses.Contains(row.Did)
                || (row.IsWatched && (row.OrganizationCount > 0 || row.OrganizationsDigest != null)))
            .Select(row => new { row.Did, row.Seq, row.Trust, row.SeenAt }).ToListAsync();
        return found.OrderByDescending(row => row.Trust).ThenBy(row => row.SeenAt)
            .Select(row => (row.Did, row.Seq!.Value)).ToList();
    });

    private async Task VisitAsync(string did, CancellationToken stop)
    {
        var hasNews = false;
        try { hasNews = Network.VisitsHere && await gate.Get<RegularVisit>().RunAsync(did, stop); }
        finally { lock (_plan) _plan.Visited(did, hasNews); }
    }

    private async Task LookAtAsync(TenantId tenant, CancellationToken stop)
    {
        var organizations = gate.Get<OwnOrganizations>();
        if (!Network.VisitsHere || organizations.IsKnownToBeListed(tenant)) return;
        // The books write the row meanwhile. If they are later than that, the next plan finds it.
        await Task.Delay(TimeSpan.FromSeconds(1), stop);
        if (organizations.IsNew(tenant)) PlanSoon();
    }

    // A long copy goes on at the next visit.
    private static readonly TimeSpan VisitTimeMax = TimeSpan.FromMinutes(5);
}
