using System.Globalization;
using System.Text.Json;

namespace Growr.Benchmarks;

/// <summary>A figure that has a limit.</summary>
internal sealed record Limit(string Name, double Max)
{
    public const string Head = "limit                     figure         most         unit";

    /// <summary>For a figure that is better when it is more; then there is no <see cref="Max"/>.</summary>
    public double? Min { get; init; }

    public static IReadOnlyList<Limit> All { get; } =
    [
        new("replicate-memory", 200),
        new("replicate-allocated", 300),
        new("udx-idle-memory", 40),
        new("swarm-idle-memory", 40),
        new("calls-in-turn", double.MaxValue) { Min = 2000 },
        new("credential-verify", 1.3),
        new("sessions-memory", 150),
        new("bee-get-growth", 2),
        new("bee-get-growth-kept", 2),
        new("start-500-organizations", 10),
        new("idle-500-organizations", 1),
        new("list-100-loans-cpu", 5),
        new("agent-lists-100-loans", 10),
        new("office-page-20", 50),
        new("office-page-5000", 100),
        new("list-row-600", 0.5),
        new("list-growth-600", 1.1),
        new("list-row-20000", 0.5),
        new("list-growth-20000", 1.1),
        new("ussd-rate", double.MaxValue) { Min = 500 },
        new("ussd-p99", 300),
        new("ussd-rate-first", double.MaxValue) { Min = 500 },
        new("ussd-dialogue-memory", 10),
        new("rail-callback-p99", 200),
        new("change-16-clients", double.MaxValue) { Min = 3 },
        new("network-manifests", 30),
        new("network-projects", 100),
        new("network-watch-memory", 300),
        new("network-repayment-shown", 2000),
        new("noisy-neighbour", 2),
    ];

    public string Compared(Measurement measurement, bool isJson) => isJson
        ? JsonSerializer.Serialize(new LimitComparison(Name, measurement.Value, Min is null ? Max : null, measurement.Unit) { Min = Min }, MeasurementJson.Default.LimitComparison)
        : string.Create(CultureInfo.InvariantCulture, $"{Name,-23} {measurement.Value,9:0.##} {Min ?? Max,12:0.##}         {measurement.Unit}{(Min is null ? "" : ", at least")}{(IsMissed(measurement.Value) ? "  MISSED" : "")}");

    private bool IsMissed(double value) => value > Max || value < Min;
}

/// <summary>One line of JSON.</summary>
internal sealed record LimitComparison(string Name, double Value, double? Max, string Unit)
{
    public double? Min { get; init; }
}
