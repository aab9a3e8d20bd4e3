using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>Whether capital came in or went back.</summary>
[JsonConverter(typeof(CodeEnumConverter<FundingDirection>))]
public enum FundingDirection
{
    /// <summary>It came into the project.</summary>
    Incoming,

    /// <summary>It went back to the person or organization that had provided it.</summary>
    Outgoing,
}

/// <summary>What a movement of capital is.</summary>
[JsonConverter(typeof(CodeEnumConverter<FundingKind>))]
public enum FundingKind
{
    /// <summary>Capital that was lent to the project, or paid back.</summary>
    Principal,

    /// <summary>Yield that was paid on capital.</summary>
    Yield,

    /// <summary>A gift, which is not paid back.</summary>
    Donation,
}

/// <summary>Whether a movement of capital counts.</summary>
[JsonConverter(typeof(CodeEnumConverter<FundingRowStatus>))]
public enum FundingRowStatus
{
    /// <summary>Not yet: the node is checking that its proof was not used before.</summary>
    Detected,

    /// <summary>It counts.</summary>
    Confirmed,

    /// <summary>Not yet: the money is here but fits no open source. Assign it to one (`assignUnmatched`).</summary>
    Unmatched,

    /// <summary>No: another entry took it back.</summary>
    Reverted,

    /// <summary>Not yet: it waits for `confirmFunding`.</summary>
    Proposed,
}

/// <summary>Principal, interest, fees and penalties of one repayment.</summary>
public sealed record CollectedParts(Money Principal, Money Interest, Money Fee, Money Penalty);

/// <summary>What the loans of a project mean for its capital. The account sees only their payments, so it is
/// told.</summary>
/// <param name="On">The business date.</param>
/// <param name="Lent">Principal that running loans still owe.</param>
/// <param name="Lost">Principal that was written off and has not come back.</param>
/// <param name="CashBack">Earned and not paid, or promised to running loans.</param>
/// <param name="DepositsUsed">Risk deposits that cover what is lost.</param>
public sealed record LoanSums(DateOnly On, Money Lent, Money Lost, Money CashBack, Money DepositsUsed)
{
    /// <summary>Running principal that is not at risk; null unless senior terms limit the cover.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Sound { get; init; }

    /// <summary>What is set aside for losses; null unless all contracts let the organization take income.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Provision { get; init; }

    /// <summary>True for an entry of junior capital in a project that shares profit and loss by time.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SharesByTime { get; init; }

    /// <summary>In such a project, the days on which junior capital came or went, oldest first.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<PastSums>? Past { get; init; }
}

/// <summary>What an investor has signed to pay in.</summary>
/// <param name="SourceId">Null while no signed contract is open.</param>
/// <param name="Amount">In all.</param>
public sealed record AgreedCapital(string? SourceId, Money Amount);

/// <summary>Money that went back in another order than the contracts say.</summary>
/// <param name="Row">The refund.</param>
/// <param name="Reason">Why it left in this order. Investors who lose by it can read this.</param>
/// <param name="ProposedBy">ID of the admin who entered it.</param>
/// <param name="ConfirmedBy">ID of the second admin; null while it waits for one, and does not count.</param>
/// <param name="Losses">Who got less because of it; empty until it is confirmed.</param>
public sealed record OutOfOrderRefund(FundingRow Row, string Reason, ActorId ProposedBy, ActorId? ConfirmedBy,
    ImmutableArray<InvestorLoss> Losses);

/// <summary>An investor's share of the cash that went to another one.</summary>
/// <param name="SourceId">ID of the source that the investor's capital came through.</param>
/// <param name="IntentId">ID of the intent; null for capital that came without one.</param>
/// <param name="Amount">How much less the repayment plan gave them afterwards.</param>
public sealed record InvestorLoss(string SourceId, string? IntentId, Money Amount);

public interface IFundingCommand : IEntityCommand;

/// <summary>
/// Entity: <c>tenant/funding/projectKey</c>, the account of one project. All amounts are in the project's currency.
/// Commands about a loan or payment are granted once and may be repeated under any command id.
/// </summary>
public static class FundingCommands
{
    /// <summary>Opens the account with its first source. DUPLICATE for the same id with other content.</summary>
    public sealed record RegisterFundingSource(EntityId EntityId, CommandId CommandId, ActorId By, FundingSource Source, Currency Currency)
        : IFundingCommand;

