using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;

namespace Growr.Actors.Lending;

public interface ILoanEvent : IDomainEvent
{
    LoanKey LoanKey { get; }
}

/// <summary>What can become true of a loan. Replaying these gives the record.</summary>
public static partial class LoanEvents
{
    public sealed record ApplicationReceived(EventMeta Meta, LoanKey LoanKey, LoanApplication Application) : ILoanEvent;

    /// <summary>A loan that ran before goes on here.</summary>
    /// <param name="Meta">Who imported it, and when.</param>
    /// <param name="LoanKey">The loan.</param>
    /// <param name="Application">Whose it is, of which project; in no book.</param>
    /// <param name="Terms">As agreed.</param>
    /// <param name="DisbursedOn">When the borrower got the money.</param>
    /// <param name="Opening">What was owed.</param>
    /// <param name="EndsOn">Day of the last instalment.</param>
    /// <param name="Outstanding">Everything to pay until then, as planned.</param>
    public sealed record LoanImported(EventMeta Meta, LoanKey LoanKey, LoanApplication Application, LoanTerms Terms,
        DateOnly DisbursedOn, LoanOpening Opening, DateOnly EndsOn, Money Outstanding) : ILoanEvent
    {
        /// <inheritdoc cref="LoanContract.KeepsInstalments"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool KeepsInstalments { get; init; }

        /// <summary>What the loan had used up of its two caps before the import; null for none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? CostBefore { get; init; }
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? PenaltiesBefore { get; init; }

        /// <inheritdoc cref="ReservationGranted.HasPresentRules"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool HasPresentRules { get; init; }
    }

    /// <summary>The import was wrong: the loan is cancelled, and its number is free again.</summary>
    public sealed record ImportTakenBack(EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On,
        string Reason) : ILoanEvent;

    /// <summary>The project holds the amount; in AUTO mode its funds are asked next.</summary>
    public sealed record ReservationGranted(EventMeta Meta, LoanKey LoanKey, LoanTerms Terms, int CriteriaVersion, ApprovalMode ApprovalMode)
        : ILoanEvent
    {
        /// <summary>False before release 2.0.0, where <see cref="EarlierContracts"/> gives the rules.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool HasPresentRules { get; init; }

        /// <summary>Releases 1.1.0 to 1.5.0 set it. The fields from here on only tell earlier rules apart.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsByBalance { get; init; }

        /// <summary>The terms add interest to the balance, and the cap limits that from the start.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool CapsCapitalised { get; init; }

        /// <summary>The terms have a cash-back, which is at most the cost, and owed again after a bounce.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool LimitsCashBack { get; init; }
    }

    /// <summary>The application failed and no loan exists. <paramref name="IsHeld"/>: the project holds its amount, which is to be freed.</summary>
    public sealed record ApplicationDeclined(EventMeta Meta, LoanKey LoanKey, CommandId Began, Refusal Refusal, bool IsHeld) : ILoanEvent
    {
        /// <summary>Whether the project was asked to hold the amount, and not for its faults only. Null in events of before, when every fault of the verification kept it from being asked.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public bool? WasAsked { get; init; }

        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    /// <summary>The loan exists as DRAFT, on frozen terms.</summary>
    public sealed record LoanApplied(EventMeta Meta, LoanKey LoanKey, ProjectKey ProjectKey, LoanTerms Terms, Money Amount, int Duration,
        int CriteriaVersion, DateOnly On) : ILoanEvent
    {
        /// <summary>As in <see cref="LoanView.AgreementVersion"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? AgreementVersion { get; init; }
    }

    /// <summary>An admin approves; the project's funds are asked next.</summary>
    public sealed record ApprovalBegun(EventMeta Meta, LoanKey LoanKey, DateOnly On) : ILoanEvent
    {
        /// <summary>What has become uncertain since the application, and is accepted; null for nothing.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<FailedCheck>? Doubts { get; init; }
    }

