using System.Diagnostics;

namespace Growr.Actors.Common;

/// <summary>
/// The pure rules of one kind of entity: an immutable state that decides and applies. No IO, clock or randomness.
/// </summary>
public interface IAggregate<TSelf, TCommand, TEvent>
    where TSelf : class, IAggregate<TSelf, TCommand, TEvent>
    where TCommand : class, IEntityCommand
    where TEvent : class, IDomainEvent
{
    /// <summary>The state before any event.</summary>
    static abstract TSelf Empty(EntityId id);

    /// <summary>
    /// True if its events grow with the organization. Then it gets checkpoints, and keeps what grows in
    /// <see cref="Checkpoints.Items{TKey,TValue}"/>.
    /// </summary>
    static virtual bool IsLong => false;

    /// <summary>
    /// Answers a command. <c>meta.At</c> is the only "now"; every event made carries <paramref name="meta"/>.
    /// </summary>
    Decision<TEvent> Decide(TCommand command, EventMeta meta);

    /// <summary>The state after an event.</summary>
    TSelf Apply(TEvent @event);

    /// <summary>
    /// Turns the plain grant into a richer one, from state alone, so that a repeat is answered the same.
    /// </summary>
    CommandReply Reply(TCommand command, Replies.Done done) => done;

    /// <summary>Answers a query from state.</summary>
    IWire Answer(IEntityQuery query) => new Replies.NotUnderstood(query.EntityId, query.GetType().Name);

    /// <summary>
    /// What must be asked of another entity next; null when nothing is open. Survives a restart because it is state.
    /// </summary>
    ProcessStep? PendingStep => null;

    /// <summary>Decides what the answer to <see cref="PendingStep"/> means. Without events it is asked again later.
    /// </summary>
    Decision<TEvent> Settle(object reply, EventMeta meta) => throw new UnreachableException(GetType().Name);
}

/// <summary>
/// One step of a durable process: the shell asks, retries with backoff until it is answered, and resumes after a
/// restart.
/// </summary>
/// <param name="Name">What is being done; for a query it also tells this step from any other of the entity.</param>
/// <param name="Message">
/// What to ask and of whom. A command's id must be the same every time the step is tried, so that the other side can
/// tell a retry.
/// </param>
public sealed record ProcessStep(string Name, IEntityMessage Message)
{
    /// <summary>True for a mere notification: callers get their answers without waiting for it.</summary>
    public bool InBackground { get; init; }

    /// <summary>
    /// True where the answer need not be stored before the next step is asked: the other side answers a repeat as the
    /// first time, whatever has happened since. Its events are then stored with those of the next step.
    /// </summary>
    public bool IsStoredWithNext { get; init; }

    /// <summary>The same step, however often it is tried.</summary>
    public string Id => Message is IEntityCommand command ? command.CommandId.Value : Name;
}
