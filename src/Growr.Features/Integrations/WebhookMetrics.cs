using System.Diagnostics.Metrics;

namespace Growr.Features.Integrations;

/// <summary>Webhooks of the organizations that live here.</summary>
internal sealed class WebhookMetrics : IDisposable
{
    public WebhookMetrics() =>
        Meter.CreateObservableGauge("growr.webhooks.stopped", () => Stopped, null, "Webhooks that send nothing.");

    public Meter Meter { get; } = new("Growr.Webhooks");

    public int Stopped { get; set; }

    public void Dispose() => Meter.Dispose();
}
