using Growr.Node.Running;

namespace Growr.Host.Tests.Support;

/// <summary>A machine's time of day, which can be set while its timers go on as before.</summary>
internal sealed class MachineClock : TimeProvider
{
    public TimeProvider Right { get; set; } = System;

    public int DaysAhead { get; set; }

    public DateOnly Today => DateOnly.FromDateTime(GetUtcNow().UtcDateTime);

    public override long TimestampFrequency => Right.TimestampFrequency;

    /// <summary>Puts a node on this machine, and lets it check its clock as <c>growr run</c> does.</summary>
    public NodeSettings Host(NodeSettings settings)
    {
        Right = settings.Clock;
        return settings with { Clock = new CheckedClock(this) };
    }

    public override DateTimeOffset GetUtcNow() => Right.GetUtcNow().AddDays(DaysAhead);

    public override long GetTimestamp() => Right.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        Right.CreateTimer(callback, state, dueTime, period);
}
