using System.Diagnostics.Metrics;

namespace Growr.Node.Telemetry;

internal static class Gauging
{
    /// <summary>Publishes a gauge of some state, and returns the state, so that a field can be declared with it.
    /// </summary>
    public static T WithGauge<T>(this T state, Meter meter, string name, Func<T, int> read, string description)
    {
        meter.CreateObservableGauge(name, () => read(state), null, description);
        return state;
    }
}
