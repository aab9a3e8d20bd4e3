using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>Refunds that the node sends. They get no row until their money has left.</summary>
public static class HeldRefundCommands
{
    /// <summary>Refused as <see cref="FundingCommands.Refund"/> would be.</summary>
    public sealed record HoldRefund(EntityId EntityId, CommandId CommandId, ActorId By, FundingRow Row, LoanSums? Loans)
        : IFundingCommand;

    /// <summary>No money has left. Granted when nothing is held, too.</summary>
    public sealed record ReleaseRefund(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey)
        : IFundingCommand;

    /// <summary>The key of a <see cref="FundingCommands.Refund"/> that settles a held one. Each try needs its own.
    /// </summary>
    public static FundingKey EntryOf(FundingKey held, int round) => new($"{held}.{round}");
}

public static class HeldRefundEvents
{
    public sealed record RefundHeld(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row) : IFundingEvent;

    public sealed record RefundReleased(EventMeta Meta, ProjectKey ProjectKey, FundingKey FundingKey) : IFundingEvent;
}
