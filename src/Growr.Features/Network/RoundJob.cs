using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Network.Gossip;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>The pace of the network. After a restart every node is due, the longest unseen first.</summary>
internal sealed class RoundJob(
    GrowrNode node, OwnNetwork network, AccountsStore store, OwnManifest manifest, OwnOrganizations organizations,
    NodeStandings standings, Neighbourhood neighbourhood, RegularVisit visit, NetworkMetrics metrics)
    : NetworkJob<RoundKey>(node, network, "network-rounds")
{
    private readonly VisitPlan _plan = new();
    private long _beganAt;
    private long _toldSeq;
    private bool _hasPlanned;

    /// <summary>The number of rounds that this process has begun.</summary>
    public long Count { get; private set; }

    /// <summary>A first public project lists its organization.</summary>
    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Projects];

    /// <summary>Makes a regular visit now, whatever the node's pause.</summary>
    public void VisitSoon(string did) => Wake(new RoundKey.Visit(did));

    /// <summary>The same, and returns when it is over.</summary>
    public Task VisitNowAsync(string did) => RunNowAsync(new RoundKey.Visit(did));

    /// <summary>Our manifest, or whom we watch, may have changed.</summary>
    public void PlanSoon() => Wake(new RoundKey.Plan());

    protected override IEnumerable<RoundKey> WokenBy(TenantId tenant, IEnumerable<RoundKey> waiting) =>
        [new RoundKey.Listing(tenant)];

    public override async Task<IEnumerable<RoundKey>> FindAsync()
    {
        // A slot gets a home only when somebody asks for it.
        if (Node.Homes is { } homes) await homes.FindAsync(MembershipRules.Node);
        return [new RoundKey.Plan()];
    }

    public override async Task<Next> RunAsync(RoundKey key, CancellationToken stop)
    {
        if (key is RoundKey.Plan) return Network.VisitsHere ? Next.After(await PlanAsync()) : NextRound;
        if (key is RoundKey.Listing listing) return await LookAtAsync(listing.Organization);

        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(VisitTimeMax);
        try
        {
            if (key is RoundKey.Visit(var did)) await VisitAsync(did, deadline.Token);
            else if (Network.VisitsHere) return await neighbourhood.RunAsync(key, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            if (!stop.IsCancellationRequested) metrics.Refused("slowness");
        }
        return Next.Done;
    }

    private async Task<TimeSpan> PlanAsync()
    {
        if (!Interlocked.Exchange(ref _hasPlanned, true)) standings.Changed += PlanSoon;
        var every = Network.Settings.VisitEvery;
        var isNewRound = Count == 0 || Clock.GetElapsedTime(_beganAt) >= every;
        var seq = (await manifest.RenewAsync()).Seq;
        await standings.ReviewAsync();
        var (wanted, hasChanged) = (await WantedAsync(), seq != _toldSeq);
        foreach (var key in await neighbourhood.PlanAsync(isNewRound, hasChanged)) Wake(key);
        if (hasChanged)
            foreach (var witness in Network.Settings.Witnesses) VisitSoon(witness);

        _toldSeq = seq;
        if (isNewRound) (_beganAt, Count) = (Clock.GetTimestamp(), Count + 1);
        lock (_plan)
        {
            if (isNewRound) _plan.NextRound();
            foreach (var did in _plan.Take(wanted)) VisitSoon(did);
        }
        return TimeSpan.FromTicks(
            Math.Max(TimeSpan.TicksPerMillisecond, (every - Clock.GetElapsedTime(_beganAt)).Ticks));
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
        try { hasNews = Network.VisitsHere && await visit.RunAsync(did, stop); }
        finally { lock (_plan) _plan.Visited(did, hasNews); }
    }

    private async Task<Next> LookAtAsync(TenantId tenant)
    {
        if (!Network.VisitsHere || organizations.IsKnownToBeListed(tenant)
            || !Node.Books.TryGetValue(tenant, out var books)) return Next.Done;
        // If the books are far behind, the next plan finds the project.
        await books.StatesAsync();
        if (organizations.IsNew(tenant)) PlanSoon();
        return Next.Rest(TimeSpan.FromSeconds(1));
    }

    // A long copy goes on at the next visit.
    private static readonly TimeSpan VisitTimeMax = TimeSpan.FromMinutes(5);
}
