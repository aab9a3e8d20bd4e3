using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Growr.Features.Escrow;

/// <summary>What escrows need people for, in the organizations that live here.</summary>
internal sealed class EscrowMetrics : IDisposable
{
    public EscrowMetrics()
    {
        Meter.CreateObservableGauge("growr.escrows.ending", () => Ending, null, "Escrows to be claimed soon.");
        Meter.CreateObservableGauge("growr.escrows.silent", () => Silent, null, "Organizations with unread escrows.");
    }

    public Meter Meter { get; } = new("Growr.Escrows");

    public ConcurrentDictionary<TenantId, (int Ending, bool IsSilent)> Alarms { get; } = [];

    private int Ending => Alarms.Values.Sum(one => one.Ending);

    private int Silent => Alarms.Values.Count(one => one.IsSilent);

    public void Dispose() => Meter.Dispose();
}
