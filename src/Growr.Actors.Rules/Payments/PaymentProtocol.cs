using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Payments;

/// <summary>What a payment between an organization and a borrower is for.</summary>
[JsonConverter(typeof(CodeEnumConverter<PaymentDirection>))]
public enum PaymentDirection
{
    /// <summary>The payout of a loan.</summary>
    Disbursement,

    /// <summary>A repayment by the borrower.</summary>
    Repayment,

    /// <summary>Cash-back for paying on time, from the project's income.</summary>
    [JsonStringEnumMemberName("CASHBACK")] CashBack,

    /// <summary>Return of the borrower's deposit, in a project with `debtSharing` COMMUNITY.</summary>
    DepositReturn,

    /// <summary>Return of what the borrower paid above everything owed.</summary>
    Refund,
}

/// <summary>Whether a payment counts.</summary>
[JsonConverter(typeof(CodeEnumConverter<PaymentStatus>))]
public enum PaymentStatus
{
    /// <summary>It waits for the borrower's code, for a proof, for a second person or for `confirmDate`.</summary>
    Pending,

    /// <summary>It counts.</summary>
    Confirmed,

    /// <summary>Its code was not entered in time, or three wrong codes were entered.</summary>
    Expired,

    /// <summary>The money did not move.</summary>
    Failed,

    /// <summary>It counted, and was taken back.</summary>
    Reversed,
}

/// <summary>How a payment was confirmed.</summary>
[JsonConverter(typeof(CodeEnumConverter<ConfirmationMethod>))]
public enum ConfirmationMethod
{
    /// <summary>With the borrower's code, entered by an agent or admin.</summary>
    AgentCode,

    /// <summary>With the borrower's code, entered by the borrower.</summary>
    BorrowerCode,

    /// <summary>By a second person of the organization.</summary>
    Checker,

    /// <summary>With the reference of a bank, a provider or a network.</summary>
    Provider,

    /// <summary>By a line of an agent's collection sheet, without a code.</summary>
    Sheet,

    /// <summary>By the payout of a new loan, from which it was kept back. No money has moved.</summary>
    TopUp,

    /// <summary>It moves money that the organization had already; see `move`. No account of money changes.</summary>
    Moved,
}

/// <summary>What is known about a payment from the start.</summary>
/// <param name="Direction">What the payment is for.</param>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="ProjectKey">Key of the loan's project.</param>
/// <param name="Rail">How the money is sent.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="On">The day from which the money counts. Until a payout is confirmed, the day on which it was
/// ordered.</param>
/// <param name="By">ID of the person who entered the payment.</param>
/// <param name="Target">Phone number, account or address that the money is sent to. Null for cash and repayments, and
/// once the borrower's record has been erased. In `payments`, it is also null while the node is sending the money, or
/// `paymentCheck` has an obstacle.</param>
/// <param name="Proof">Reference of a transfer that had already been made when the payment was entered; null for other
/// payments.</param>
/// <param name="NeedsChecker">True if a second person must confirm the payment.</param>
public sealed record PaymentFacts(PaymentDirection Direction, LoanKey LoanKey, ProjectKey ProjectKey, PaymentRail Rail, Money Amount,
    DateOnly On, ActorId By, string? Target, string? Proof, bool NeedsChecker)
{
    /// <summary>What the node saw arrive on a chain or by Lightning; null for other money.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TokenValue? Token { get; init; }

    /// <summary>Set for cash that is entered again after a reversal; `by` is then who collected it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CashReentry? Reentry { get; init; }

    /// <summary>The total that was given for the transfer of which it is a part; null if it is not a part.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? TransferTotal { get; init; }

    /// <summary>For the payout of a top-up: what is kept back of `amount` for an earlier loan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Settlement? Settles { get; init; }

    /// <summary>True if `by` uses the cash box of the office for it, and not a personal one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfficeCash { get; init; }

    /// <summary>For cash that went back: true if it came from the cash box of the office, whoever handed it over.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFromOffice { get; init; }

    /// <summary>For a payout: true if `by` states that the borrower never got the wrongly entered one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasNeverPaid { get; init; }

    /// <summary>For a payment that moves money within the organization: its other side.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MoneyMove? Move { get; init; }

    /// <summary>For a payout: the tax and insurance that its project pays beside `amount`; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Charges { get; init; }

    /// <summary>Number of the guarantee whose guarantor pays or gets it; null for the borrower.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Guarantee { get; init; }

    /// <summary>The money that changes hands.</summary>
    public Money Net() => Amount - Settles?.Amount ?? Amount;

    /// <summary>The person who has typed it.</summary>
    public ActorId Author() => Reentry?.By ?? By;
}

/// <summary>The part of a payout that repays an earlier loan of the borrower.</summary>
/// <param name="LoanKey">Key of the earlier loan.</param>
/// <param name="ProjectKey">Key of its project.</param>
/// <param name="Amount">Its payoff when the payout was ordered, in whole coins for cash and mobile money.</param>
public sealed record Settlement(LoanKey LoanKey, ProjectKey ProjectKey, Money Amount)
{
    /// <summary>The day of that payoff. A later payout adds no interest or late charges to the earlier loan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? QuotedOn { get; init; }

    /// <summary>Cash and mobile money move in whole coins. What that adds is the borrower's credit.</summary>
    public static Money AmountOf(Money payoff, PaymentRail rail) => rail is PaymentRail.Cash or PaymentRail.MobileMoney
        ? payoff.Exact().RoundTo(payoff.Currency, RoundingMode.Up, CashUnit.Of(payoff.Currency))
        : payoff;

    /// <summary>The key of the repayment that a payout makes.</summary>
    public static PaymentKey KeyOf(PaymentKey payout) => new($"s{payout}");

    /// <summary>Whether a refund has such a key, which a move gives it. Other refunds have UUIDs.</summary>
    public static bool IsOfMove(PaymentKey refund) => refund.Value.StartsWith('s');
}

/// <summary>The other side of a payment that `moveToLoan` has made.</summary>
/// <param name="HeldKey">Key of the entry of held money that it takes; null if it moves an overpayment.</param>
/// <param name="LoanKey">Key of the borrower's other loan; null for held money.</param>
/// <param name="ProjectKey">Key of that loan's project.</param>
public sealed record MoneyMove(string? HeldKey, LoanKey? LoanKey = null, ProjectKey? ProjectKey = null);

/// <summary>The second entry of cash whose first entry was reversed.</summary>
/// <param name="Replaces">Key of the reversed payment.</param>
/// <param name="By">ID of the person who entered the cash again.</param>
public sealed record CashReentry(PaymentKey Replaces, ActorId By);

/// <summary>A reversed repayment in cash, and who has collected it.</summary>
public sealed record ReversedCash(PaymentKey Key, ActorId Collector);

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
