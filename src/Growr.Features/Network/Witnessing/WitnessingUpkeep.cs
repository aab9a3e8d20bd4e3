using System.Diagnostics.Metrics;
using Growr.Features.Network.Gossip;
using Microsoft.Extensions.Hosting;

namespace Growr.Features.Network.Witnessing;

/// <summary>Serves a mirror's books from the start. Each round it drops those of blocked nodes, and measures.</summary>
internal sealed class WitnessingUpkeep(
    GrowrNode node, OwnNetwork network, MirrorSpace space, NodeStandings standings, StatusPeers peers,
    Witnesses witnesses, OwnConflicts own, NetworkMetrics metrics, HostChanges hosts, WitnessAsking asking)
    : NetworkJob<WholeNode>(node, network, "witnessing"), IHostedService
{
    // Null on the members of a cluster that do not visit, so that an alarm is raised once.
    private volatile WitnessingStatus? _status;
    private volatile int _marked;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!Network.IsOn) return;
        Node.Verifiers.Foreign.Peers = peers;
        standings.Changed += () => Wake(default);
        hosts.Changed += asking.PlanSoon;
        Gauge("mirror.used", "By", "Bytes that mirrored books take.", now => now.Mirror?.UsedBytes);
        Gauge("mirror.limit", "By", "Bytes that mirrored books may take.", now => now.Mirror?.BytesMax);
        Gauge("mirror.stopped", null, "Organizations whose books are not copied for lack of room.",
            now => now.Mirror?.StoppedOrganizations);
        Gauge("conflicts.recent", null, "Books of other nodes in which two histories were found within a day.",
            now => now.Conflicts.Count(one =>
                one is { AcceptedAt: null, IsSetAside: false } && Node.Now - one.FoundAt < TimeSpan.FromDays(1)));
        Gauge("conflicts.own", null, "Our organizations that still write a book with two histories.", _ => _marked);
        Gauge("witnesses.overdue", null, "Witnesses that have not signed our books within two days.",
            now => now.Witnesses.Count(witness => witness.IsOverdue));
        if (Network.Settings.IsMirror) await space.ServeAllAsync();
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        Node.Verifiers.Foreign.Peers = null;
        return Task.CompletedTask;
    }

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        if (Network.VisitsHere)
        {
            await standings.ReviewAsync();
            await space.DropBlockedAsync();
            _marked = (await own.MarkedAsync()).Count;
        }
        _status = Network.VisitsHere ? await witnesses.StatusAsync() : null;
        return NextRound;
    }

    private void Gauge(string name, string? unit, string description, Func<WitnessingStatus, long?> read) =>
        metrics.Meter.CreateObservableGauge(
            $"growr.network.{name}",
            IEnumerable<Measurement<long>> () => _status is { } now && read(now) is { } value ? [new(value)] : [],
            unit,
            description);
}
