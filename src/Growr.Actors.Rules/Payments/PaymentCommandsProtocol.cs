using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Payments;

public interface IPaymentCommand : IEntityCommand;

/// <summary>
/// Entity: <c>tenant/payments/paymentKey</c>. Codes come here only as hashes, made at the edge. A confirmation is answered when
/// the loan and the project's funds have taken it in.
/// </summary>
public static class PaymentCommands
{
    /// <summary>
    /// Money is to go to the borrower. ILLEGAL_STATE unless the loan is APPROVED and signed, AMOUNT_MISMATCH unless it is the
    /// payout, INSUFFICIENT_FUNDS. Cash needs <paramref name="CodeHash"/>, confirmed within fifteen minutes.
    /// </summary>
    public sealed record AddDisbursement(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, ProjectKey ProjectKey,
        PaymentRail Rail, string? Target, Money Amount, DateOnly On, bool NeedsChecker, string? CodeHash) : IPaymentCommand
    {
        /// <inheritdoc cref="PaymentFacts.Settles"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Settlement? Settles { get; init; }

        /// <summary>The day the money moved, if it is not <see cref="On"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

        /// <inheritdoc cref="PaymentFacts.WasNeverPaid"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool WasNeverPaid { get; init; }

        /// <inheritdoc cref="PaymentFacts.Charges"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? Charges { get; init; }

        /// <summary>The day of a wrongly entered payout that it records again, unless a day is named.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? WrongEntryOn { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = default, Settles = null, WrongEntryOn = null };
    }

    /// <summary>
    /// Money of the borrower's is to go back. AMOUNT_MISMATCH unless it is the cash-back due, LIMIT_EXCEEDED beyond the loan's credit
    /// or deposit; INSUFFICIENT_FUNDS for a cash-back above the project's income. Confirmed like a disbursement.
    /// </summary>
    /// <param name="EntityId">The payment.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who makes it.</param>
    /// <param name="Direction">CASHBACK, DEPOSIT_RETURN or REFUND.</param>
    /// <param name="LoanKey">The loan.</param>
    /// <param name="ProjectKey">Its project.</param>
    /// <param name="Rail">The way it travels.</param>
    /// <param name="Target">Where it goes, sealed as the loan has it; null for cash.</param>
    /// <param name="Amount">More than zero.</param>
    /// <param name="On">The tenant's business date.</param>
    /// <param name="NeedsChecker">Whether a second person must confirm.</param>
    /// <param name="CodeHash">For cash, and only for it.</param>
    public sealed record AddReturn(EntityId EntityId, CommandId CommandId, ActorId By, PaymentDirection Direction, LoanKey LoanKey,
        ProjectKey ProjectKey, PaymentRail Rail, string? Target, Money Amount, DateOnly On, bool NeedsChecker, string? CodeHash) : IPaymentCommand
    {
        /// <summary>The day the money moved, if it is not <see cref="On"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

        /// <inheritdoc cref="PaymentFacts.IsOfficeCash"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsOfficeCash { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = default, IsOfficeCash = false };
    }

