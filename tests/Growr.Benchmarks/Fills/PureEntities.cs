using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Benchmarks.Fills;

/// <summary>Runs the rules of entities and their steps without actors or a database, and collects the events.</summary>
internal sealed class PureEntities(WireSerializer wire, bool isOfLastRelease) : IEntityRouter
{
    private Dictionary<EntityId, Entity> _entities = [];

    public DateTimeOffset Now { get; set; }

    public List<MadeEvent> Events { get; } = [];

    /// <summary>Goes on from the same states, and changes nothing here.</summary>
    public PureEntities Fork() => new(wire, isOfLastRelease) { _entities = new(_entities), Now = Now };

    /// <exception cref="InvalidOperationException">The rules refuse.</exception>
    public object Send(IEntityMessage message) =>
        (_entities.GetValueOrDefault(message.EntityId) ?? Empty(message.EntityId)).Take(message, this);

    void IEntityRouter.Tell(IEntityMessage message) => Send(message);

    Task<object> IEntityRouter.Ask(IEntityMessage message, TimeSpan deadline) => Task.FromResult(Send(message));

    private EventMeta MetaOf(IEntityCommand command) =>
        new(command.EntityId.Tenant, command.CommandId, wire.Digest(command.AsMeant), command.By, Now);

    private IDomainEvent AsStored(IDomainEvent happened) => happened switch
    {
        LoanEvents.ReservationGranted granted when isOfLastRelease =>
            granted with { HasPresentRules = false, IsByBalance = true },
        LoanEvents.LoanImported imported when isOfLastRelease => imported with { HasPresentRules = false },
        FundingEvents.FundingAnnounced announced when isOfLastRelease => announced with { IsTentative = false },
        _ => happened,
    };

    private void Keep(EntityId id, IDomainEvent happened, bool leavesStepOpen)
    {
        var type = wire.Types.Of(happened.GetType());
        Events.Add(new(id, Now.UtcTicks, type, type.Write(happened), leavesStepOpen));
    }

    private static Entity Empty(EntityId id) => id.Kind switch
    {
        EntityKinds.Days => new Entity<BusinessDay, IBusinessDayCommand, IBusinessDayEvent>(id),
        EntityKinds.Projects => new Entity<Project, IProjectCommand, IProjectEvent>(id),
        EntityKinds.Funding => new Entity<FundingAccount, IFundingCommand, IFundingEvent>(id),
        EntityKinds.Records => new Entity<CreditRecord, ICreditRecordCommand, ICreditRecordEvent>(id),
        EntityKinds.Loans => new Entity<Loan, ILoanCommand, ILoanEvent>(id),
        EntityKinds.Payments => new Entity<Payment, IPaymentCommand, IPaymentEvent>(id),
        EntityKinds.Proofs => new Entity<Proof, IProofCommand, IProofEvent>(id),
        _ => throw new UnreachableException(id.Kind),
    };

    private abstract record Entity
    {
        public abstract object Take(IEntityMessage message, PureEntities all);
    }

    private sealed record Entity<TState, TCommand, TEvent>(EntityId Id) : Entity
        where TState : class, IAggregate<TState, TCommand, TEvent>
        where TCommand : class, IEntityCommand
        where TEvent : class, IDomainEvent
    {
        private TState State { get; init; } = TState.Empty(Id);

        private long Version { get; init; }

        public override object Take(IEntityMessage message, PureEntities all)
        {
            if (message is not TCommand command) return State.Answer((IEntityQuery)message);
            var now = After(State.Decide(command, all.MetaOf(command)), all);
            var done = new Replies.Done(command.CommandId, now.Version);
            while (now.State.PendingStep is { } step)
                now = now.After(
                    now.State.Settle(all.Send(step.Message), EventMeta.OfStep(Id, now.Version, all.Now)), all);
            return now.State.Reply(command, done);
        }

        private Entity<TState, TCommand, TEvent> After(Decision<TEvent> decision, PureEntities all)
        {
            if (decision is Decision<TEvent>.AlreadyDone) return this;
            if (decision is not Decision<TEvent>.Accepted { Events: [.., { Verdict: null }] events })
                throw new InvalidOperationException($"{Id} did not go on: {decision}");
            events = [.. events.Select(happened => (TEvent)all.AsStored(happened))];
            var state = events.Aggregate(State, (before, happened) => before.Apply(happened));
            foreach (var (place, happened) in events.Index())
                all.Keep(Id, happened, place == events.Length - 1 && state.PendingStep is not null);
            var after = this with { State = state, Version = Version + events.Length };
            all._entities[Id] = after;
            return after;
        }
    }
}

/// <summary>A row of the journal, without its numbers.</summary>
internal sealed record MadeEvent(EntityId Entity, long Ticks, WireType Type, byte[] Json, bool LeavesStepOpen);
