using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>A part of a loan's payout has settled the interest and charges of a late loan, so no cash came.</summary>
public sealed record NoteCapitalised(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount)
    : IFundingCommand;

/// <summary>The amount replaces an earlier one of this loan.</summary>
public sealed record CapitalisedNoted(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount)
    : IFundingEvent;
