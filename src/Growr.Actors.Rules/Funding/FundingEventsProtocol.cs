using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

public interface IFundingEvent : IDomainEvent
{
    ProjectKey ProjectKey { get; }
}

public static class FundingEvents
{
    public sealed record FundingSourceRegistered(EventMeta Meta, ProjectKey ProjectKey, FundingSource Source, Currency Currency) : IFundingEvent;

    public sealed record SourceStatusChanged(EventMeta Meta, ProjectKey ProjectKey, string FundingId, FundingStatus Status) : IFundingEvent;

    /// <summary>Somebody says money moved; its proof is being claimed and it counts for nothing yet, except that a refund is held.</summary>
    public sealed record FundingAnnounced(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row) : IFundingEvent
    {
        /// <summary>Why it will wait as unmatched, where its contract or lost loans are the reason.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Refusal? Misfit { get; init; }

        /// <summary>
        /// True if the row enters the books only once its proof is claimed. Before release 2.0.0 it did so at once.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsTentative { get; init; }
    }

    public sealed record RefundProposed(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row, string Reason)
        : IFundingEvent;

    /// <summary>The event that enters its row follows.</summary>
    public sealed record RefundConfirmed(EventMeta Meta, ProjectKey ProjectKey, FundingKey FundingKey,
        ImmutableArray<InvestorLoss> Losses) : IFundingEvent;

    public sealed record RefundRejected(EventMeta Meta, ProjectKey ProjectKey, FundingKey FundingKey) : IFundingEvent;

    /// <summary>The sum of the deposits that cover losses has changed.</summary>
    public sealed record DepositsUsed(EventMeta Meta, ProjectKey ProjectKey, Money From, Money Amount, DateOnly On)
        : IFundingEvent;

    /// <summary>An incoming row counts from now on.</summary>
    public sealed record FundingReceived(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row) : IFundingEvent;

    /// <summary>Money is here and fits nowhere yet.</summary>
    public sealed record FundingUnmatched(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row, Refusal Reason) : IFundingEvent;

    /// <summary>An outgoing row counts from now on.</summary>
    public sealed record FundingRepaid(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row) : IFundingEvent;

    /// <summary>The proof belongs to somebody else; the announcement is void.</summary>
    public sealed record FundingRejected(EventMeta Meta, ProjectKey ProjectKey, FundingKey FundingKey, CommandId Began, Refusal Refusal)
        : IFundingEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    /// <summary>A compensating row; <see cref="FundingRow.Reverts"/> names the one that no longer counts.</summary>
    public sealed record FundingReverted(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row, string Reason)
        : IFundingEvent
    {
        /// <summary>As in <see cref="FundingCommands.Revert.HasBounced"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool HasBounced { get; init; }
    }

    public sealed record ReceiptAttached(EventMeta Meta, ProjectKey ProjectKey, FundingKey FundingKey, string Receipt) : IFundingEvent;

    /// <summary>An imported loan had this principal when it was taken over.</summary>
    public sealed record LentNoted(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount)
        : IFundingEvent;

    public sealed record FundsReserved(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount)
        : IFundingEvent
    {
        /// <summary>For each due day of the senior terms, the part that is not planned to be back in time.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<Money>? StaysOut { get; init; }
    }

    public sealed record ReservationReleased(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount) : IFundingEvent;

    public sealed record FundsDisbursed(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    public sealed record DisbursementReversed(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount)
        : IFundingEvent;

    public sealed record CollectionRegistered(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey,
        CollectedParts Parts) : IFundingEvent;

    public sealed record CollectionReversed(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey,
        CollectedParts Parts) : IFundingEvent;

    public sealed record CollectionReallocated(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey,
        CollectedParts From, CollectedParts Parts) : IFundingEvent;

    public sealed record OverdrawnNoted(
        EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money From, Money Amount) : IFundingEvent
    {
        /// <summary>Cash-back that was paid and is no longer earned, whether it has come back or not.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? CashBack { get; init; }
    }

    public sealed record CashBackReserved(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    public sealed record CashBackReleased(EventMeta Meta, ProjectKey ProjectKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    public sealed record CashBackPaid(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    public sealed record CashBackReversed(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    /// <summary>The loss is principal and yield that senior investors were still owed, and that the cash did not
    /// cover.</summary>
    public sealed record AccountClosed(EventMeta Meta, ProjectKey ProjectKey, Money SeniorLoss) : IFundingEvent;
}
