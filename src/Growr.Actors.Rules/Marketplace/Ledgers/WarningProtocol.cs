using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>These warnings hold now. The key of the entity is the ID of the investment.</summary>
public sealed record ReviewWarnings(
    EntityId EntityId, CommandId CommandId, ActorId By, ImmutableArray<LedgerWarning> Holding) : IEntityCommand;

public interface IWarningEvent : IDomainEvent;

public sealed record WarningRaised(EventMeta Meta, LedgerWarning Warning) : IWarningEvent;

public sealed record WarningEnded(EventMeta Meta, LedgerWarning Warning) : IWarningEvent;

/// <summary>Is answered with the <see cref="ToldWarnings"/> themselves.</summary>
public sealed record GetToldWarnings(EntityId EntityId) : IEntityQuery;
