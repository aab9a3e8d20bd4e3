using Growr.Host.Demo;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Support;

/// <summary>
/// A clock whose timers stand still with it. When a test moves it, each timer that has become due fires once, in an
/// order that the run's seed decides.
/// </summary>
internal sealed class TestClock(DateTimeOffset start) : DemoClock(start)
{
    private readonly List<Alarm> _alarms = [];
    private readonly Random _order = new(Depth.Seed);

    public TestClock() : this(new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero)) { }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => GetUtcNow().UtcTicks;

    public override void Advance(TimeSpan time)
    {
        Alarm[] due;
        lock (_alarms)
        {
            base.Advance(time);
            due = [.. _alarms.Where(alarm => alarm.At <= GetUtcNow())];
            _order.Shuffle(due);
            foreach (var alarm in due)
                alarm.Change(alarm.Period, alarm.Period);
        }
        foreach (var alarm in due)
            alarm.Ring();
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var alarm = new Alarm(this, () => callback(state));
        alarm.Change(dueTime, period);
        return alarm;
    }

    private sealed class Alarm(TestClock clock, Action ring) : ITimer
    {
        public DateTimeOffset At { get; private set; }
        public TimeSpan Period { get; private set; }
        public Action Ring => ring;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (clock._alarms)
            {
                (At, Period) = (clock.GetUtcNow() + dueTime, period);
                clock._alarms.Remove(this);
                if (dueTime != Timeout.InfiniteTimeSpan)
                    clock._alarms.Add(this);
            }
            return true;
        }

        public void Dispose() => Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}

internal static class NodeTime
{
    /// <summary>Moves the node's <see cref="TestClock"/>, and ends when all that became due is done.</summary>
    public static async Task AdvanceAsync(this GrowrNode node, TimeSpan time)
    {
        await node.IdleAsync();
        ((TestClock)node.Settings.Clock).Advance(time);
        await node.IdleAsync();
    }
}
