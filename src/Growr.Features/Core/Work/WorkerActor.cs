using Akka.Actor;
using Akka.Event;

namespace Growr.Features.Core.Work;

/// <summary>
/// Decides when each line of work gets a round: after events that concern it, and when something is due. One round at a
/// time for each line, so a slow one holds up no other. It keeps nothing that the tables lack.
/// </summary>
internal sealed class WorkerActor : ReceiveActor, IWithTimers
{
    private readonly Dictionary<string, Line> _lines = [];
    private readonly List<Rest> _resting = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Worker _work;

    public WorkerActor(Worker work)
    {
        _work = work;
        Receive<Arrived>(arrived =>
        {
            _ = work.NextArrival().PipeTo(Self, success: () => arrived);
            Self.Tell(new Look());
        });
        Receive<Look>(look => _ = work.FindAsync().PipeTo(Self));
        Receive<Wake[]>(found =>
        {
            Array.ForEach(found, Run);
            Timers.StartSingleTimer(nameof(Look), new Look(), LookEvery);
        });
        Receive<Status.Failure>(_ => Timers.StartSingleTimer(nameof(Look), new Look(), AfterFault));
        Receive<Wake>(Run);
        Receive<EntitiesGrew>(grew =>
        {
            var tenants = grew.Entities.Where(id => work.Kinds.Contains(id.Kind)).Select(id => id.Tenant).Distinct();
            foreach (var tenant in tenants)
                if (work.IsForEveryOrganization)
                    Run(new Wake(tenant.Value, tenant));
                else
                    foreach (var (id, _) in _lines.Where(line => line.Value.Tenant == tenant).ToList())
                        Run(new Wake(id, tenant));
        });
        Receive<Rest>(rest =>
        {
            _resting.Add(rest);
            Run(rest.Wake);
        });
        Receive<Ran>(GoOn);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<EntitiesGrew>(Self);
        Self.Tell(new Arrived());
    }

    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);

    private void Run(Wake wake)
    {
        var isRunning = _lines.GetValueOrDefault(wake.Line)?.IsRunning == true;
        _lines[wake.Line] = new Line(wake.Tenant) { IsRunning = true, IsWoken = isRunning };
        if (!isRunning)
            _ = _work.Round(wake.Line).PipeTo(Self,
                success: wait => new Ran(wake, wait, null), failure: fault => new Ran(wake, AfterFault, fault));
    }

    private void GoOn(Ran ran)
    {
        var id = ran.Wake.Line;
        var isWoken = _lines[id].IsWoken && ran.Fault is null;
        _lines[id] = new Line(ran.Wake.Tenant);
        if (isWoken || ran.Wait == TimeSpan.Zero)
            Run(ran.Wake);
        else if (ran.Wait is not { } wait)
            _lines.Remove(id);
        else if (wait != Timeout.InfiniteTimeSpan)
            Timers.StartSingleTimer(ran.Wake, ran.Wake, wait);
        if (_lines.GetValueOrDefault(id)?.IsRunning != true)
            _resting.RemoveAll(rest => rest.Wake.Line == id && rest.Rested.TrySetResult());
        if (ran.Fault is not null)
            _log.Warning("{Work} {Id} waits and is tried again ({Fault})", _work.Name, id, ran.Fault.GetType().Name);
    }

    /// <summary>A line may have something to do.</summary>
    internal sealed record Wake(string Line, TenantId? Tenant = null) : INoSerializationVerificationNeeded;

    internal sealed record Rest(Wake Wake, TaskCompletionSource Rested) : INoSerializationVerificationNeeded;

    private sealed record Arrived : INoSerializationVerificationNeeded;

    private sealed record Look : INoSerializationVerificationNeeded;

    private sealed record Ran(Wake Wake, TimeSpan? Wait, Exception? Fault) : INoSerializationVerificationNeeded;

    private sealed record Line(TenantId? Tenant, bool IsRunning = false, bool IsWoken = false);

    private static readonly TimeSpan AfterFault = TimeSpan.FromSeconds(5);

    // For what nobody announces: an event whose commit was not acknowledged, a change on another member, a resumption.
    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);
}
