namespace Growr.Host.Tests.Support;

/// <summary>Goes on by a millisecond whenever somebody looks, and else stands still until a test says otherwise.</summary>
internal sealed class SlowClock : TimeProvider
{
    private long _ticks = new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero).UtcTicks;

    public override DateTimeOffset GetUtcNow() => new(Interlocked.Add(ref _ticks, TimeSpan.TicksPerMillisecond), TimeSpan.Zero);

    public void Advance(TimeSpan time) => Interlocked.Add(ref _ticks, time.Ticks);
}
