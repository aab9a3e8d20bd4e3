namespace Growr.Node.Running;

/// <summary>
/// The clock of a lending node. It follows the machine's clock, unless that jumps ahead by over a day, or at the start
/// is too far past the last accepted instant. The date is then in doubt, and time goes on from that instant, so
/// that no code ever sees the doubted time by accident.
/// The journal stamps its rows by this clock, so its newest row has the accepted instant for the next start.
/// </summary>
internal sealed class CheckedClock(TimeProvider machine) : TimeProvider
{
    // The check is in the clock, because checks wherever code expires, deletes or signs would miss the next such place.
    // One wrong PIN could then lock an account until next year.

    private Reading _accepted = new(machine.GetUtcNow(), machine.GetTimestamp(), JumpMax);
    private Func<bool> _lends = () => false;

    public TimeProvider Machine => machine;

    /// <summary>The date that the operator has named at the start.</summary>
    public DateOnly? Today { get; init; }

    public bool Doubts => Read().IsInDoubt;

    public override long TimestampFrequency => machine.TimestampFrequency;

    /// <summary>Whether every lending node that was off between the two instants doubts the second.</summary>
    public static bool IsTooFar(DateTimeOffset? accepted, DateTimeOffset now) => now - accepted > GapMax;

    /// <param name="accepted">When the newest event was stored; null if there is none.</param>
    /// <param name="lends">Whether the node has an organization whose days follow the calendar.</param>
    /// <param name="wasInDoubt">Whether the node ended in doubt. Its jump must not pass as time for which it was off.
    /// </param>
    public void Begin(DateTimeOffset? accepted, Func<bool> lends, bool wasInDoubt = false)
    {
        _lends = lends;
        var aheadMax = wasInDoubt ? JumpMax : GapMax;
        _accepted = new(accepted ?? machine.GetUtcNow(), machine.GetTimestamp(), aheadMax);
        // Once a reading is accepted, the node runs, and only the smaller jump is allowed.
        Read();
    }

    /// <summary>Ends the doubt, if the machine's clock is within a day of an instant that somebody has confirmed.
    /// </summary>
    public void Accept(DateTimeOffset confirmed)
    {
        if (machine.GetUtcNow() is var now && (now - confirmed).Duration() <= JumpMax)
            Volatile.Write(ref _accepted, new(now, machine.GetTimestamp(), JumpMax));
    }

    public override DateTimeOffset GetUtcNow() => Read().Now;

    public override long GetTimestamp() => machine.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        machine.CreateTimer(callback, state, dueTime, period);

    private (DateTimeOffset Now, bool IsInDoubt) Read()
    {
        var (accepted, now) = (Volatile.Read(ref _accepted), machine.GetUtcNow());
        // Timestamps do not move when the clock is set, and on most machines not during sleep.
        var counted = accepted.At + machine.GetElapsedTime(accepted.Timestamp);
        if (now - counted > accepted.AheadMax && _lends())
            return (counted, true);
        if (now - accepted.At > NotedEvery || (accepted.AheadMax != JumpMax && now >= accepted.At))
            Interlocked.CompareExchange(ref _accepted, new(now, machine.GetTimestamp(), JumpMax), accepted);
        return (now, false);
    }

    private sealed record Reading(DateTimeOffset At, long Timestamp, TimeSpan AheadMax);

    private static readonly TimeSpan JumpMax = TimeSpan.FromDays(1);
    private static readonly TimeSpan NotedEvery = TimeSpan.FromSeconds(1);

    // A weekend must pass without a question, and the newest event can be from the midnight that began Friday.
    private static readonly TimeSpan GapMax = TimeSpan.FromDays(4);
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
