using System.Diagnostics.Metrics;

namespace Growr.Features.Nostr;

internal sealed class NostrMetrics
{
    public NostrMetrics(IMeterFactory meters) => meters.Create("Growr.Nostr")
        .CreateObservableGauge("growr.nostr.waiting", () => Waiting, null, "Events that no relay has taken.");

    public int Waiting { get; set; }
}
