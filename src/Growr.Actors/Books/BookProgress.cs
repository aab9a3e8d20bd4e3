using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using Growr.Actors.Common;

namespace Growr.Actors.Books;

/// <summary>Reports how the books of one organization follow the journal, as a metric and in traces.</summary>
internal sealed class BookProgress
{
    private static readonly ConcurrentDictionary<BookProgress, long> BehindSince = [];

    private static readonly ObservableGauge<double> Lag = new Meter("Growr.Books").CreateObservableGauge(
        "growr.books.lag",
        () => BehindSince.Select(one => Stopwatch.GetElapsedTime(one.Value).TotalSeconds).DefaultIfEmpty().Max(),
        "s",
        "Seconds that the slowest books lag behind the journal."
    );

    private long _began;

    /// <summary>A round begins. If it fails or hangs, the books stay behind.</summary>
    public void Begin()
    {
        _began = Stopwatch.GetTimestamp();
        if (Lag.Enabled)
            BehindSince.TryAdd(this, _began);
    }

    /// <summary>The round has written these events.</summary>
    public void Written(IReadOnlyList<StoredEvent> events, bool hasMore)
    {
        if (Tracing.IsOn)
            Tracing.Written(events, Stopwatch.GetElapsedTime(_began));
        if (!hasMore)
            End();
    }

    /// <summary>Nothing is left to write here.</summary>
    public void End() => BehindSince.TryRemove(this, out _);
}
