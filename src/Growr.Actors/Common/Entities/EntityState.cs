using Akka.Event;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Common;

/// <summary>All that follows from the events of an entity, up to one of them. Any thread may read it.</summary>
internal sealed class EntityState<TState, TCommand, TEvent>(TState state, CommandMemory memory, long version)
    : IEntityState
    where TState : class, IAggregate<TState, TCommand, TEvent>
    where TCommand : class, IEntityCommand
    where TEvent : class, IDomainEvent
{
    public TState State => state;
    public CommandMemory Memory => memory;
    public long Version => version;
    public ProcessStep? Step => field ??= state.PendingStep;

    /// <summary>What its checkpoint holds.</summary>
    public Dictionary<string, object> Values => new()
    {
        [nameof(State)] = state,
        [nameof(Memory)] = memory,
        [CheckpointSnapshots.VersionName] = version,
    };

    /// <exception cref="CheckpointException">Another release has stored it.</exception>
    public static EntityState<TState, TCommand, TEvent> Of(Checkpoint checkpoint) =>
        checkpoint.Read(nameof(State), typeof(TState)) is TState state
        && checkpoint.Read(nameof(Memory), typeof(CommandMemory)) is CommandMemory memory
        && checkpoint.Read(CheckpointSnapshots.VersionName, typeof(long)) is long version
            ? new(state, memory, version)
            : throw new CheckpointException("The checkpoint has another form.");

    public EntityState<TState, TCommand, TEvent> After(TEvent @event) => After(@event, version + 1);

    /// <summary>The version is the event's number also behind a hole, because a checkpoint resumes after it.</summary>
    public EntityState<TState, TCommand, TEvent> After(TEvent @event, long number) =>
        new(state.Apply(@event), memory.Learn(@event, number), number);

    public IWire Answer(IEntityQuery query, DateTimeOffset now) => query is not FindCommand find ? state.Answer(query)
        : memory.Find(find.CommandId, now) is { } known ? new Replies.Done(find.CommandId, known.Version)
        : new Replies.Absent(find.EntityId);

    /// <summary>The answer to a command that was carried out, now or before.</summary>
    public CommandReply Reply(TCommand command, DateTimeOffset now) => memory.Find(command.CommandId, now) switch
    {
        { Refusal: { } refusal } => new Replies.Refused(command.CommandId, refusal),
        var known => state.Reply(command, new Replies.Done(command.CommandId, known?.Version ?? version)),
    };

    public Refusal? RefusalOf(IEntityCommand command, DateTimeOffset now)
    {
        try { return Try((TCommand)command, now, out _); }
        catch (CheckpointException) { return null; }     // the entity knows a newer checkpoint, or mends this one
    }

    /// <summary>Decides a command, and stores nothing. <paramref name="after"/> is null without events.</summary>
    /// <returns>Its refusal, unless time can heal that.</returns>
    public Refusal? Try(TCommand command, DateTimeOffset now, out EntityState<TState, TCommand, TEvent>? after)
    {
        var meta = new EventMeta(command.EntityId.Tenant, command.CommandId, CommandDigest: "", command.By, now);
        var decision = Unlogged(command.EntityId)
            .Decide(this, command, rules => rules.Decide(command, meta), out var applied);
        after = applied.LastOrDefault()?.After;
        return decision is Decision<TEvent>.Refused { Refusal: { Retryable: false } refusal } ? refusal : null;
    }

    /// <summary>The same for the answer to the open step.</summary>
    /// <returns>The refusal that the command behind the step would get.</returns>
    public Refusal? TrySettle(
        EntityId id, object reply, DateTimeOffset now, out EntityState<TState, TCommand, TEvent>? after)
    {
        var meta = EventMeta.OfStep(id, version, now);
        Unlogged(id).Decide(this, reply, rules => rules.Settle(reply, meta), out var applied);
        after = applied.LastOrDefault()?.After;
        return applied.LastOrDefault()?.Event.Verdict?.Refusal;
    }

    // A fault of the rules is logged when the entity itself meets it.
    private static Decider<TState, TCommand, TEvent> Unlogged(EntityId id) => new(id, NoLogger.Instance);
}

internal interface IEntityState
{
    IWire Answer(IEntityQuery query, DateTimeOffset now);

    /// <summary>How the rules would refuse a new command for good; null if they would not.</summary>
    Refusal? RefusalOf(IEntityCommand command, DateTimeOffset now);
}