    public sealed record SetSourceStatus(EntityId EntityId, CommandId CommandId, ActorId By, string FundingId, FundingStatus Status)
        : IFundingCommand;

    /// <summary>
    /// Money came in. Outside limits, leverage, its contract or an active source it is kept as unmatched, never
    /// refused.
    /// DUPLICATE when the proof was used before on this rail; VALIDATION for an amount that is no money of this project.
    /// Answered with <see cref="FundingReplies.Recorded"/>.
    /// </summary>
    /// <param name="EntityId">The account.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="FundingKey">Key of the new row.</param>
    /// <param name="FundingId">The source it came through; null when nobody knows.</param>
    /// <param name="Amount">More than zero.</param>
    /// <param name="Kind">PRINCIPAL or DONATION.</param>
    /// <param name="InvestorRef">Who paid, as the originator refers to them; never published.</param>
    /// <param name="IntentId">The investment intent it fulfils.</param>
    /// <param name="Proof">Bank reference; once per rail.</param>
    /// <param name="ValueDate">The bank's value date.</param>
    /// <param name="ContractHash">SHA-256 of the contract that the investor signed, lower hex, where there is one.</param>
    public sealed record Fund(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, string? FundingId, Money Amount,
        FundingKind Kind, string? InvestorRef, string? IntentId, string Proof, DateOnly ValueDate, string? ContractHash = null) : IFundingCommand
    {
        /// <summary>What the intent's contract says; null for money without an intent.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public AgreedCapital? Agreed { get; init; }

        /// <summary>How the project's loans stand.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public LoanSums? Loans { get; init; }

        /// <summary>What arrived on a watched rail.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public TokenValue? Token { get; init; }

        /// <summary>With a note, the entry is only proposed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public EntryNote? Proposal { get; init; }

        /// <summary>The day on which the contract was signed, if that is after the value date.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? EarnsFrom { get; init; }

        /// <inheritdoc cref="FundingRow.BankAccount"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? BankAccount { get; init; }

        // The node looks the contract up, and it may be another one when the command is sent again.
        IEntityCommand IEntityCommand.AsMeant =>
            this with { ContractHash = null, Agreed = null, Loans = null, Proposal = null, EarnsFrom = null };
    }

    /// <summary>Money went back to an investor. INSUFFICIENT_FUNDS beyond what the repayment plan gives them;
    /// LIMIT_EXCEEDED beyond what was paid in, by the source and by the intent.</summary>
    public sealed record Refund(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, string FundingId, Money Amount,
        FundingKind Kind, string? IntentId, string? Proof, DateOnly ValueDate) : IFundingCommand
    {
        /// <inheritdoc cref="FundingRow.BankAccount"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? BankAccount { get; init; }

        /// <inheritdoc cref="FundingRow.WithheldTax"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? WithheldTax { get; init; }

        /// <summary>As in <see cref="FundingRow.OfImportedLoans"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool OfImportedLoans { get; init; }

        /// <summary>How the project's loans stand.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public LoanSums? Loans { get; init; }

        /// <summary>With a note, the entry is only proposed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public EntryNote? Proposal { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { Loans = null, Proposal = null };
    }

    /// <summary>An outgoing row that does not keep the order of the plan. It counts once another admin has confirmed
    /// it.</summary>
    public sealed record ProposeRefund(EntityId EntityId, CommandId CommandId, ActorId By, FundingRow Row,
        string Reason)
        : IFundingCommand
    {
        /// <summary>How the project's loans stand.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public LoanSums? Loans { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { Loans = null };
    }

    /// <summary>FORBIDDEN for whoever proposed it. Answered with <see cref="FundingReplies.Recorded"/>.</summary>
    public sealed record ConfirmRefund(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey)
        : IFundingCommand
    {
        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }

