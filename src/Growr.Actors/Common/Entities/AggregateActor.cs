using System.Collections.Immutable;
using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Common;

/// <summary>
/// The shell around one aggregate: recovers it, decides one command at a time, stores, then answers.
/// It has one write under way at most. What arrives meanwhile waits, and is then decided into one <see cref="Batch"/>.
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
    private readonly AwakeEntities _awake = AwakeEntities.In(Context.System);
    private readonly AwakeEntities.Window _window;
    private readonly WaitingCallers<TCommand> _waiting = new();
    private readonly Decider<TState, TCommand, TEvent> _decider;
    private readonly CheckpointPace _pace;
    private readonly Queue<Envelope> _backlog = [];

    // What the journal has, and the events of the batch. Between two messages, a batch is one that is being written.
    private EntityState<TState, TCommand, TEvent> _entity;
    private Batch? _batch;

    private ProcessStep? _inFlight;
    private int _failedTries;
    private bool _isLeaving;

    // Null for a short entity, whose events are quick to read.
    private Checkpoint? _checkpoint;
    private long _savedVersion;
    private bool _isSaving;

    // What a step has led to while the next one is asked. Only the process knows it: losing it repeats the step.
    private ImmutableArray<Decider<TState, TCommand, TEvent>.Applied> _unstored = [];

    // The traced request that the open process belongs to.
    private Activity? _cause;

    public AggregateActor(EntityId id, AggregateSettings settings)
    {
        (_id, _settings, _window, PersistenceId) = (id, settings, new(settings.Clock), id.ToString());
        (_wire, _decider) = (WireSerializer.In(Context.System), new(id, Log));
        _entity = new(TState.Empty(id), new CommandMemory(), 0);
        _pace = new(settings.EventsPerCheckpoint, settings.Clock);
        _checkpoint = TState.IsLong ? CheckpointStore.In(Context.System)?.Begin(id) : null;
        if (_checkpoint is not null) SnapshotPluginId = CheckpointSnapshots.PluginId;
    }

    public override string PersistenceId { get; }

    public override Recovery Recovery => _checkpoint is null ? new(SnapshotSelectionCriteria.None) : Recovery.Default;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        _awake.Open(_id, _window);
        var isCrowded = _awake.Count > _settings.AwakeMax && !TState.IsLong;
        Context.SetReceiveTimeout(isCrowded ? _settings.IdleWhenCrowded : _settings.IdleUntilPassivated);
        base.PreStart();
    }

    protected override void PostStop()
    {
        _awake.Close(_id, _window);
        Abandon(nameof(Stop), TurnAway);
        while (_backlog.TryDequeue(out var next)) TurnAway(next.Message, next.Sender);
        base.PostStop();
    }

    protected override bool AroundReceive(Receive receive, object message)
    {
        var isHandled = base.AroundReceive(receive, message);
        _awake.SetBusy(_window, !_isLeaving && (_window.Shown is null || _inFlight is not null || _backlog.Count > 0));
        return isHandled;
    }

    protected override void OnRecover(object message)
    {
        if (_isLeaving) return;
        try
        {
            if (Unmarked(message) is TEvent @event) _entity = _entity.After(@event, LastSequenceNr);
            else if (message is SnapshotOffer { Snapshot: Checkpoint found } offer)
            {
                (_checkpoint, _savedVersion) = (found, offer.Metadata.SequenceNr);
                _entity = EntityState<TState, TCommand, TEvent>.Of(found);
            }
            else if (message is RecoveryCompleted) GoOn();
            else throw new UnreachableException(message.GetType().FullName);
        }
        catch (CheckpointException fault) { BeginAgain(fault); }
    }

    protected override void OnCommand(object message)
    {
        if (message is Stop) Context.Stop(Self);
        else if (message is SaveSnapshotSuccess or SaveSnapshotFailure) EndSaving(message as SaveSnapshotFailure);
        // An entity that writes is not idle, so it never passivates with a write left.
        else if (message is not ReceiveTimeout || !IsWriting) _backlog.Enqueue(new(message, Sender));
        HearBacklog();
    }

    private bool IsWriting => _batch is not null || _isSaving;

    private void HearBacklog()
    {
        if (IsWriting) return;
        while (_batch is not { IsFull: true } && _backlog.TryDequeue(out var next))
        {
            try { if (!_isLeaving) Hear(next.Message, next.Sender); }
            catch (CheckpointException fault) { BeginAgain(fault); }
            if (_isLeaving) PassOn(next.Message, next.Sender);
        }
        if (_batch is not null) Store(_batch);
    }

    private void Hear(object message, IActorRef caller)
    {
        _awake.CountMessage();
        switch (message)
        {
            case TCommand command when command.EntityId == _id: Handle(command, caller); break;
            case TCommand command:
                Refuse(caller, command, Codes.NotFound, "This command was sent to the wrong record.");
                break;
            case IEntityQuery query: Answer(query, caller, _entity.Answer(query, _settings.Clock.GetUtcNow())); break;
            case WakeEntity: EndPause(); break;
            case StepAnswered answered: OnStepAnswered(answered); break;
            case StepFailed failed when EndFlight(failed.Step): TryLater(failed.Cause); break;
            case StepFailed: break;
            case RetryStep: RunProcess(); break;
            case ReceiveTimeout when _window.WasRead || _entity.Step is not null: _window.WasRead = false; break;
            case ReceiveTimeout: Passivate(); break;
            default: Answer(message, caller, new Replies.NotUnderstood(_id, message.GetType().Name)); break;
        }
    }

    protected override void OnRecoveryFailure(Exception reason, object? message = null)
    {
        _settings.Unreadable(_id, reason);
        base.OnRecoveryFailure(reason, message);
    }

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) =>
        Leave(cause, sequenceNr);

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        Leave(cause, sequenceNr);
        Context.Stop(Self);
    }

    /// <summary>Whoever comes next finds an entity that knows what the journal has.</summary>
    private void Leave(Exception cause, long sequenceNr)
    {
        Log.Error(cause, "{Entity}: event {SequenceNr} could not be stored", PersistenceId, sequenceNr);
        Passivate();
        Abandon(cause.GetType().Name, TurnAway);
        // A process that was under way goes on, whether or not anybody asks.
        Context.System.Scheduler.ScheduleTellOnce(_settings.StepBackoffMax, Context.Parent, new WakeEntity(_id),
            ActorRefs.NoSender);
    }

    /// <summary>Hands all over to the next actor of this entity, so that callers notice only the delay.</summary>
    private void BeginAgain(CheckpointException fault)
    {
        Log.Warning(fault, "{Entity} is read again from the journal", PersistenceId);
        _checkpoint!.GiveUp(fault);
        Passivate();
        Abandon(fault.GetType().Name, PassOn);
        Context.Parent.Tell(new WakeEntity(_id));
    }

    private void Abandon(string cause, Action<object, IActorRef> reopen)
    {
        _batch?.Abandon(cause, reopen);
        _batch = null;
        _waiting.Answer(reopen);
    }

    /// <summary>A command is to be sent again, and a read is answered by the next actor of this entity.</summary>
    private static void TurnAway(object message, IActorRef caller)
    {
        if (message is not IEntityCommand command) PassOn(message, caller);
        else caller.Tell(new Replies.Refused(command.CommandId, UndeliveredCommands.OutOfService));
    }

    /// <summary>The shard keeps it for the next actor of this entity.</summary>
    private static void PassOn(object message, IActorRef caller)
    {
        if (message is IEntityMessage) Context.Parent.Tell(message, caller);
    }

    /// <summary>The shard holds back what comes until this actor is gone.</summary>
    private void Passivate()
    {
        (_isLeaving, _window.Shown) = (true, null);
        Context.Parent.Tell(new Passivate(Stop.Instance));
    }

    private void Handle(TCommand command, IActorRef caller)
    {
        var now = _settings.Clock.GetUtcNow();
        var digest = _wire.Digest(command.AsMeant);
        if (_entity.Memory.Find(command.CommandId, now) is { } earlier)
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
        switch (_decider.Decide(_entity, command, state => state.Decide(command, meta), out var applied))
        {
            case Decision<TEvent>.Accepted { Events.IsEmpty: false }:
                _cause = Tracing.SpanOf(command);
                Accept(applied);
                AnswerWhenReady(command, caller);
                break;
            case Decision<TEvent>.Refused no:
                Answer(command, caller, new Replies.Refused(command.CommandId, no.Refusal));
                break;
            default:
                AnswerWhenReady(command, caller);
                break;
        }
    }

    private void Accept(ImmutableArray<Decider<TState, TCommand, TEvent>.Applied> applied)
    {
        (_entity, _unstored) = (applied[^1].After, []);
        _batch ??= new(_settings.BatchMax);
        foreach (var (@event, then) in applied)
            _batch.Add(new(_id, then.Version, @event, TState.IsLong ? null : then.State));
        _batch.EndCommand(_entity.Step is not null, Tracing.Storing(_cause, _id, Version));
        RunProcess();
    }

    /// <summary>Stores all of its events or none, so an event that is rejected leaves no gap.</summary>
    private void Store(Batch batch)
    {
        var left = batch.Tagged.Count;
        _window.Shown = null;
        PersistAllAsync(batch.Tagged, _ =>
        {
            if (--left > 0) return;
            (_batch, _window.Shown) = (null, _entity);
            batch.Confirm(_awake);
            Context.System.EventStream.Publish(new JournalGrew(_id));
            batch.SendAnswers();
            try { GoOn(); }
            catch (CheckpointException fault) { BeginAgain(fault); }
            HearBacklog();
        });
    }

    /// <summary>The entity knows all that the journal has, and no more.</summary>
    private void GoOn()
    {
        _window.Shown = _entity;
        RunProcess();
        if (_checkpoint is null || !_pace.IsDue(Version - _savedVersion)) return;
        _pace.NoteSaved();
        (_isSaving, _savedVersion) = (true, Version);
        SaveSnapshot(new CheckpointSnapshots.Next(_checkpoint, _entity.Values));
    }

    private void EndSaving(SaveSnapshotFailure? failure)
    {
        _isSaving = false;
        if (failure?.Cause is CheckpointException gone) BeginAgain(gone);
        else if (failure is not null)
            Log.Error(failure.Cause, "{Entity}: the checkpoint was not stored", PersistenceId);
    }

    private EntityState<TState, TCommand, TEvent> Ahead => _unstored is [.., var last] ? last.After : _entity;

    /// <summary>The step that is to be asked now.</summary>
    private ProcessStep? OpenStep => Ahead.Step;

    // The journal in memory gives events back as they were handed to it.
    private static object Unmarked(object stored) => stored is Tagged marked ? marked.Payload : stored;

    /// <summary>Callers wait while a step is open, so that "done" means done everywhere.</summary>
    private void AnswerWhenReady(TCommand command, IActorRef caller)
    {
        if (_entity.Step is { InBackground: false }) _waiting.Add(command, caller);
        else Reply(command, caller);
    }

    private void Reply(TCommand command, IActorRef caller) =>
        Answer(command, caller, _entity.Reply(command, _settings.Clock.GetUtcNow()));

    /// <summary>Reads and refusals wait for the batch too: they may rest on an event that is never stored.</summary>
    private void Answer(object question, IActorRef caller, object answer)
    {
        if (_batch is null) caller.Tell(answer);
        else _batch.Hold(question, caller, answer);
    }

    private void RunProcess()
    {
        var step = OpenStep;
        if (step is not { InBackground: false }) _waiting.Answer(Reply);
        if (step is null) _cause = null;
        if (step is null || step.Id == _inFlight?.Id || _batch is not null) return;
        _inFlight = step;
        Tracing.Attach(step.Message, _cause);
        _ = _settings.Router.Ask(step.Message, _settings.StepDeadline).PipeTo(Self,
            success: reply => new StepAnswered(step, reply),
            failure: cause => new StepFailed(step, cause.GetType().Name));
    }

    private void OnStepAnswered(StepAnswered answered)
    {
        if (!EndFlight(answered.Step)) return;
        var meta = EventMeta.OfStep(_id, Ahead.Version, _settings.Clock.GetUtcNow());
        if (_decider.Decide(Ahead, answered.Reply, state => state.Settle(answered.Reply, meta), out var applied)
            is not Decision<TEvent>.Accepted { Events.IsEmpty: false })
        {
            TryLater(answered.Reply is Replies.Refused no ? no.Refusal.Code : answered.Reply.GetType().Name);
            return;
        }
        (_failedTries, _unstored) = (0, _unstored.AddRange(applied));
        if (answered.Step.IsStoredWithNext && OpenStep is { InBackground: false }) RunProcess();
        else Accept(_unstored);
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
        Log.Warning("{Entity}: {Step} not answered ({Cause}), again in {Wait}", PersistenceId, step.Name, cause, wait);
        Timers.StartSingleTimer(RetryStep.Instance, RetryStep.Instance, wait);
    }

    private void EndPause()
    {
        Timers.Cancel(RetryStep.Instance);
        _failedTries = 0;
        RunProcess();
    }

    private TimeSpan Backoff(int failedTries) => TimeSpan.FromTicks(Math.Min(
        _settings.StepBackoffMax.Ticks, _settings.StepBackoffMin.Ticks << Math.Min(failedTries, 20)));

    private void Refuse(IActorRef caller, TCommand command, string code, string message) =>
        Answer(command, caller, new Replies.Refused(command.CommandId, new Refusal(code, message)));

    private long Version => _entity.Version;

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
}