    /// <summary>The funds did not suffice; the loan stays DRAFT.</summary>
    public sealed record ApprovalFailed(EventMeta Meta, LoanKey LoanKey, CommandId Began, Refusal Refusal) : ILoanEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    public sealed record LoanApproved(EventMeta Meta, LoanKey LoanKey, DateOnly On) : ILoanEvent
    {
        /// <summary>The record tells the schedule as if the loan were paid out this day, as its contract does. Null in old journals: then it tells
        /// none before the payout.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? PlannedOn { get; init; }
    }

    public sealed record LoanSigned(EventMeta Meta, LoanKey LoanKey, string ContractHash, SignatureMethod Method) : ILoanEvent;

    /// <summary>The agreement has a new table, for a payout on this day, and the borrower must sign it.</summary>
    public sealed record AgreementRenewed(EventMeta Meta, LoanKey LoanKey, DateOnly PlannedOn) : ILoanEvent;

    public sealed record LoanCancelled(EventMeta Meta, LoanKey LoanKey, CancelCause Cause, string Reason) : ILoanEvent;

    /// <summary>Money is on its way to the borrower by this payment.</summary>
    public sealed record PayoutBegun(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey) : ILoanEvent;

    /// <summary>The payment came to nothing and never counts.</summary>
    public sealed record PayoutEnded(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey) : ILoanEvent;

    public sealed record LoanDisbursed(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount, DateOnly On, DateOnly EndsOn,
        Money InterestAmount, Money CommitmentAmount) : ILoanEvent
    {
        /// <inheritdoc cref="LoanContract.Refinanced"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Lateness? Refinanced { get; init; }

        /// <summary>The interest of the signed table, where a payout on this day would have cost much more.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? InterestLimit { get; init; }

        /// <summary>It replaces a wrongly entered payout, and keeps its fees, waivers and pauses.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool KeepsDecisions { get; init; }
    }

    public sealed record DisbursementReversed(
        EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey, string Reason) : ILoanEvent
    {
        /// <summary>True if the money did move, and will be entered again.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool EnteredWrongly { get; init; }

        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    public sealed record RepaymentRegistered(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount, DateOnly On,
        RepaymentAllocation Allocation, Money OutstandingAfter, ImmutableArray<Reallocation> Reallocated) : ILoanEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public TopUpLink? TopUp { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Guarantee { get; init; }

        /// <summary>From here on a loan that the first release began is counted by today's rules, its earlier payments too.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsCorrected { get; init; }

        /// <summary>It counts before the write-off of its day.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsInDayOrder { get; init; }
    }

    /// <summary>A payment on a written-off loan.</summary>
    public sealed record RecoveryReceived(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount, DateOnly On,
        RepaymentAllocation Allocation, Money OutstandingAfter) : ILoanEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Guarantee { get; init; }
    }

    public sealed record RepaymentReversed(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount, string Reason,
        Money OutstandingAfter, ImmutableArray<Reallocation> Reallocated) : ILoanEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Guarantee { get; init; }

        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>Nothing is owed any more. The cash-back is what the borrower earned by paying on time.</summary>
    public sealed record LoanRepaid(EventMeta Meta, LoanKey LoanKey, DateOnly On, Money CashBack) : ILoanEvent;

    /// <summary>
    /// A payment of a repaid loan was entered late or taken back, which changes whether it was on time.
    /// </summary>
    public sealed record CashBackRecounted(EventMeta Meta, LoanKey LoanKey, Money CashBack) : ILoanEvent;

    /// <summary>
    /// From here on the loan asks for no more than its agreement allows; see <see cref="Recounting"/>.
    /// </summary>
    public sealed record LoanRecounted(EventMeta Meta, LoanKey LoanKey, DateOnly On, Money Lowered,
        Money OutstandingAfter)
        : ILoanEvent
    {
        /// <summary>The rule that ends is <see cref="LoanContract.AllowsPyramiding"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool EndsPyramiding { get; init; }

        /// <summary>The rule that ends is <see cref="ShortPayoffRule.NoRebate"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool GivesRebate { get; init; }

        /// <summary>The rule that ends, from this day on, is that a prepayment can raise an instalment.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? RaisesUntil { get; init; }

        /// <summary>The loan has ended, and is counted as if it had never had an earlier rule.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool EndsAllRules { get; init; }
    }

