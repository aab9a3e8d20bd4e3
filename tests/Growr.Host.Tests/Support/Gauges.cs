using System.Diagnostics.Metrics;

namespace Growr.Host.Tests.Support;

internal static class Gauges
{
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
