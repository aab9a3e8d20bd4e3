using System.Diagnostics.Metrics;

namespace Growr.Node.Databases;

/// <summary>The state of a node's PostgreSQL databases as gauges.</summary>
internal static class DatabaseMetrics
{
    public static void Observe(Meter meter, IReadOnlyList<DatabaseWatch> databases)
    {
        Gauge("server",
            "1 for the PostgreSQL server in use, by host and database (data, keys).",
            health => Hosts(health, health.Server is { } one ? [one] : []));
        Gauge("standby",
            "1 for each standby of the server in use, by host and database.", health => Hosts(health, health.Standbys));
        Gauge("standby.missing", "1 while an expected standby confirms no commits, by database.",
            health => [new(health.LacksStandby ? 1 : 0, LabelOf(health))]);
        Gauge("primaries", "Hosts that take writes, by database.", health => [new(health.Primaries, LabelOf(health))]);

        void Gauge(string name, string description, Func<DatabaseHealth, IEnumerable<Measurement<int>>> read) =>
            meter.CreateObservableGauge(
                $"growr.database.{name}", () => databases.SelectMany(watch => read(watch.Health)), null, description);
    }

    private static IEnumerable<Measurement<int>> Hosts(DatabaseHealth health, IEnumerable<string> hosts) =>
        hosts.Distinct().Select(host => new Measurement<int>(1, LabelOf(health), new("host", host)));

    private static KeyValuePair<string, object?> LabelOf(DatabaseHealth health) =>
        new("database", health.IsOfKeys ? "keys" : "data");
}
