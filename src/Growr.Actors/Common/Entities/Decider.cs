using System.Collections.Immutable;
using Akka.Event;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Common;

/// <summary>Runs the rules of one entity, and turns their faults into refusals.</summary>
internal sealed class Decider<TState, TCommand, TEvent>(EntityId id, ILoggingAdapter log)
    where TState : class, IAggregate<TState, TCommand, TEvent>
    where TCommand : class, IEntityCommand
    where TEvent : class, IDomainEvent
{
    private readonly HashSet<string> _faults = [];

    /// <summary>What cannot be applied must never be stored: it would stop the entity for ever.</summary>
    public Decision<TEvent> Decide(EntityState<TState, TCommand, TEvent> entity, object about,
        Func<TState, Decision<TEvent>> decide, out ImmutableArray<Applied> applied)
    {
        applied = [];
        try
        {
            var decision = decide(entity.State);
            if (decision is not Decision<TEvent>.Accepted { Events: var events }) return decision;
            var after = entity;
            applied = [.. events.Select(@event => new Applied(@event, after = after.After(@event)))];
            _ = after.Step;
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
            if (_faults.Add(told)) log.Error("{Entity}: {Fault}", id, told);
            // No "no": a process that hears it must not give up, but go on once the fault is mended.
            return new Refusal(Codes.Internal, "Something went wrong, and nothing was changed. Send the same request "
                + "again later, and tell the operator of the node if it fails again.")
            { Retryable = true };
        }
    }

    internal sealed record Applied(TEvent Event, EntityState<TState, TCommand, TEvent> After);
}
