using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Lending;

/// <summary>Status of a loan.</summary>
[JsonConverter(typeof(CodeEnumConverter<LoanStatus>))]
public enum LoanStatus
{
    /// <summary>It waits for an admin's approval.</summary>
    Draft,

    /// <summary>The money is reserved. The loan waits for the borrower's signature and the payout.</summary>
    Approved,

    /// <summary>It is paid out and being repaid.</summary>
    Disbursed,

    /// <summary>Nothing is owed any longer.</summary>
    Repaid,

    /// <summary>It is so late that it counts as lost, until all arrears are paid.</summary>
    Defaulted,

    /// <summary>
    /// It ended before the payout: it was cancelled or declined, or it expired. Or its import was taken back.
    /// </summary>
    Cancelled,

    /// <summary>It was given up. What is still paid is a recovery.</summary>
    WrittenOff,
}

/// <summary>How many days late a loan is.</summary>
[JsonConverter(typeof(CodeEnumConverter<ArrearsBucket>))]
public enum ArrearsBucket
{
    /// <summary>Not late.</summary>
    [JsonStringEnumMemberName("CURRENT")] Current,

    /// <summary>1 to 30 days.</summary>
    [JsonStringEnumMemberName("1-30")] UpTo30,

    /// <summary>31 to 60 days.</summary>
    [JsonStringEnumMemberName("31-60")] UpTo60,

    /// <summary>61 to 90 days.</summary>
    [JsonStringEnumMemberName("61-90")] UpTo90,

    /// <summary>91 to 180 days.</summary>
    [JsonStringEnumMemberName("91-180")] UpTo180,

    /// <summary>181 to 365 days.</summary>
    [JsonStringEnumMemberName("181-365")] UpTo365,

    /// <summary>More than 365 days.</summary>
    [JsonStringEnumMemberName(">365")] Over365,
}

/// <summary>What an agreement was signed with.</summary>
[JsonConverter(typeof(CodeEnumConverter<SignatureMethod>))]
public enum SignatureMethod
{
    /// <summary>The borrower's PIN, with a key that the node keeps.</summary>
    Pin,

    /// <summary>The key of the borrower's own wallet.</summary>
    Key,
}

/// <summary>Why a loan never came about.</summary>
[JsonConverter(typeof(CodeEnumConverter<CancelCause>))]
public enum CancelCause { Declined, Cancelled, Expired }

/// <summary>What two admins can put right on a loan.</summary>
[JsonConverter(typeof(CodeEnumConverter<CorrectionKind>))]
public enum CorrectionKind
{
    /// <summary>The loan goes on as if it had not been written off.</summary>
    UndoWriteOff,

    /// <summary>Penalties, interest or principal are waived.</summary>
    Waive,

    /// <summary>The loan was imported wrongly, and is cancelled.</summary>
    TakeBackImport,

    /// <summary>Some days do not count as late.</summary>
    Pause,

    /// <summary>The loan goes on as if a waiver had not been made.</summary>
    UndoWaiver,

    /// <summary>The loan goes on with the schedule that it had before its newest plan.</summary>
    UndoPlan,

    /// <summary>The days of a pause count as late again.</summary>
    UndoPause,

    /// <summary>The fee for a bounced payment is charged.</summary>
    ChargeBounceFee,

    /// <summary>The LISTED guarantees of an imported loan begin.</summary>
    AddPaperGuarantors,

    /// <summary>An item of collateral is freed, or with `payment` noted as sold.</summary>
    ReleaseCollateral,

    /// <summary>The guarantors are asked to pay their parts of what is late.</summary>
    DemandGuarantees,

    /// <summary>A guarantor is freed.</summary>
    ReleaseGuarantor,

    /// <summary>The LISTED guarantor of `guarantee` is asked, and is liable from their signature.</summary>
    AddGuarantor,

    /// <summary>The `item` is pledged, and that of `collateral` is freed.</summary>
    AddCollateral,
}

/// <summary>What can be waived.</summary>
[JsonConverter(typeof(CodeEnumConverter<WaivedCharge>))]
public enum WaivedCharge
{
    /// <summary>Late fees and penalty interest, paid or not.</summary>
    Penalty,

    /// <summary>Interest of instalments that are due, paid or not.</summary>
    Interest,

    /// <summary>Unpaid principal. It counts as written off.</summary>
    Principal,
}

/// <summary>A part of a debt that admins have waived.</summary>
/// <param name="Number">Number of the waiver, to send with `undoWaiver`.</param>
/// <param name="On">The day from which it counts.</param>
/// <param name="Charge">What was waived.</param>
/// <param name="Amount">The amount that was approved.</param>
/// <param name="Applied">What it takes off the debt. This is less than `amount` if a correction has shown that less
/// could be waived.</param>
public sealed record LoanWaiver(int Number, DateOnly On, WaivedCharge Charge, Money Amount, Money Applied);

/// <summary>A correction of a loan.</summary>
/// <param name="Kind">What is to be put right.</param>
public sealed record LoanCorrection(CorrectionKind Kind)
{
    /// <summary>What is waived; null unless `kind` is WAIVE.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public WaivedCharge? Charge { get; init; }