    /// <summary>Cash is to come from the borrower. VALIDATION above the payoff plus 10 %; ILLEGAL_STATE without an open loan.</summary>
    public sealed record RequestPaymentCode(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, ProjectKey ProjectKey,
        PaymentRail Rail, Money Amount, DateOnly On, string CodeHash) : IPaymentCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }

        /// <summary>Null for new cash.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ReversedCash? Replaces { get; init; }

        /// <summary>The day the money moved, if it is not <see cref="On"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

        /// <inheritdoc cref="Payment.AwaitsDate"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool AwaitsDate { get; init; }

        /// <inheritdoc cref="PaymentFacts.IsOfficeCash"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsOfficeCash { get; init; }

        /// <inheritdoc cref="AddRepayment.IsDoubted"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsDoubted { get; init; }

        IEntityCommand IEntityCommand.AsMeant =>
            this with { On = default, AwaitsDate = false, Replaces = null, IsOfficeCash = false, IsDoubted = false };
    }

    /// <summary>
    /// Money came by a rail that is final; it is confirmed at once. If a person enters it for a network whose payments no statement
    /// lists, it waits for a second person. DUPLICATE when the proof was used before.
    /// </summary>
    public sealed record AddRepayment(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, ProjectKey ProjectKey,
        PaymentRail Rail, Money Amount, DateOnly On, string Proof) : IPaymentCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }

        /// <inheritdoc cref="PaymentFacts.BankAccount"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? BankAccount { get; init; }

        /// <summary>A provider's amount, which overrides the total that was typed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? ReportedTotal { get; init; }

        /// <inheritdoc cref="PaymentFacts.TransferTotal"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? TransferTotal { get; init; }

        /// <summary>True if it may be mistyped or count already, so that it waits for a second person.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsDoubted { get; init; }

        /// <summary>What arrived on a watched rail.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public TokenValue? Token { get; init; }

        /// <summary>The day the money moved, if it is not <see cref="On"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

        /// <inheritdoc cref="Payment.AwaitsDate"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool AwaitsDate { get; init; }

        IEntityCommand IEntityCommand.AsMeant =>
            this with { On = default, AwaitsDate = false, IsDoubted = false, ReportedTotal = null };
    }

    /// <summary>A repayment with a <see cref="PaymentFacts.Move"/>. VALIDATION above the payoff plus 10 %.</summary>
    public sealed record AddMove(EntityId EntityId, CommandId CommandId, ActorId By, PaymentFacts Facts)
        : IPaymentCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Facts = Facts with { On = default } };
    }

    /// <summary>The other half of a top-up or of a moved overpayment. It counts at once, and claims no proof.</summary>
    public sealed record AddSettlement(EntityId EntityId, CommandId CommandId, ActorId By, PaymentFacts Facts)
        : IPaymentCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public TopUpLink? TopUp { get; init; }
    }

    /// <summary>A line of a <see cref="Sheet"/>: cash that its agent has taken. It counts at once.</summary>
    public sealed record AddSheetPayment(
        EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, ProjectKey ProjectKey, Money Amount,
        DateOnly On) : IPaymentCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }
    }

    /// <summary>
    /// CODE_INVALID, and after three wrong codes the payment is void; CODE_EXPIRED, CODE_USED. FORBIDDEN for the maker when a
    /// checker is needed.
    /// </summary>
    public sealed record ConfirmByCode(EntityId EntityId, CommandId CommandId, ActorId By, string CodeHash, ConfirmationMethod Method)
        : IPaymentCommand
    {
        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }

        /// <summary>The tenant's business date. Null from previous nodes: then the payment keeps the day of its order.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }

        /// <inheritdoc cref="PaymentFacts.IsFromOffice"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsFromOffice { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = null, IsAlone = false, IsFromOffice = false };
    }

    /// <summary>A disbursement without code is confirmed by what proves it. DUPLICATE when the proof was used before, VALIDATION for a value date
    /// to come or before the loan.</summary>
    public sealed record ConfirmByProof(EntityId EntityId, CommandId CommandId, ActorId By, string Proof, ConfirmationMethod Method)
        : IPaymentCommand
    {
        /// <inheritdoc cref="PaymentFacts.TransferTotal"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? TransferTotal { get; init; }

        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }

        /// <summary>The tenant's business date. Null from previous nodes: then the payment keeps the day of its order.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }

        /// <summary>The day the money moved, if it is neither <see cref="On"/> nor the day named with the order.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

        /// <inheritdoc cref="PaymentFacts.BankAccount"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? BankAccount { get; init; }

        /// <summary>True if the proof is the receipt for cash of an erased borrower, who gets no code.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsCashReceipt { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = null, IsAlone = false, IsCashReceipt = false };
    }

    /// <summary>
    /// A second person lets the node send the money. From then on only the node confirms or ends the payment, because
    /// a payment that people end could be made again while its money is on its way.
    /// </summary>
    public sealed record HandToRail(EntityId EntityId, CommandId CommandId, ActorId By) : IPaymentCommand
    {
        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }
    }

    /// <summary>Lets a repayment that awaits its date go on to its loan. It changes no other payment.</summary>
    public sealed record DatePayment(
        EntityId EntityId, CommandId CommandId, ActorId By, DateOnly EnteredOn, DateOnly Today) : IPaymentCommand;

    /// <summary>The provider says no.</summary>
    public sealed record FailPayment(EntityId EntityId, CommandId CommandId, ActorId By, string Reason) : IPaymentCommand;

    /// <summary>Voids the payment if its code's time is over; changes nothing before.</summary>
    public sealed record ExpirePayment(EntityId EntityId, CommandId CommandId, ActorId By) : IPaymentCommand;

    /// <summary>Takes a confirmed payment back. FORBIDDEN unless two different persons, or the system, want it.</summary>
    public sealed record ReversePayment(EntityId EntityId, CommandId CommandId, ActorId By, ActorId? ApprovedBy, string Reason) : IPaymentCommand
    {
        /// <inheritdoc cref="Payment.WasEnteredWrongly"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool EnteredWrongly { get; init; }

        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }

        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { IsAlone = false, On = null, EnteredWrongly = false };
    }

    /// <summary>
    /// The loan says that the money of this repayment goes elsewhere since another payment came late or was taken back. Retryable
    /// ILLEGAL_STATE while the payment is being worked on; changes nothing once it is taken back. Answered when the funds know.
    /// </summary>
    public sealed record ReallocatePayment(EntityId EntityId, CommandId CommandId, ActorId By, RepaymentAllocation Allocation) : IPaymentCommand;
}
