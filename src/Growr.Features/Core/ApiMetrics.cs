using System.Diagnostics.Metrics;

namespace Growr.Features.Core;

/// <summary>Figures of the API, each with words from short lists beside it: no ids, and nothing that anybody typed.</summary>
internal sealed class ApiMetrics
{
    public const string MeterName = "Growr.Api";

    private readonly Counter<long> _requests, _errors, _reads;
    private readonly Histogram<double> _seconds;
    private readonly UpDownCounter<long> _open;

    public ApiMetrics(IMeterFactory meters)
    {
        Meter = meters.Create(MeterName);
        _requests = Meter.CreateCounter<long>("growr.api.requests",
            description: "GraphQL requests, including refused ones, by operation.");
        _seconds = Meter.CreateHistogram("growr.api.duration", "s",
            "Seconds from a request to its answer, or to the start of a subscription, by operation.", tags: null,
            new InstrumentAdvice<double> { HistogramBucketBoundaries = Buckets });
        _errors = Meter.CreateCounter<long>("growr.api.errors", description: "Errors sent to clients, by code.");
        _reads = Meter.CreateCounter<long>("growr.api.reads", description: "Entities that were read, by kind.");
        _open = Meter.CreateUpDownCounter<long>("growr.api.subscriptions", description: "Open subscriptions.");
    }

    public Meter Meter { get; }

    /// <param name="operation">query, mutation or subscription; none where a document could not be read.</param>
    /// <param name="took">How long.</param>
    public void Requested(string operation, TimeSpan took)
    {
        _requests.Add(1, KeyValuePair.Create<string, object?>("operation", operation));
        _seconds.Record(took.TotalSeconds, KeyValuePair.Create<string, object?>("operation", operation));
    }

    /// <param name="code">Of the stable ones.</param>
    public void Failed(string code) => _errors.Add(1, KeyValuePair.Create<string, object?>("code", code));

    /// <param name="kind">Of the entity.</param>
    public void Read(string kind) => _reads.Add(1, KeyValuePair.Create<string, object?>("kind", kind));

    /// <summary>A subscription begins, and ends when what is given is disposed.</summary>
    public IDisposable Open() => new Subscription(_open);

    /// <summary>In seconds, as OpenTelemetry's conventions have them for answers over HTTP. Without them the first bucket ends at five.</summary>
    private static readonly double[] Buckets = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10, 30];

    private sealed class Subscription : IDisposable
    {
        private readonly UpDownCounter<long> _open;

        public Subscription(UpDownCounter<long> open)
        {
            _open = open;
            open.Add(1);
        }

        public void Dispose() => _open.Add(-1);
    }
}