        /// <summary>How the project's loans stand.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public LoanSums? Loans { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { Loans = null, IsAlone = false };
    }

    public sealed record RejectRefund(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey)
        : IFundingCommand;

    /// <summary>This much of the borrowers' deposits covers losses now, and is the project's cash.</summary>
    public sealed record UseDeposits(EntityId EntityId, CommandId CommandId, ActorId By, Money Amount, DateOnly On)
        : IFundingCommand;

    /// <summary>Takes a row back, once. Granted even when its money was spent meanwhile: it has happened; nothing is free to lend until the lack
    /// is filled.</summary>
    public sealed record Revert(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, FundingKey Reverts, string Reason,
        DateOnly ValueDate) : IFundingCommand
    {
        /// <summary>With a note, the entry is only proposed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public EntryNote? Proposal { get; init; }

        /// <summary>True for a refund under senior terms that came back, and was not just entered wrongly.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool HasBounced { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { Proposal = null, HasBounced = false };
    }

    /// <summary>Gives unmatched money to a source. LIMIT_EXCEEDED while it does not fit; DUPLICATE when its proof
    /// was used on that source's network.</summary>
    public sealed record AssignUnmatched(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, string FundingId,
        string? IntentId) : IFundingCommand
    {
        /// <summary>Who invests by the intent.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? InvestorRef { get; init; }

        /// <summary>Of the contract that the investor signed for it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? ContractHash { get; init; }

        /// <summary>What the intent's contract says; null for money without an intent.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public AgreedCapital? Agreed { get; init; }

        /// <summary>How the project's loans stand.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public LoanSums? Loans { get; init; }

        IEntityCommand IEntityCommand.AsMeant =>
            this with { InvestorRef = null, ContractHash = null, Agreed = null, Loans = null };
    }

    /// <summary>Stores the signed receipt of a confirmed incoming row; the same receipt again changes nothing.</summary>
    public sealed record AttachReceipt(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, string Receipt)
        : IFundingCommand;

    /// <summary>An imported loan has this principal of the project's, which went out before. What comes back of it is
    /// free to lend.</summary>
    public sealed record NoteLent(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount)
        : IFundingCommand;

    /// <summary>Holds money for a loan's payout. INSUFFICIENT_FUNDS when less is free.</summary>
    public sealed record ReserveForLoan(
        EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount) : IFundingCommand
    {
        /// <summary>When the principal is to come back; only in a project with senior terms.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<PlannedPrincipal>? Plan { get; init; }
    }

    /// <summary>The payout will never happen. Granted when nothing is held, too: nothing can be held for this loan afterwards.</summary>
    public sealed record ReleaseReservation(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey) : IFundingCommand;

    /// <summary>The held money has been paid out. ILLEGAL_STATE when not exactly this amount is held.</summary>
    public sealed record ConfirmDisbursement(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, PaymentKey PaymentKey,
        Money Amount) : IFundingCommand;

    /// <summary>The paid-out money came back; it is held for the loan again unless that was released.</summary>
    public sealed record ReverseDisbursement(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey) : IFundingCommand;

    /// <summary>A borrower repaid: principal can be lent again, the rest is income.</summary>
    public sealed record RegisterCollection(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, LoanKey LoanKey,
        CollectedParts Parts) : IFundingCommand;

    /// <summary>A repayment bounced. Granted even when its money was lent again, like <see cref="Revert"/>.</summary>
    public sealed record ReverseCollection(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey) : IFundingCommand;

    /// <summary>
    /// The loan counts a repayment's parts otherwise since another payment came late or was taken back. Granted even when the
    /// money was spent meanwhile: it has happened; nothing is free to lend until the lack is filled.
    /// </summary>
    public sealed record ReallocateCollection(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, CollectedParts Parts)
        : IFundingCommand;

    /// <summary>
    /// All that a loan gave back of credit and deposits and is owed again, since the repayments it came from were taken back. It has left, so nothing
    /// of it is free until the borrower has paid it.
    /// </summary>
    public sealed record NoteOverdrawn(
        EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount) : IFundingCommand
    {
        /// <summary>Cash-back that was paid and is no longer earned, whether it has come back or not.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? CashBack { get; init; }
    }

    /// <summary>Holds cash for a borrower's cash-back, income first. INSUFFICIENT_FUNDS when there is less.</summary>
    public sealed record ReserveCashBack(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount)
        : IFundingCommand;

    /// <summary>The payment came to nothing. Granted when nothing is held, too: nothing can be held for it afterwards.</summary>
    public sealed record ReleaseCashBack(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey) : IFundingCommand;

    /// <summary>The held cash-back has been paid. ILLEGAL_STATE when none is held.</summary>
    public sealed record ConfirmCashBack(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey) : IFundingCommand;

    /// <summary>The paid cash-back came back and is income again.</summary>
    public sealed record ReverseCashBack(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey) : IFundingCommand;

    /// <summary>The project closes. ILLEGAL_STATE while money is held, or senior capital or its yield is unpaid and the loss is not accepted.</summary>
    public sealed record CloseAccount(EntityId EntityId, CommandId CommandId, ActorId By, bool AcceptLoss) : IFundingCommand
    {
        /// <summary>The business date, up to which yield is owed; the day in UTC when null.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }

        /// <summary>The risk deposits that cover losses on that day; null leaves them as they are.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? DepositsUsed { get; init; }
    }
}

