using System.Collections.Immutable;
using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace Growr.Actors.Common;

/// <summary>
/// The shell around one aggregate: recovers it from its events, decides one command at a time, stores, then answers.
/// What the node is doing for it survives a restart: events, remembered commands and the pending step all come back.
/// A journal that fails stops the actor, as nobody knows what it stored; the caller asks again with the same command
/// id.
/// </summary>
public sealed class AggregateActor<TState, TCommand, TEvent> : UntypedPersistentActor, IWithTimers
    where TState : class, IAggregate<TState, TCommand, TEvent>
    where TCommand : class, IEntityCommand
    where TEvent : class, IDomainEvent
{
    private readonly EntityId _id;
    private readonly AggregateSettings _settings;
    private readonly WireSerializer _wire;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly CommandMemory _memory = new();
    private readonly Dictionary<CommandId, List<Waiting>> _waiting = [];
    private readonly HashSet<string> _faults = [];
    private Waiting? _storing;
    private TState _state;
    private ProcessStep? _inFlight;
    private int _failedTries;

    // What a step has led to while the next one is asked. Only the process knows it: losing it repeats the step.
    private ImmutableArray<TEvent> _unstored = [];

    // The traced request that the open process belongs to, and the span of the events that are being stored.
    private Activity? _cause, _storingSpan;

    public AggregateActor(EntityId id, AggregateSettings settings)
    {
        (_id, _settings) = (id, settings);
        _wire = WireSerializer.In(Context.System);
        _state = TState.Empty(id);
    }

    public override string PersistenceId => _id.ToString();

    // Entities are short; replaying is cheap and events are the only truth.
    public override Recovery Recovery => new(SnapshotSelectionCriteria.None);

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.SetReceiveTimeout(_settings.IdleUntilPassivated);
        base.PreStart();
    }

    protected override void OnRecover(object message)
    {
        if (Unmarked(message) is TEvent @event) Learn(@event);
        else if (message is RecoveryCompleted) RunProcess();
        else throw new UnreachableException(message.GetType().FullName);
    }

    protected override void OnCommand(object message)
    {
        switch (message)
        {
            case TCommand command when command.EntityId == _id: Handle(command, Sender); break;
            case TCommand command: Refuse(Sender, command, Codes.NotFound,
                "This command was sent to the wrong record."); break;
            case FindCommand find:
                Sender.Tell(_memory.Find(find.CommandId, _settings.Clock.GetUtcNow()) is { } known
                    ? new Replies.Done(find.CommandId, known.Version)
                    : new Replies.Absent(_id));
                break;
            case IEntityQuery query: Sender.Tell(_state.Answer(query)); break;
            case WakeEntity: break;   // recovery has taken up what was open
            case StepAnswered answered: OnStepAnswered(answered); break;
            case StepFailed failed when EndFlight(failed.Step): TryLater(failed.Cause); break;
            case StepFailed: break;
            case RetryStep: RunProcess(); break;
            case ReceiveTimeout: PassivateIfIdle(); break;
            case Stop: Context.Stop(Self); break;
            default: Sender.Tell(new Replies.NotUnderstood(_id, message.GetType().Name)); break;
        }
    }

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) =>
        Leave(cause, sequenceNr);

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        Leave(cause, sequenceNr);
        Context.Stop(Self);
    }

    /// <summary>
    /// Tells everybody who waits. Whoever comes next finds an entity that knows what the journal has.
    /// </summary>
    private void Leave(Exception cause, long sequenceNr)
    {
        _log.Error(cause, "{Entity}: event {SequenceNr} could not be stored", PersistenceId, sequenceNr);
        _storingSpan?.Fail(cause.GetType().Name);
        _storingSpan?.Stop();
        // The shard holds back what comes until this actor is gone: who asks again at once must be heard.
        Context.Parent.Tell(new Passivate(Stop.Instance));
        if (_storing is { } storing)
            _waiting[storing.Command.CommandId] =
                [.. _waiting.GetValueOrDefault(storing.Command.CommandId) ?? [], storing];
        foreach (var waiting in _waiting.Values.SelectMany(callers => callers))
            waiting.Caller.Tell(new Replies.Refused(waiting.Command.CommandId, UndeliveredCommands.OutOfService));
        // A process that was under way goes on, whether or not anybody asks.
        Context.System.Scheduler.ScheduleTellOnce(_settings.StepBackoffMax, Context.Parent, new WakeEntity(_id),
            ActorRefs.NoSender);
    }

    private void Handle(TCommand command, IActorRef caller)
    {
        var now = _settings.Clock.GetUtcNow();
        var digest = _wire.Digest(command.AsMeant);
        if (_memory.Find(command.CommandId, now) is { } earlier)
        {
            if (earlier.Digest == digest) AnswerWhenReady(command, caller);
            else Refuse(caller, command, Codes.Conflict, "This commandId was already used for another request. Send a "
                + "new one.");
            return;
        }
        if (command.ExpectedVersion is { } expected && expected != Version)
        {
            Refuse(caller, command, Codes.Conflict, $"This was changed since you read it: it has version {Version} "
                + $"now, not {expected}. Read it again, then repeat your change.");
            return;
        }
        var meta = new EventMeta(_id.Tenant, command.CommandId, digest, command.By, now);
        switch (Decide(_state, command, state => state.Decide(command, meta)))
        {
            case Decision<TEvent>.Accepted { Events.IsEmpty: false } granted:
                _cause = Tracing.SpanOf(command);
                Store(granted.Events, new Waiting(command, caller));
                break;
            case Decision<TEvent>.Refused no:
                caller.Tell(new Replies.Refused(command.CommandId, no.Refusal));
                break;
            default:
                AnswerWhenReady(command, caller);
                break;
        }
    }

    /// <summary>What cannot be applied must never be stored: it would stop the entity for ever.</summary>
    private Decision<TEvent> Decide(TState state, object about, Func<TState, Decision<TEvent>> decide)
    {
        try
        {
            var decision = decide(state);
            if (decision is not Decision<TEvent>.Accepted { Events: var events }) return decision;
            _ = After(state, events).PendingStep;
            foreach (var @event in events)
                if (_settings.Admit(@event) is { } notYet) return notYet;
            return decision;
        }
        catch (OverflowException)
        {
            return new Refusal(Codes.Validation, "These amounts are too large to calculate with. Give smaller ones.");
        }
        catch (Exception fault)     // of the rules: nothing has changed, and nobody should wait for what never comes
        {
            // Never its message, which may hold what somebody typed.
            var place = fault.StackTrace?.Split('\n')[0].Trim();
            var told = $"{about.GetType().Name} failed with {fault.GetType().Name} {place}";
            if (_faults.Add(told)) _log.Error("{Entity}: {Fault}", PersistenceId, told);
            // No "no": a process that hears it must not give up, but go on once the fault is mended.
            return new Refusal(Codes.Internal, "Something went wrong, and nothing was changed. Send the same request "
                + "again later, and tell the operator of the node if it fails again.") { Retryable = true };
        }
    }

    /// <param name="events">All of them or none.</param>
    /// <param name="waiting">Who has sent their command; null for those of a step.</param>
    private void Store(ImmutableArray<TEvent> events, Waiting? waiting)
    {
        var left = events.Length;
        (_storing, _unstored) = (waiting, []);
        _storingSpan = Tracing.Storing(_cause, _id, Version + events.Length);
        PersistAll(Marked(events), stored =>
        {
            Learn((TEvent)Unmarked(stored));
            if (--left > 0) return;
            _storingSpan?.Stop();
            (_storing, _storingSpan) = (null, null);
            Context.System.EventStream.Publish(new JournalGrew(_id));
            if (waiting is not null) AnswerWhenReady(waiting.Command, waiting.Caller);
            RunProcess();
        });
    }

    /// <summary>Events that leave a step open carry a tag: a node that comes back finds by it whom to wake.</summary>
    private IEnumerable<object> Marked(ImmutableArray<TEvent> events)
    {
        var leavesStepOpen = After(_state, events).PendingStep is not null;
        return leavesStepOpen ? [.. events[..^1], new Tagged(events[^1], [EventTagger.OpenStep])] : events;
    }

    private static TState After(TState state, ImmutableArray<TEvent> events) =>
        events.Aggregate(state, (before, @event) => before.Apply(@event));

    /// <summary>The step that is to be asked now.</summary>
    private ProcessStep? OpenStep => After(_state, _unstored).PendingStep;

    // The journal in memory gives events back as they were handed to it.
    private static object Unmarked(object stored) => stored is Tagged marked ? marked.Payload : stored;

    private void Learn(TEvent @event)
    {
        _state = _state.Apply(@event);
        _memory.Learn(@event, Version = LastSequenceNr);
    }

    /// <summary>Callers wait while a step is open, so that "done" means done everywhere.</summary>
    private void AnswerWhenReady(TCommand command, IActorRef caller)
    {
        if (_state.PendingStep is not { InBackground: false })
        {
            caller.Tell(AnswerTo(command));
            return;
        }
        if (!_waiting.TryGetValue(command.CommandId, out var callers)) _waiting[command.CommandId] = callers = [];
        if (callers.Count < WaitingPerCommandMax) callers.Add(new Waiting(command, caller));
        else caller.Tell(new Replies.Refused(command.CommandId, UnderWay));
    }

    private CommandReply AnswerTo(TCommand command)
    {
        var known = _memory.Find(command.CommandId, _settings.Clock.GetUtcNow());
        return known?.Refusal is { } refusal
            ? new Replies.Refused(command.CommandId, refusal)
            : _state.Reply(command, new Replies.Done(command.CommandId, known?.Version ?? Version));
    }

    private void RunProcess()
    {
        var step = OpenStep;
        if (step is not { InBackground: false }) AnswerWaiting();
        if (step is null) _cause = null;
        if (step is null || step.Id == _inFlight?.Id) return;
        _inFlight = step;
        Tracing.Attach(step.Message, _cause);
        _ = _settings.Router.Ask(step.Message, _settings.StepDeadline).PipeTo(Self,
            success: reply => new StepAnswered(step, reply),
            failure: cause => new StepFailed(step, cause.Message));
    }

    private void AnswerWaiting()
    {
        foreach (var waiting in _waiting.Values.SelectMany(callers => callers))
            waiting.Caller.Tell(AnswerTo(waiting.Command));
        _waiting.Clear();
    }

    private void OnStepAnswered(StepAnswered answered)
    {
        if (!EndFlight(answered.Step)) return;
        var before = After(_state, _unstored);
        var meta = EventMeta.OfStep(_id, Version + _unstored.Length, _settings.Clock.GetUtcNow());
        if (Decide(before, answered.Reply, state => state.Settle(answered.Reply, meta))
            is not Decision<TEvent>.Accepted { Events: { IsEmpty: false } events })
        {
            TryLater(answered.Reply.ToString() ?? "no answer");
            return;
        }
        (_failedTries, _unstored) = (0, _unstored.AddRange(events));
        if (answered.Step.IsStoredWithNext && OpenStep is { InBackground: false }) RunProcess();
        else Store(_unstored, waiting: null);
    }

    /// <returns>False when the step was settled meanwhile by a command; then the next one has been started.</returns>
    private bool EndFlight(ProcessStep step)
    {
        if (step.Id == _inFlight?.Id) _inFlight = null;
        if (step.Id == OpenStep?.Id) return true;
        RunProcess();
        return false;
    }

    private void TryLater(string cause)
    {
        if (OpenStep is not { } step) return;
        var wait = Backoff(_failedTries++);
        _log.Warning("{Entity}: {Step} not answered ({Cause}), again in {Wait}", PersistenceId, step.Name, cause, wait);
        Timers.StartSingleTimer(RetryStep.Instance, RetryStep.Instance, wait);
    }

    private TimeSpan Backoff(int failedTries) => TimeSpan.FromTicks(Math.Min(
        _settings.StepBackoffMax.Ticks, _settings.StepBackoffMin.Ticks << Math.Min(failedTries, 20)));

    private void PassivateIfIdle()
    {
        if (_state.PendingStep is null) Context.Parent.Tell(new Passivate(Stop.Instance));
    }

    private static void Refuse(IActorRef caller, TCommand command, string code, string message) =>
        caller.Tell(new Replies.Refused(command.CommandId, new Refusal(code, message)));

    // A process that took this for a no would give up what is stored here already.
    private static Refusal UnderWay =>
        new(Codes.RateLimited, "This request is already being processed. Try again in a moment.") { Retryable = true };

    private long Version { get; set; }

    private sealed record Waiting(TCommand Command, IActorRef Caller);

    private sealed record StepAnswered(ProcessStep Step, object Reply) : INoSerializationVerificationNeeded;

    private sealed record StepFailed(ProcessStep Step, string Cause) : INoSerializationVerificationNeeded;

    private sealed record RetryStep : INoSerializationVerificationNeeded
    {
        public static readonly RetryStep Instance = new();
    }

    private sealed record Stop : INoSerializationVerificationNeeded
    {
        public static readonly Stop Instance = new();
    }

    private const int WaitingPerCommandMax = 16;
}