    /// <summary>How much is waived, or written off with RELEASE_GUARANTOR; else null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Amount { get; init; }

    /// <summary>First day of the pause; null unless `kind` is PAUSE or UNDO_PAUSE.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? FromOn { get; init; }

    /// <summary>First day after the pause; null unless `kind` is PAUSE or UNDO_PAUSE.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? UntilOn { get; init; }

    /// <summary>The day from which a waiver counts; null for the day of its confirmation.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

    /// <summary>Number of the waiver; null unless `kind` is UNDO_WAIVER.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Waiver { get; init; }

    /// <summary>Number of the item; null unless one is released, sold or replaced.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Collateral { get; init; }

    /// <summary>Key of the payment that has bounced, or that a sale of collateral has brought; else null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public PaymentKey? Payment { get; init; }

    /// <summary>Number of the guarantee; null unless `kind` is RELEASE_GUARANTOR or ADD_GUARANTOR.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Guarantee { get; init; }

    /// <summary>The new item; null unless `kind` is ADD_COLLATERAL.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public NewCollateral? Item { get; init; }
}

/// <summary>Who entered the borrower's code for a delivery.</summary>
[JsonConverter(typeof(CodeEnumConverter<ServiceConfirmation>))]
public enum ServiceConfirmation
{
    /// <summary>The borrower.</summary>
    BorrowerCode,

    /// <summary>The agent, after the borrower told them the code.</summary>
    AgentCode,
}

/// <summary>Whether the borrower has confirmed a delivery. Only PROVIDED counts.</summary>
[JsonConverter(typeof(CodeEnumConverter<ServiceStatus>))]
public enum ServiceStatus
{
    /// <summary>The borrower's code has not been entered yet.</summary>
    Waiting,

    /// <summary>The borrower confirmed it.</summary>
    Provided,

    /// <summary>Three wrong codes were entered.</summary>
    Locked,

    /// <summary>The code was not entered in time.</summary>
    Expired,
}

/// <summary>The part of a payment that went to one instalment.</summary>
/// <param name="Instalment">Number of the instalment, from 1.</param>
/// <param name="Penalty">Part that paid late fees and penalty interest.</param>
/// <param name="Fee">Part that paid other fees.</param>
/// <param name="Interest">Part that paid interest.</param>
/// <param name="Principal">Part that paid principal.</param>
public sealed record AllocationLine(int Instalment, Money Penalty, Money Fee, Money Interest, Money Principal)
{
    [JsonIgnore] public Money Total => Penalty + Fee + Interest + Principal;
}

/// <summary>What a repayment was used for.</summary>
/// <param name="Lines">The parts that went to instalments, in order.</param>
/// <param name="Credited">What was left after everything owed was paid. It belongs to the borrower.</param>
public sealed record RepaymentAllocation(ImmutableArray<AllocationLine> Lines, Money Credited)
{
    /// <summary>
    /// Part that went into the borrower's deposit, in a project with `debtSharing` COMMUNITY; null if there is none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Deposited { get; init; }

    [JsonIgnore] public Money Allocated => Lines.Aggregate(Money.Zero(Credited.Currency), (sum, line) => sum + line.Total);

    /// <summary>The whole payment.</summary>
    [JsonIgnore] public Money Total => Deposited is { } deposit ? Allocated + Credited + deposit : Allocated + Credited;

    /// <summary>By content; record equality compares arrays by identity.</summary>
    public bool IsSame(RepaymentAllocation other) => Credited == other.Credited && Deposited == other.Deposited && Lines.SequenceEqual(other.Lines);
}

/// <summary>A payment whose money goes elsewhere since another one came late or was taken back.</summary>
public sealed record Reallocation(PaymentKey PaymentKey, RepaymentAllocation Allocation);

/// <summary>What verification said about an application.</summary>
/// <param name="IsEligible">Every check passed.</param>
/// <param name="Failures">Every check that failed.</param>
/// <param name="CriteriaVersion">The version of the project's criteria that was checked.</param>
/// <param name="VerifierDid">Who signed the result.</param>
/// <param name="ResultHash">SHA-256 of the signed result, lower hex.</param>
/// <param name="ExpiresAt">From when on it may not be used.</param>
public sealed record VerificationOutcome(bool IsEligible, ImmutableArray<FailedCheck> Failures, int CriteriaVersion, string VerifierDid,
    string ResultHash, DateTimeOffset ExpiresAt)
{
    /// <summary>Interest of the borrower's price tier; the project's when null.</summary>
    public RateE4? PricedRate { get; init; }

    /// <summary>Largest loan of the borrower's price tier; the project's when null.</summary>
    public Money? PricedAmountMax { get; init; }

    /// <summary>The signed result, by its id; null in applications of before.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? ResultId { get; init; }
}

/// <summary>How and to whom a loan is paid out.</summary>
/// <param name="Rail">How the money is sent.</param>
/// <param name="Target">Phone number, account or address that the money goes to. Null for cash, and once the borrower's
/// record has been erased.</param>
public sealed record PayoutTo(PaymentRail Rail, string? Target = null)
{
    /// <summary>A target is longer sealed than it is.</summary>
    internal const int TargetLengthMax = 1_500;

