using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Net;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Growr.Node.Outbound;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Network.Gossip;

/// <summary>
/// The gossip of a round: it reads the directories of the neighbours. While they are too few it tries other nodes, and
/// asks the addresses of <c>--join</c> and the DHT.
/// </summary>
internal sealed class Neighbourhood(
    GrowrNode node, OwnNetwork network, AccountsStore store, KnownNodes nodes, Visits visits,
    DirectoryReading directory, NetworkMetrics metrics, ILogger<Neighbourhood> log)
{
    private readonly ConcurrentDictionary<string, string> _joinFaults = [];

    // Counts down to a warning. An address that has answered before may miss a round, as when its node restarts.
    private readonly ConcurrentDictionary<string, int> _missesLeft = [];
    private readonly Lock _lock = new();
    private Neighbours? _neighbours;
    private bool _hasTried;

    /// <summary>Why an address of <c>--join</c> did not lead to a node when it was last tried.</summary>
    public IReadOnlyDictionary<string, string> JoinFaults => _joinFaults;

    /// <summary>The keys for <see cref="RunAsync"/>.</summary>
    /// <param name="isNewRound">False between rounds.</param>
    /// <param name="hasChanged">True if we have a new manifest to tell of.</param>
    public async Task<List<RoundKey>> PlanAsync(bool isNewRound, bool hasChanged)
    {
        var (neighbours, now, isDue) = (_neighbours ??= await LoadAsync(), node.Now, isNewRound || hasChanged);
        // A new node tries its first neighbours as soon as it has heard of any.
        if (!isDue && _hasTried) return [];
        await ChangeAsync(all => all.Rotate(now));
        var dialable = neighbours.Missing == 0 ? [] : await store.DoAsync(db => db.Nodes
            .Where(row => row.Trust != NodeTrust.Blocked && row.ExpiresAt > now)
            .Where(row => row.IsDialable || row.JoinAddress != null).Select(row => row.Did).ToListAsync());
        lock (_lock)
        {
            var keys = neighbours.All.Select(one => one.Did).Concat(neighbours.Candidates(dialable, Random.Shared))
                .Select(did => new RoundKey.Directory(did)).ToList<RoundKey>();
            _hasTried = keys.Count > 0;
            var areFew = isDue && neighbours.Missing > 0;
            if (areFew || hasChanged)
                keys.AddRange(network.Settings.Join.Select(address => new RoundKey.Join(address)));
            if (areFew && node.Settings.Discovery is not null) keys.Add(new RoundKey.Search());
            return keys;
        }
    }

    public async Task<Next> RunAsync(RoundKey key, CancellationToken stop)
    {
        if (key is RoundKey.Join(var address)) return await JoinAsync(address, stop);
        await (key is RoundKey.Directory(var did) ? GossipAsync(did, stop) : SearchAsync(stop));
        return Next.Done;
    }

    private async Task GossipAsync(string did, CancellationToken stop)
    {
        var isBlocked = await nodes.TrustAsync(did) == NodeTrust.Blocked;
        IPAddress? at = null;
        try
        {
            if (!isBlocked) await FaultOfAsync(async () => at = await visits.RunAsync(did, ReadAsync, stop));
        }
        finally
        {
            await ChangeAsync(all =>
            {
                if (isBlocked) all.Drop(did);
                else if (at is null) all.Missed(did);
                else all.Reached(did, PublicAddress.Is(at) ? HostAddress.BlockOf(at, 16) : null, node.Now);
            });
        }
    }

    // Nodes often start together, and one that knows nobody yet should not wait a whole round.
    private async Task<Next> JoinAsync(DnsEndPoint address, CancellationToken stop)
    {
        if (await TryJoinAsync(address, stop) || _hasTried) return Next.Done;
        var soon = Backoff.Doubling(TimeSpan.FromSeconds(1), network.Settings.VisitEvery / 4);
        return Next.Retry(soon with { TriesMax = soon.Pauses.Count });
    }

    internal async Task<bool> TryJoinAsync(DnsEndPoint address, CancellationToken stop)
    {
        var text = HostAddress.Format(address);
        var fault = await FaultOfAsync(() => visits.JoinAsync(address, ReadAsync, stop));
        if ((_missesLeft[text] = fault is null ? 3 : _missesLeft.GetValueOrDefault(text, 1) - 1) == 0)
            log.LogWarning("--join {Address} does not lead to a node of the network yet: {Reason}", text, fault);
        if (fault is null) _joinFaults.TryRemove(text, out _);
        else _joinFaults[text] = fault;
        return fault is null;
    }

    private async Task SearchAsync(CancellationToken stop)
    {
        var found = await node.Peers!.FindAsync(NodeManifest.TopicOf(network.Settings.Name), stop);
        var known = (await nodes.NeighboursAsync()).SelectMany(one => one.Manifest.Peers).Select(peer => peer.Key);
        await Task.WhenAll(found.Except([node.Peers.OwnKey, .. known]).Shuffle().Take(Neighbours.Wanted)
            .Select(key => FaultOfAsync(() => visits.MeetAsync(key, ReadAsync, stop))));
    }

    private async Task<IPAddress> ReadAsync(NodeVisit visit)
    {
        if (visit.Node.Trust != NodeTrust.Blocked) await directory.ReadAsync(visit);
        return visit.Line.Endpoint.Address;
    }

    private static async Task<string?> FaultOfAsync(Func<Task> visit)
    {
        try { await visit(); }
        catch (Exception fault) when (fault is PeerLostException or RefusedError) { return fault.Message; }
        return null;
    }

    private async Task<Neighbours> LoadAsync()
    {
        var stored = await nodes.NeighboursAsync();
        var neighbours = new Neighbours(stored.Select(one => new Neighbour(one.Did, one.Row.NeighbourSince!.Value)));
        metrics.Meter.CreateObservableGauge<int>("growr.network.neighbours",
            () => network.VisitsHere ? [new Measurement<int>(neighbours.All.Count)] : [],
            description: "Nodes whose directories are read in every round.");
        return neighbours;
    }

    private async Task ChangeAsync(Action<Neighbours> change)
    {
        Dictionary<string, DateTimeOffset?> before, after;
        lock (_lock)
        {
            before = Since();
            change(_neighbours!);
            after = Since();
        }
        foreach (var did in before.Keys.Except(after.Keys).Concat(after.Keys.Except(before.Keys)))
            await nodes.ChangeAsync(did, row => row.NeighbourSince = after.GetValueOrDefault(did));

        Dictionary<string, DateTimeOffset?> Since() =>
            _neighbours!.All.ToDictionary(one => one.Did, one => (DateTimeOffset?)one.Since);
    }
}
