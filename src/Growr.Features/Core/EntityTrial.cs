namespace Growr.Features.Core;

/// <summary>Asks the rules of an entity about a command without sending it, so that no proposal waits in vain.
/// </summary>
internal static class EntityTrial
{
    /// <exception cref="RefusedError">As the entity would refuse the command now.</exception>
    public static void RequireAccepted<TState, TCommand, TEvent>(
        GrowrNode node, IAggregate<TState, TCommand, TEvent> empty, TCommand command)
        where TState : class, IAggregate<TState, TCommand, TEvent>
        where TCommand : class, IEntityCommand
        where TEvent : class, IDomainEvent
    {
        var state = empty;
        foreach (var stored in node.Journal.ReadOf([command.EntityId], long.MaxValue))
            state = state.Apply((TEvent)stored.Event);
        var meta = new EventMeta(command.EntityId.Tenant, command.CommandId, CommandDigest: "", command.By, node.Now);
        if (state.Decide(command, meta) is Decision<TEvent>.Refused refused)
            throw new RefusedError(refused.Refusal);
    }
}
