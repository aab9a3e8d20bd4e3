using System.Diagnostics.Metrics;
using Growr.Features.Core.Work;
using Growr.Features.Network.Gossip;

namespace Growr.Features.Network.Witnessing;

/// <summary>Serves a mirror's books from the start. Each round it drops those of blocked nodes, and measures.</summary>
internal sealed class WitnessingUpkeep(Gate gate, OwnNetwork network, MirrorSpace space, NodeStandings standings)
    : NetworkWorker(gate.Node, network, "Upkeep of witnessing")
{
    private const string Line = "upkeep";

    // Null on the members of a cluster that do not visit, so that an alarm is raised once.
    private volatile WitnessingStatus? _status;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!Network.IsOn) return;
        Node.Verifiers.Foreign.Peers = gate.Get<StatusPeers>();
        standings.Changed += () => Wake(Line);
        Gauge("mirror.used", "By", "Space that mirrored books take.", now => now.Mirror?.UsedBytes);
        Gauge("mirror.limit", "By", "Space that mirrored books may take.", now => now.Mirror?.BytesMax);
        Gauge("mirror.stopped", null, "Organizations whose books are not copied for lack of room.",
            now => now.Mirror?.StoppedOrganizations);
        Gauge("conflicts.recent", null, "Books of other nodes in which two histories were found within a day.",
            now => now.Conflicts.Count(conflict => Node.Now - conflict.FoundAt < TimeSpan.FromDays(1)));
        Gauge("witnesses.overdue", null, "Witnesses that have not signed our books within two days.",
            now => now.Witnesses.Count(witness => witness.IsOverdue));
        if (Network.Settings.IsMirror) await space.ServeAllAsync();
    }

    public override Task StopAsync(CancellationToken cancellationToken)
    {
        Node.Verifiers.Foreign.Peers = null;
        return base.StopAsync(cancellationToken);
    }

    public override Task<WorkerActor.Wake[]> FindAsync() => Task.FromResult<WorkerActor.Wake[]>([new(Line)]);

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (Network.VisitsHere)
        {
            await standings.ReviewAsync();
            await space.DropBlockedAsync();
        }
        _status = Network.VisitsHere ? await gate.Get<Witnesses>().StatusAsync() : null;
        return Network.Settings.VisitEvery;
    }

    private void Gauge(string name, string? unit, string description, Func<WitnessingStatus, long?> read) =>
        gate.Get<NetworkMetrics>().Meter.CreateObservableGauge(
            $"growr.network.{name}",
            IEnumerable<Measurement<long>> () => _status is { } now && read(now) is { } value ? [new(value)] : [],
            unit,
            description);
}
