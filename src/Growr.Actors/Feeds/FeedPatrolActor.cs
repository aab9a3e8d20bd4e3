using Akka.Actor;
using Akka.Event;

namespace Growr.Actors.Feeds;

/// <summary>
/// Gives each open core its turns to be checked, whether its feed sleeps or not. A restart of the process begins every
/// pass with block 0.
/// </summary>
internal sealed class FeedPatrolActor : ReceiveActor, IWithTimers
{
    private readonly PriorityQueue<CorePatrol, long> _due = new();
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private long _second;

    public FeedPatrolActor(FeedPatrol pace)
    {
        Receive<OpenFeed>(feed =>
        {
            if (_due.Count == 0) TickLater();
            _due.Enqueue(new CorePatrol(feed, pace), _second + 1);
        });
        Receive<Tick>(_ => GiveTurns());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(FeedPatrol pace) =>
        Akka.Actor.Props.Create(() => new FeedPatrolActor(pace)).WithDispatcher(FeedDispatcher.Id);

    private void GiveTurns()
    {
        _second++;
        var read = 0;
        while (read < CoresPerSecondMax && _due.TryPeek(out var core, out var due) && due <= _second)
        {
            _due.Dequeue();
            if (core.IsOver) continue;
            if (!core.IsIdle) read++;
            _due.Enqueue(core, _second + Math.Max(1, (long)Step(core).TotalSeconds));
        }
        if (_due.Count > 0) TickLater();
    }

    private TimeSpan Step(CorePatrol core)
    {
        try { return core.Step(); }
        // One core must not end the patrol of all others.
        catch (Exception fault)
        {
            _log.Error(fault, "Core {CoreKey} could not be checked", core.Key);
            return core.Rest();
        }
    }

    private void TickLater() => Timers.StartSingleTimer(nameof(Tick), new Tick(), TimeSpan.FromSeconds(1));

    private sealed record Tick;

    // After a start all cores are due, and a large node has thousands.
    private const int CoresPerSecondMax = 100;
}