    /// <summary>Something is owed again after a reversal.</summary>
    public sealed record LoanReopened(EventMeta Meta, LoanKey LoanKey) : ILoanEvent;

    /// <summary>Cash-back, credit or deposit went to the borrower.</summary>
    public sealed record MoneyReturned(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey, PaymentDirection Direction, Money Amount,
        DateOnly On, Money OutstandingAfter) : ILoanEvent
    {
        /// <summary>The part that is a refund of insurance, and so was never the project's; null for none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? Premium { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Guarantee { get; init; }
    }

    public sealed record ReturnReversed(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey, PaymentDirection Direction, Money Amount,
        string Reason, Money OutstandingAfter) : ILoanEvent
    {
        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>A business day passed and left a mark.</summary>
    public sealed record LoanAged(EventMeta Meta, LoanKey LoanKey, DateOnly On, int DaysPastDue, ArrearsBucket Bucket, Money Overdue,
        Money PenaltiesPosted) : ILoanEvent
    {
        /// <summary>Since when what went back to the borrower and is owed again is due; null while there is no such sum or anything else is owed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? OverdrawnDueOn { get; init; }
    }

    /// <summary>All instalments were due, and what was unpaid of them was within the tolerance: nobody asks for it any more.</summary>
    public sealed record RestWaived(EventMeta Meta, LoanKey LoanKey, DateOnly On, Money Amount, Money OutstandingAfter) : ILoanEvent
    {
        /// <summary>Whether nothing is owed by today's rules, and something was by those of the first release.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsCorrected { get; init; }
    }

    public sealed record LoanDefaulted(EventMeta Meta, LoanKey LoanKey, DateOnly On, int DaysPastDue, Money OutstandingPrincipal) : ILoanEvent;

    public sealed record LoanCured(EventMeta Meta, LoanKey LoanKey, DateOnly On) : ILoanEvent
    {
        /// <summary>The money had come before the default, which counts as if it had never been.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsDefaultUndone { get; init; }
    }

    /// <summary>
    /// A day became a day off after the plan was made; what was to be paid by it is due on the next one.
    /// </summary>
    public sealed record DueDateMoved(EventMeta Meta, LoanKey LoanKey, DateOnly On, DateOnly NextOn) : ILoanEvent;

    public sealed record MeetingNoted(EventMeta Meta, LoanKey LoanKey, GroupMeeting Meeting) : ILoanEvent;

    public sealed record BranchChanged(EventMeta Meta, LoanKey LoanKey, int Branch, DateOnly On) : ILoanEvent;

    public sealed record MeetingStatusSet(EventMeta Meta, LoanKey LoanKey, DateOnly On, bool IsCancelled) : ILoanEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsInserted { get; init; }
    }

    public sealed record RefinancingCorrected(EventMeta Meta, LoanKey LoanKey, Lateness? Refinanced) : ILoanEvent;

    public sealed record ArrearsCapitalised(
        EventMeta Meta, LoanKey LoanKey, PaymentKey Payout, CapitalisedArrears? Arrears) : ILoanEvent;

    public sealed record DelinquencyPaused(EventMeta Meta, LoanKey LoanKey, DateOnly FromOn, DateOnly UntilOn, string Reason,
        ImmutableArray<Reallocation> Reallocated) : ILoanEvent;

    /// <summary>An agent says that something was delivered; nothing is known to be true yet.</summary>
    public sealed record ServiceRequested(EventMeta Meta, LoanKey LoanKey, ServiceKey ServiceKey, string Service, int Quantity, string CodeHash,
        DateTimeOffset CodeExpiresAt, string? EvidenceHash) : ILoanEvent;

