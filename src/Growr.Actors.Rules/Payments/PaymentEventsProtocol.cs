using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Payments;

/// <summary>What the node is doing about a payment.</summary>
[JsonConverter(typeof(CodeEnumConverter<PaymentStage>))]
public enum PaymentStage
{
    /// <summary>Nothing. The payment is finished, or waits for people.</summary>
    Idle,

    /// <summary>It asks the loan whether the payment is possible.</summary>
    LoanCheck,

    /// <summary>It reserves the money in the project's funds.</summary>
    FundsHold,

    /// <summary>It checks that the proof was not used before.</summary>
    ProofClaim,

    /// <summary>It enters the payment in the loan.</summary>
    LoanEntry,

    /// <summary>It enters the payment in the project's funds.</summary>
    FundsEntry,

    /// <summary>It takes the payment back from the loan.</summary>
    LoanReversal,

    /// <summary>It takes the payment back from the project's funds.</summary>
    FundsReversal,

    /// <summary>It corrects the project's funds, because the loan now uses the payment differently.</summary>
    FundsReallocation,

    /// <summary>It frees the money that was reserved, because the payment did not happen.</summary>
    FundsRelease,

    /// <summary>It keeps the loan as it is while the money is handed over.</summary>
    LoanHold,

    /// <summary>It lets the loan change again, because the payment did not happen.</summary>
    LoanRelease,

    /// <summary>It asks the loan that a top-up settles how late it is.</summary>
    SettlementCheck,

    /// <summary>It repays that loan.</summary>
    SettlementEntry,

    /// <summary>It takes that repayment back.</summary>
    SettlementReversal,

    /// <summary>It takes the held money or the overpayment that it moves.</summary>
    SourceEntry,

    /// <summary>It puts that money back, because the payment was reversed.</summary>
    SourceReversal,

    /// <summary>It puts that money back, because the loan has refused the payment.</summary>
    SourceRelease,
}

public interface IPaymentEvent : IDomainEvent
{
    PaymentKey PaymentKey { get; }
}

public static class PaymentEvents
{
    /// <summary>Somebody wants or reports a payment; loan and funds are asked next.</summary>
    public sealed record PaymentAdded(
        EventMeta Meta, PaymentKey PaymentKey, PaymentFacts Facts, string? CodeHash, DateTimeOffset? CodeExpiresAt)
        : IPaymentEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public TopUpLink? TopUp { get; init; }

        /// <summary>Whether the value date was named with the order; otherwise the confirmation sets it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsDated { get; init; }

        /// <inheritdoc cref="Payment.AwaitsDate"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool AwaitsDate { get; init; }
    }

    /// <summary>The node's date is no longer in doubt, and the repayment has its value date.</summary>
    public sealed record PaymentDated(EventMeta Meta, PaymentKey PaymentKey, DateOnly On) : IPaymentEvent;

    /// <summary>A step was taken; the next one follows from the stage.</summary>
    public sealed record StepTaken(
        EventMeta Meta, PaymentKey PaymentKey, PaymentStage Stage, RepaymentAllocation? Allocation,
        Money? OutstandingAfter) : IPaymentEvent
    {
        /// <inheritdoc cref="LoanContract.Refinanced"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Lateness? Refinanced { get; init; }

        /// <summary>The first value date that the loan takes.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? EarliestOn { get; init; }
    }

    /// <summary>Loan, funds or proof refused: the payment is FAILED and the command that began it refused.</summary>
    public sealed record PaymentRefused(
        EventMeta Meta, PaymentKey PaymentKey, CommandId Began, Refusal Refusal) : IPaymentEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    public sealed record CodeRejected(EventMeta Meta, PaymentKey PaymentKey, Refusal Refusal) : IPaymentEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Meta.CommandId, Refusal);
    }

    /// <summary>
    /// Too late or too many wrong codes. The refusal answers the attempt that showed it; null when the system noticed.
    /// </summary>
    public sealed record PaymentExpired(EventMeta Meta, PaymentKey PaymentKey, Refusal? Refusal) : IPaymentEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => Refusal is null ? null : new(Meta.CommandId, Refusal);
    }

    public sealed record PaymentFailed(EventMeta Meta, PaymentKey PaymentKey, string Reason) : IPaymentEvent;

    public sealed record HandedToRail(EventMeta Meta, PaymentKey PaymentKey) : IPaymentEvent;

    public sealed record ConfirmationBegun(
        EventMeta Meta, PaymentKey PaymentKey, ActorId ConfirmedBy, ConfirmationMethod Method, string? Proof)
        : IPaymentEvent
    {
        /// <inheritdoc cref="PaymentFacts.TransferTotal"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? TransferTotal { get; init; }

        /// <inheritdoc cref="PaymentFacts.BankAccount"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? BankAccount { get; init; }

        /// <inheritdoc cref="PaymentFacts.IsFromOffice"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsFromOffice { get; init; }

        /// <summary>The value date. Null where it is the day of the order.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>The proof belongs to another payment; this one goes on waiting.</summary>
    public sealed record ConfirmationRefused(
        EventMeta Meta, PaymentKey PaymentKey, CommandId Began, Refusal Refusal) : IPaymentEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    /// <summary>Loan and funds have taken it in. For a repayment the allocation says where the money went.</summary>
    public sealed record PaymentConfirmed(
        EventMeta Meta, PaymentKey PaymentKey, PaymentFacts Facts, RepaymentAllocation? Allocation,
        Money? OutstandingAfter) : IPaymentEvent;

    /// <summary>
    /// Its money goes elsewhere since another payment of the loan came late or was taken back; the funds are told next.
    /// </summary>
    public sealed record PaymentReallocated(
        EventMeta Meta, PaymentKey PaymentKey, RepaymentAllocation Allocation) : IPaymentEvent;

    public sealed record ReversalBegun(
        EventMeta Meta, PaymentKey PaymentKey, ActorId? ApprovedBy, string Reason) : IPaymentEvent
    {
        /// <inheritdoc cref="Payment.WasEnteredWrongly"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool EnteredWrongly { get; init; }

        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>Loan or funds refused; the payment stays CONFIRMED.</summary>
    public sealed record ReversalRefused(
        EventMeta Meta, PaymentKey PaymentKey, CommandId Began, Refusal Refusal) : IPaymentEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    public sealed record PaymentReversed(
        EventMeta Meta, PaymentKey PaymentKey, PaymentFacts Facts, string Reason) : IPaymentEvent;
}
