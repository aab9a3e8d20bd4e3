using System.Diagnostics.Metrics;
using Akka.Cluster;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>What a member reports of its part in the cluster.</summary>
internal sealed class ClusterMetrics : IDisposable
{
    public const string MeterName = "Growr.Cluster";

    private readonly Meter _meter = new(MeterName);

    public ClusterMetrics()
    {
        Takeovers = Counter("takeovers", "Slots that came to this member.");
        Fences = Counter("fences", "Slots that another member took while they were still open here.");
    }

    public Counter<long> Takeovers { get; }

    public Counter<long> Fences { get; }

    public void Observe(GrowrNode node, MemberHomes homes, ClusterMember member)
    {
        var cluster = Cluster.Get(node.Actors);
        Gauge("homes", "Slots whose home this member is.", () => homes.SlotsHere);
        Gauge("organizations.open", "Organizations that live here.", () => node.OrganizationsHere.Count());
        Gauge("organizations.stopped", "Organizations whose books are newer than the database.", () =>
            node.Organizations.Count(one => homes.Fence.WhyNotStored(one.Id) is not null));
        Gauge("majority", "1 while this member reaches the majority.", () => member.ReachesMajority ? 1 : 0);
        Gauge("members", "Members that this one knows.", () => cluster.State.Members.Count);
        Gauge("unreachable", "Members that this one cannot reach.", () => cluster.State.Unreachable.Count);
    }

    public void Dispose() => _meter.Dispose();

    private Counter<long> Counter(string name, string description)
    {
        var counter = _meter.CreateCounter<long>($"growr.cluster.{name}", description: description);
        // An alarm sees the first increase only if there was a value before.
        counter.Add(0);
        return counter;
    }

    private void Gauge(string name, string description, Func<int> read) =>
        _meter.CreateObservableGauge($"growr.cluster.{name}", read, description: description);
}