    public sealed record ServiceCodeRejected(EventMeta Meta, LoanKey LoanKey, ServiceKey ServiceKey, Refusal Refusal) : ILoanEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Meta.CommandId, Refusal);
    }

    /// <summary>The time for the borrower's code is over. The refusal answers the attempt that showed it; null when a day's end did.</summary>
    public sealed record ServiceExpired(EventMeta Meta, LoanKey LoanKey, ServiceKey ServiceKey, Refusal? Refusal) : ILoanEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => Refusal is null ? null : new(Meta.CommandId, Refusal);
    }

    /// <summary>Too many wrong codes.</summary>
    public sealed record ServiceLocked(EventMeta Meta, LoanKey LoanKey, ServiceKey ServiceKey, Refusal Refusal) : ILoanEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Meta.CommandId, Refusal);
    }

    /// <summary>The borrower confirmed what <paramref name="Agent"/> delivered.</summary>
    public sealed record ServiceProvided(EventMeta Meta, LoanKey LoanKey, ServiceKey ServiceKey, string Service, int Quantity, ActorId Agent,
        ServiceConfirmation Method, string? EvidenceHash) : ILoanEvent;

    public sealed record WriteOffProposed(EventMeta Meta, LoanKey LoanKey, string Reason) : ILoanEvent
    {
        /// <summary>As in <see cref="LoanProposal"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsEarly { get; init; }

        /// <summary>As in <see cref="LoanProposal"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }
    }

    public sealed record RescheduleProposed(EventMeta Meta, LoanKey LoanKey, LoanTerms Terms, int Duration, string Reason) : ILoanEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<int>? Released { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }
    }

    public sealed record CorrectionProposed(EventMeta Meta, LoanKey LoanKey, LoanCorrection Correction, string Reason)
        : ILoanEvent;

    public sealed record ProposalRejected(EventMeta Meta, LoanKey LoanKey) : ILoanEvent;

    public sealed record ChargeWaived(EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On,
        WaivedCharge Charge, Money Amount, string Reason, Money OutstandingAfter) : ILoanEvent
    {
        /// <summary>The number of its proposal. Waivers of release 1.2.0 have none, and are counted from 1.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Number { get; init; }

        /// <summary>It counts before payments or a write-off of its day that were entered first.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsInDayOrder { get; init; }
    }

    /// <summary>A waiver was a mistake. The day and the amount are those of the waiver.</summary>
    public sealed record WaiverUndone(EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On, int Number,
        Money Amount, string Reason, Money OutstandingAfter) : ILoanEvent;

    public sealed record BounceFeeCharged(EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On,
        PaymentKey Bounced, Money Amount, string Reason, Money OutstandingAfter) : ILoanEvent;

    /// <summary>The payment has not bounced after all. The day and the amount are those of the fee.</summary>
    public sealed record BounceFeeRemoved(
        EventMeta Meta, LoanKey LoanKey, DateOnly On, PaymentKey Bounced, Money Amount, Money OutstandingAfter)
        : ILoanEvent;

    public sealed record LoanRescheduled(EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On, LoanTerms Terms, int Duration,
        string Reason, DateOnly EndsOn) : ILoanEvent
    {
        /// <summary>As in <see cref="RepaymentRegistered"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsCorrected { get; init; }

        /// <summary>Whether all plans together keep to the cost that the agreement allows; false in events of before, whose money stays as it was.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsCostCapped { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }

        /// <summary>Instalments that are paid ahead keep this plan only once they have fallen due.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool CuresWhenDue { get; init; }
    }

    /// <summary>The newest plan, which began on this day, was a mistake.</summary>
    public sealed record PlanUndone(
        EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On, string Reason, Money OutstandingAfter)
        : ILoanEvent;

    public sealed record PauseUndone(EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly FromOn,
        DateOnly UntilOn, string Reason, Money OutstandingAfter) : ILoanEvent;

    /// <summary>Another entity took a notice of this loan; says nothing about the loan itself.</summary>
    public sealed record NoticeTaken(EventMeta Meta, LoanKey LoanKey, int Notice) : ILoanEvent;
}
