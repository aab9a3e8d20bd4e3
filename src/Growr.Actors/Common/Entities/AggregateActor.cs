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
    private readonly HashSet<string> _faults = [];
    private EntityState<TState, TCommand, TEvent> _stored;
    private ProcessStep? _inFlight;
    private int _failedTries;
    private bool _isLeaving;

    // Null for a short entity, whose events are quick to read.
    private Checkpoint? _checkpoint;
    private long _savedVersion;
    private bool _isSaving;

    // What a step has led to while the next one is asked. Only the process knows it: losing it repeats the step.
    private ImmutableArray<Applied> _unstored = [];

    // The traced request that the open process belongs to, and the span of the events that are being stored.
    private Activity? _cause, _storingSpan;

    public AggregateActor(EntityId id, AggregateSettings settings)
    {
        (_id, _settings, _window, PersistenceId) = (id, settings, new(settings.Clock), id.ToString());
        _wire = WireSerializer.In(Context.System);
        _stored = new(TState.Empty(id), new CommandMemory(), 0);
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
        base.PostStop();
    }

    protected override bool AroundReceive(Receive receive, object message)
    {
        var isHandled = base.AroundReceive(receive, message);
        _awake.SetBusy(_window, !_isLeaving && (_window.Shown is null || _inFlight is not null));
        return isHandled;
    }

    protected override void OnRecover(object message)
    {
        if (_isLeaving) return;
        try
        {
            if (Unmarked(message) is TEvent @event) _stored = _stored.After(@event);
            else if (message is SnapshotOffer { Snapshot: Checkpoint found } offer)
            {
                (_checkpoint, _savedVersion) = (found, offer.Metadata.SequenceNr);
                _stored = EntityState<TState, TCommand, TEvent>.Of(found);
            }
            // What was read once need not be read at each waking.
            else if (message is RecoveryCompleted) GoOn(_settings.EventsPerCheckpoint / 10);
            else throw new UnreachableException(message.GetType().FullName);
        }
        catch (CheckpointException fault) { BeginAgain(fault); }
    }

    protected override void OnCommand(object message)
    {
        try
        {
            if (message is Stop) Context.Stop(Self);
            else if (message is SaveSnapshotSuccess or SaveSnapshotFailure) EndSaving(message as SaveSnapshotFailure);
            else if (_isSaving) Stash.Stash();
            else if (!_isLeaving) Hear(message);
        }
        catch (CheckpointException fault) { BeginAgain(fault); }
        // The shard keeps it for the next actor of this entity.
        if (_isLeaving && message is IEntityMessage) Context.Parent.Forward(message);
    }

    private void Hear(object message)
    {
        _awake.CountMessage();
        switch (message)
        {
            case TCommand command when command.EntityId == _id: Handle(command, Sender); break;
            case TCommand command: Refuse(Sender, command, Codes.NotFound,
                "This command was sent to the wrong record."); break;
            case IEntityQuery query: Sender.Tell(_stored.Answer(query, _settings.Clock.GetUtcNow())); break;
            case WakeEntity: break;   // recovery has taken up what was open
            case StepAnswered answered: OnStepAnswered(answered); break;
            case StepFailed failed when EndFlight(failed.Step): TryLater(failed.Cause); break;
            case StepFailed: break;
            case RetryStep: RunProcess(); break;
            case ReceiveTimeout when _window.WasRead || _stored.Step is not null: _window.WasRead = false; break;
            case ReceiveTimeout: Passivate(); break;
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
        Log.Error(cause, "{Entity}: event {SequenceNr} could not be stored", PersistenceId, sequenceNr);
        _storingSpan?.Fail(cause.GetType().Name);
        _storingSpan?.Stop();
        Passivate();
        _waiting.Answer(command => new Replies.Refused(command.CommandId, UndeliveredCommands.OutOfService));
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
        _waiting.PassOn(Context.Parent);
        Context.Parent.Tell(new WakeEntity(_id));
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
        if (_stored.Memory.Find(command.CommandId, now) is { } earlier)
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
        switch (Decide(_stored, command, state => state.Decide(command, meta), out var applied))
        {
            case Decision<TEvent>.Accepted { Events.IsEmpty: false }:
                _cause = Tracing.SpanOf(command);
                _waiting.Add(command, caller);
                Store(applied);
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
    private Decision<TEvent> Decide(EntityState<TState, TCommand, TEvent> entity, object about,
        Func<TState, Decision<TEvent>> decide, out ImmutableArray<Applied> applied, TState? previous = null)
    {
        applied = [];
        try
        {
            var decision = decide(previous ?? entity.State);
            if (decision is not Decision<TEvent>.Accepted { Events: var events }) return decision;
            var after = entity;
            applied = [.. events.Select(@event => new Applied(@event, after = after.After(@event)))];
            _ = after.Step;
            foreach (var @event in events)
                if (_settings.Admit(@event) is { } notYet)
                    return previous is null && entity.State.ForPreviousRelease() is { } state
                        ? Decide(entity, about, decide, out applied, state)
                        : notYet;
            return decision;
        }
        catch (OverflowException)
        {
            return new Refusal(Codes.Validation, "These amounts are too large to calculate with. Give smaller ones.");
        }
        // Of the rules: nothing has changed, and nobody should wait for what never comes.
        catch (Exception fault) when (fault is not CheckpointException)
        {
            // Never its message, which may hold what somebody typed.
            var place = fault.StackTrace?.Split('\n')[0].Trim();
            var told = $"{about.GetType().Name} failed with {fault.GetType().Name} {place}";
            if (_faults.Add(told)) Log.Error("{Entity}: {Fault}", PersistenceId, told);
            // No "no": a process that hears it must not give up, but go on once the fault is mended.
            return new Refusal(Codes.Internal, "Something went wrong, and nothing was changed. Send the same request "
                + "again later, and tell the operator of the node if it fails again.") { Retryable = true };
        }
    }

    /// <summary>Stores all of them or none.</summary>
    private void Store(ImmutableArray<Applied> applied)
    {
        var (left, after) = (applied.Length, applied[^1].After);
        (_unstored, _window.Shown) = ([], null);
        _storingSpan = Tracing.Storing(_cause, _id, after.Version);
        object[] events = [.. applied.Select(one => one.Event)];
        // A node that comes back finds by this tag whom to wake.
        if (after.Step is not null) events[^1] = new Tagged(events[^1], [EventTagger.OpenStep]);
        PersistAll(events, _ =>
        {
            if (--left > 0) return;
            _storingSpan?.Stop();
            (_stored, _storingSpan) = (after, null);
            foreach (var (@event, then) in applied)
                _awake.Remember(new(_id, then.Version, @event, TState.IsLong ? null : then.State));
            Context.System.EventStream.Publish(new JournalGrew(_id));
            try { GoOn(_settings.EventsPerCheckpoint); }
            catch (CheckpointException fault) { BeginAgain(fault); }
        });
    }

    /// <summary>The entity knows all that the journal has.</summary>
    private void GoOn(int unsavedMax)
    {
        _window.Shown = _stored;
        RunProcess();
        if (_checkpoint is null || Version - _savedVersion <= unsavedMax) return;
        (_isSaving, _savedVersion) = (true, Version);
        SaveSnapshot(new CheckpointSnapshots.Next(_checkpoint, _stored.Values));
    }

    private void EndSaving(SaveSnapshotFailure? failure)
    {
        _isSaving = false;
        Stash.UnstashAll();
        if (failure?.Cause is CheckpointException gone) BeginAgain(gone);
        else if (failure is not null)
            Log.Error(failure.Cause, "{Entity}: the checkpoint was not stored", PersistenceId);
    }

    private EntityState<TState, TCommand, TEvent> Ahead => _unstored is [.., var last] ? last.After : _stored;

    /// <summary>The step that is to be asked now.</summary>
    private ProcessStep? OpenStep => Ahead.Step;

    // The journal in memory gives events back as they were handed to it.
    private static object Unmarked(object stored) => stored is Tagged marked ? marked.Payload : stored;

    /// <summary>Callers wait while a step is open, so that "done" means done everywhere.</summary>
    private void AnswerWhenReady(TCommand command, IActorRef caller)
    {
        if (_stored.Step is { InBackground: false }) _waiting.Add(command, caller);
        else caller.Tell(AnswerTo(command));
    }

    private CommandReply AnswerTo(TCommand command) => _stored.Reply(command, _settings.Clock.GetUtcNow());

    private void RunProcess()
    {
        var step = OpenStep;
        if (step is not { InBackground: false }) _waiting.Answer(AnswerTo);
        if (step is null) _cause = null;
        if (step is null || step.Id == _inFlight?.Id) return;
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
        if (Decide(Ahead, answered.Reply, state => state.Settle(answered.Reply, meta), out var applied)
            is not Decision<TEvent>.Accepted { Events.IsEmpty: false })
        {
            TryLater(answered.Reply is Replies.Refused no ? no.Refusal.Code : answered.Reply.GetType().Name);
            return;
        }
        (_failedTries, _unstored) = (0, _unstored.AddRange(applied));
        if (answered.Step.IsStoredWithNext && OpenStep is { InBackground: false }) RunProcess();
        else Store(_unstored);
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

    private TimeSpan Backoff(int failedTries) => TimeSpan.FromTicks(Math.Min(
        _settings.StepBackoffMax.Ticks, _settings.StepBackoffMin.Ticks << Math.Min(failedTries, 20)));

    private static void Refuse(IActorRef caller, TCommand command, string code, string message) =>
        caller.Tell(new Replies.Refused(command.CommandId, new Refusal(code, message)));

    private long Version => _stored.Version;

    private sealed record Applied(TEvent Event, EntityState<TState, TCommand, TEvent> After);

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
