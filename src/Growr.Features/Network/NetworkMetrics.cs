using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Growr.Features.Network;

/// <summary>Figures of the network. Their labels are our own words, never a stranger's.</summary>
internal sealed class NetworkMetrics
{
    private readonly Counter<long> _visits, _calls, _refused, _skipped;
    private readonly ConcurrentDictionary<string, long> _refusals = [];
    private long _skips;

    public NetworkMetrics(IMeterFactory meters)
    {
        Meter = meters.Create("Growr.Network");
        _visits = Meter.CreateCounter<long>("growr.network.visits", description: "Visits to other nodes, by outcome.");
        _calls = Meter.CreateCounter<long>("growr.network.calls", description: "Calls of other nodes, by method.");
        _refused = Meter.CreateCounter<long>(
            "growr.network.refused",
            description: "Forged, malformed or excessive input from other nodes, by what (such as manifest or row).");
        _skipped = Meter.CreateCounter<long>(
            "growr.network.skipped", description: "Manifests of unknown nodes that were over a limit.");
    }

    public Meter Meter { get; }

    /// <summary>What was refused since this process started, by kind.</summary>
    public IReadOnlyDictionary<string, long> Refusals => _refusals;

    public long Skips => Interlocked.Read(ref _skips);

    public void Visited(bool isDone) => _visits.Add(1, Label("outcome", isDone ? "done" : "failed"));

    public void Called(string method) => _calls.Add(1, Label("method", method));

    /// <param name="what">A fixed word, such as manifest or row.</param>
    public void Refused(string what)
    {
        _refused.Add(1, Label("what", what));
        _refusals.AddOrUpdate(what, 1, (_, before) => before + 1);
    }

    public void Skipped(int count)
    {
        _skipped.Add(count);
        Interlocked.Add(ref _skips, count);
    }

    private static KeyValuePair<string, object?> Label(string name, string value) => new(name, value);
}
