namespace Growr.Node.Running;

/// <summary>
/// The clock of a lending node. It follows the machine's clock, unless that is far past the last accepted instant. The
/// date is then in doubt, and time goes on from that instant, so that no code ever sees the doubted time by accident.
/// The journal stamps its rows by this clock, so its newest row has the accepted instant for the next start.
/// </summary>
internal sealed class CheckedClock(TimeProvider machine) : TimeProvider
{
    // The check is in the clock, because checks wherever code expires, deletes or signs would miss the next such place.
    // One wrong PIN could then lock an account until next year.

    public const int GapDaysMax = 31;

    private Reading _accepted = new(machine.GetUtcNow(), machine.GetTimestamp());
    private Func<bool> _lends = () => false;

    public TimeProvider Machine => machine;

    /// <summary>The date that the operator has named at the start.</summary>
    public DateOnly? Today { get; init; }

    public bool Doubts => Read().IsInDoubt;

    public override long TimestampFrequency => machine.TimestampFrequency;

    public static bool IsTooFar(DateTimeOffset? accepted, DateTimeOffset now) =>
        now - accepted > TimeSpan.FromDays(GapDaysMax);

    /// <param name="accepted">When the newest event was stored; null if there is none.</param>
    /// <param name="lends">Whether the node has an organization whose days follow the calendar.</param>
    public void Begin(DateTimeOffset? accepted, Func<bool> lends) =>
        (_accepted, _lends) = (new(accepted ?? machine.GetUtcNow(), machine.GetTimestamp()), lends);

    /// <summary>Ends the doubt, if the machine's clock is not too far past an instant that somebody has confirmed.
    /// </summary>
    public void Accept(DateTimeOffset confirmed)
    {
        if (machine.GetUtcNow() is var now && !IsTooFar(confirmed, now))
            Volatile.Write(ref _accepted, new(now, machine.GetTimestamp()));
    }

    public override DateTimeOffset GetUtcNow() => Read().Now;

    public override long GetTimestamp() => machine.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        machine.CreateTimer(callback, state, dueTime, period);

    private (DateTimeOffset Now, bool IsInDoubt) Read()
    {
        var (accepted, now) = (Volatile.Read(ref _accepted), machine.GetUtcNow());
        if (IsTooFar(accepted.At, now) && _lends())
            return (accepted.At + machine.GetElapsedTime(accepted.Timestamp), true);
        if (now - accepted.At > NotedEvery)
            Interlocked.CompareExchange(ref _accepted, new(now, machine.GetTimestamp()), accepted);
        return (now, false);
    }

    private sealed record Reading(DateTimeOffset At, long Timestamp);

    private static readonly TimeSpan NotedEvery = TimeSpan.FromSeconds(1);
}

internal static class CheckedTime
{
    extension(TimeProvider clock)
    {
        /// <summary>Whether the date waits for a confirmation. The clock of a demo never does.</summary>
        public bool IsInDoubt => clock is CheckedClock { Doubts: true };

        /// <summary>The machine's own clock, for comparing with times that come from other machines.</summary>
        public TimeProvider Unchecked => (clock as CheckedClock)?.Machine ?? clock;
    }
}
