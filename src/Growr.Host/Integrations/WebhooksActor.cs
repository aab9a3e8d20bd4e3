using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;

namespace Growr.Host.Integrations;

/// <summary>
/// Decides when each webhook of the organizations here gets a round: after events of loans and payments, and when a
/// message is due. One round at a time for each webhook, so a slow receiver holds up no other. It keeps nothing that
/// the tables lack.
/// </summary>
internal sealed class WebhooksActor : ReceiveActor, IWithTimers
{
    private readonly Dictionary<string, Line> _lines = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Func<string, Task<TimeSpan?>> _round;
    private IActorRef? _ending;

    /// <param name="round">See <see cref="WebhookCourier.RunAsync"/>.</param>
    /// <param name="find">The webhooks of the organizations here.</param>
    /// <param name="nextArrival">Ends when another organization has come here.</param>
    public WebhooksActor(Func<string, Task<TimeSpan?>> round, Func<Task<Wake[]>> find, Func<Task> nextArrival)
    {
        _round = round;
        Receive<Arrived>(arrived =>
        {
            _ = nextArrival().PipeTo(Self, success: () => arrived);
            Self.Tell(new Look());
        });
        Receive<Look>(look => _ = find().PipeTo(Self));
        Receive<Wake[]>(found =>
        {
            Array.ForEach(found, Run);
            Timers.StartSingleTimer(nameof(Look), new Look(), LookEvery);
        });
        Receive<Status.Failure>(_ => Timers.StartSingleTimer(nameof(Look), new Look(), AfterFault));
        Receive<Wake>(Run);
        Receive<JournalGrew>(grew =>
        {
            if (grew.Entity.Kind is not (EntityKinds.Loans or EntityKinds.Payments))
                return;
            foreach (var (id, _) in _lines.Where(line => line.Value.Tenant == grew.TenantId).ToList())
                Run(new Wake(id, grew.TenantId));
        });
        Receive<Ran>(GoOn);
        Receive<End>(_ =>
        {
            _ending = Sender;
            EndIfIdle();
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<JournalGrew>(Self);
        Self.Tell(new Arrived());
    }

    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);

    private void Run(Wake wake)
    {
        if (_ending is not null)
            return;
        var isRunning = _lines.GetValueOrDefault(wake.Webhook)?.IsRunning == true;
        _lines[wake.Webhook] = new Line(wake.Tenant) { IsRunning = true, IsWoken = isRunning };
        if (!isRunning)
            _ = Task.Run(() => _round(wake.Webhook)).PipeTo(Self,
                success: wait => new Ran(wake, wait, null), failure: fault => new Ran(wake, AfterFault, fault));
    }

    private void GoOn(Ran ran)
    {
        var id = ran.Wake.Webhook;
        var isWoken = _lines[id].IsWoken && ran.Fault is null;
        _lines[id] = new Line(ran.Wake.Tenant);
        if (_ending is not null)
            EndIfIdle();
        else if (isWoken || ran.Wait == TimeSpan.Zero)
            Run(ran.Wake);
        else if (ran.Wait is not { } wait)
            _lines.Remove(id);
        else if (wait != Timeout.InfiniteTimeSpan)
            Timers.StartSingleTimer(ran.Wake, ran.Wake, wait);
        if (ran.Fault is not null && _ending is null)
            _log.Warning("Webhook {Id} waits and is tried again ({Fault})", id, ran.Fault.GetType().Name);
    }

    private void EndIfIdle()
    {
        if (_lines.Values.Any(line => line.IsRunning))
            return;
        _ending.Tell(new End());
        Context.Stop(Self);
    }

    /// <summary>A webhook may have something to send.</summary>
    internal sealed record Wake(string Webhook, TenantId Tenant) : INoSerializationVerificationNeeded;

    /// <summary>Answered when no round runs any more.</summary>
    internal sealed record End : INoSerializationVerificationNeeded;

    private sealed record Arrived : INoSerializationVerificationNeeded;

    private sealed record Look : INoSerializationVerificationNeeded;

    private sealed record Ran(Wake Wake, TimeSpan? Wait, Exception? Fault) : INoSerializationVerificationNeeded;

    private sealed record Line(TenantId Tenant, bool IsRunning = false, bool IsWoken = false);

    private static readonly TimeSpan AfterFault = TimeSpan.FromSeconds(5);

    // For what nobody announces: an event whose commit was not acknowledged, a change on another member, a resumption.
    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);
}