public static class FundingReplies
{
    /// <summary>A row was written. <c>Unmatched</c> says why the money fits nowhere yet; it is null when the money counts.</summary>
    public sealed record Recorded(CommandId CommandId, FundingKey FundingKey, FundingRowStatus Status, Refusal? Unmatched)
        : CommandReply(CommandId);
}

public static class FundingQueries
{
    /// <summary>Answered with <see cref="FundingView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetFunding(EntityId EntityId) : IEntityQuery;
}

/// <summary>
/// An account as it stands. <c>Available</c> is the capital that is not lent, and never below zero; <c>Reserved</c>
/// is held for payouts; <c>Income</c> is what borrowers paid beyond what they got, less yield and cash-back paid.
/// </summary>
public sealed record FundingView(ProjectKey ProjectKey, Currency Currency, Money Available, Money Reserved, Money Income, Money JuniorInPlace,
    Money SeniorInPlace, ImmutableArray<FundingSourceView> Sources, ImmutableArray<FundingRowView> Rows, bool IsClosed, long Version) : IWire
{
    /// <summary>
    /// Principal of imported loans that has come back. It is the organization's own money, at the same risk as junior
    /// capital. Null if there is none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? ImportedBack { get; init; }

    /// <summary>Risk deposits that have become the project's cash; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? DepositsUsed { get; init; }

    /// <summary>Cash that is set aside for refunds on their way, which are still owed; null if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Held { get; init; }

    /// <summary>Those that count or wait for a second admin, oldest first; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<OutOfOrderRefund>? OutOfOrder { get; init; }

    /// <summary>Entries that wait for approval or have got it, oldest first; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ProposedEntry>? Proposed { get; init; }

    /// <summary>Null without senior terms.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public SeniorStanding? Senior { get; init; }

    /// <summary>Null if no cash was ever missing. It is not taken off <c>Available</c> and <c>Income</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MissingCash? Missing { get; init; }

    /// <summary>Each write-off with all lost cash that it covers, oldest first; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DatedAmount>? CostWriteOffs { get; init; }

    /// <summary>As in <see cref="FundingRows.Refused"/>; null for none. <c>Rows</c> does not have them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<FundingRowView>? Refused { get; init; }
}

/// <summary>A movement of capital, and whether it counts.</summary>
/// <param name="Row">The movement itself.</param>
/// <param name="Status">Whether it counts.</param>
/// <param name="Unmatched">Why the money fits no source; null if it does.</param>
/// <param name="Receipt">Signed receipt for money that came in and counts, a compact JWS; null for other entries.
/// `verifyReceipt` checks it.</param>
/// <param name="RecordedAt">When it was entered.</param>
public sealed record FundingRowView(FundingRow Row, FundingRowStatus Status, Refusal? Unmatched, string? Receipt,
    DateTimeOffset RecordedAt)
{
    /// <summary>Key of the project.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ProjectKey? ProjectKey { get; init; }
}