    /// <summary>
    /// Who gets the money; null for the borrower. THIRD_PARTY, such as a supplier, is possible if the project allows
    /// it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DisbursementTarget? Receiver { get; init; }
}

/// <summary>An application as it came in.</summary>
/// <param name="LoanRef">Random reference that public copies use instead of the loan's key.</param>
/// <param name="ProjectKey">The project it is for.</param>
/// <param name="Amount">Contract amount asked for.</param>
/// <param name="Duration">Instalment periods.</param>
/// <param name="SubjectDid">The borrower's pairwise DID in this project.</param>
/// <param name="Verification">What verification said.</param>
/// <param name="PayoutTo">How the borrower wants the money.</param>
/// <param name="On">The tenant's business date.</param>
public sealed record LoanApplication(string LoanRef, ProjectKey ProjectKey, Money Amount, int Duration, string SubjectDid,
    VerificationOutcome Verification, PayoutTo PayoutTo, DateOnly On)
{
    /// <summary>When instalments are to be due; null for a period after the payout each.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }

    /// <summary>The branch that the borrower had then.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int Branch { get; init; }

    /// <inheritdoc cref="LoanView.Purpose"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Purpose { get; init; }

    /// <summary>The number the loan had before the organization imported it; null for loans that began here.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Reference { get; init; }

    /// <summary>The language of the papers that the borrower signs; null for English.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Language { get; init; }

    /// <summary>Null for an agreement before version 7.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public AgreementClauses? Clauses { get; init; }

    /// <summary>Whether the project had senior terms, so that its funds must be told the loan's plan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool HasSeniorTerms { get; init; }

    /// <inheritdoc cref="LoanView.DecideUntil"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? DecideUntil { get; init; }

    /// <summary>True if it reaches a tier of the committee, so that it is not approved automatically.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NeedsVotes { get; init; }

    /// <inheritdoc cref="LoanView.IsTopUp"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTopUp { get; init; }

    /// <inheritdoc cref="LoanView.Settles"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EarlierLoan? Settles { get; init; }

    /// <summary>The version of the project's terms with which it was checked.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int TermsVersion { get; init; }

    /// <inheritdoc cref="LoanView.Security"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequiredSecurity? Security { get; init; }
}

/// <summary>The loan that a top-up settles, as its agreement names it.</summary>
/// <param name="LoanKey">Key of that loan.</param>
/// <param name="Payoff">What settled it on the day of the application.</param>
public sealed record EarlierLoan(LoanKey LoanKey, Money Payoff);

/// <summary>Which of its optional clauses a loan agreement has. They are fixed when the borrower applies.</summary>
/// <param name="NamesAuditor">An auditor whom the lender and the investors accept may learn who the borrower is.
/// </param>
/// <param name="HasSheets">Cash that the agent has signed for is paid, and the group sees what is due.</param>
public sealed record AgreementClauses(bool NamesAuditor, bool HasSheets)
{
    /// <summary>It says what a payment does that nearly settles the loan, or is below one instalment.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool ExplainsPrepayment { get; init; }

    /// <summary>For how many years after the last loan an erased borrower's identity is retained; null for none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? RetentionYears { get; init; }
}

/// <summary>What was owed on a running loan when the organization imported it.</summary>
/// <param name="On">The day for which these amounts were given. Earlier payments are already taken off.</param>
/// <param name="Principal">Unpaid principal, due or not.</param>
/// <param name="Interest">Unpaid interest. For loans of type FLAT all until the last instalment, for others what was
/// earned until this day.</param>
/// <param name="Fee">Unpaid fees.</param>
/// <param name="Penalty">Unpaid late fees and penalty interest.</param>
/// <param name="NextDueOn">Due date of the oldest instalment that was not fully paid. It can be in the past.</param>
/// <param name="Instalments">Number of instalments that were still to be paid, from `nextDueOn` on.</param>
public sealed record LoanOpening(DateOnly On, Money Principal, Money Interest, Money Fee, Money Penalty,
    DateOnly NextDueOn, int Instalments)
{
    /// <summary>The instalment that the list has stated; null if it follows from the balance.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Instalment { get; init; }

    /// <summary>True if the interest periods to come move with days off, so a daily loan ends later.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool MovesPeriods { get; init; }

    /// <summary>True if what was not due yet is spread over the working days until the loan's end.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool SkipsDaysOff { get; init; }

    [JsonIgnore] public Money Total => Principal + Interest + Fee + Penalty;
}

public static class LoanReplies
{
    /// <summary>Where the money of a repayment went when it came, and what was owed after it.</summary>
    public sealed record RepaymentTaken(CommandId CommandId, PaymentKey PaymentKey, RepaymentAllocation Allocation, Money OutstandingAfter)
        : CommandReply(CommandId);
}

/// <inheritdoc cref="Lateness.PassedOn"/>
public sealed record TopUpRisk(Lateness? Lateness) : IWire
{
    /// <summary>What settled the loan on that day, without anything that has happened since.</summary>
    public Money? Payoff { get; init; }
}
