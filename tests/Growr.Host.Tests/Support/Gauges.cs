using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Host.Tests.Support;

internal static class Gauges
{
    /// <summary>For a class that is tested without a node.</summary>
    public static IMeterFactory Unread { get; } =
        new ServiceCollection().AddMetrics().BuildServiceProvider().GetRequiredService<IMeterFactory>();

    /// <summary>The value of a gauge of one node; null if it has none.</summary>
    public static int? Read(Meter meter, string name)
    {
        int? seen = null;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (gauge, by) =>
        {
            if (gauge.Meter == meter && gauge.Name == name)
                by.EnableMeasurementEvents(gauge);
        };
        listener.SetMeasurementEventCallback<int>((_, value, _, _) => seen = value);
        listener.Start();
        listener.RecordObservableInstruments();
        return seen;
    }
}
