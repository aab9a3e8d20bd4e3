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

    /// <summary>No: another entry took it back, or its proof belongs to another entry.</summary>
    Reverted,
}

/// <summary>Principal, interest, fees and penalties of one repayment.</summary>
public sealed record CollectedParts(Money Principal, Money Interest, Money Fee, Money Penalty);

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
    /// Money came in. Outside limits, leverage or an active source it is kept as unmatched, never refused.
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
        // The node looks the contract up, and it may be another one when the command is sent again.
        IEntityCommand IEntityCommand.AsMeant => this with { ContractHash = null };
    }

    /// <summary>Money went back to an investor. INSUFFICIENT_FUNDS beyond what is free, for a yield beyond the income and what the repayment plan
    /// shows, and for junior capital where senior capital would not get its yield; LIMIT_EXCEEDED beyond what was paid in, by the source and by the intent.</summary>
    public sealed record Refund(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, string FundingId, Money Amount,
        FundingKind Kind, string? IntentId, string? Proof, DateOnly ValueDate) : IFundingCommand;

    /// <summary>Takes a row back, once. Granted even when its money was spent meanwhile: it has happened; nothing is free to lend until the lack
    /// is filled.</summary>
    public sealed record Revert(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, FundingKey Reverts, string Reason,
        DateOnly ValueDate) : IFundingCommand;

    /// <summary>Gives unmatched money to a source. LIMIT_EXCEEDED while it does not fit.</summary>
    public sealed record AssignUnmatched(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, string FundingId,
        string? IntentId) : IFundingCommand
    {
        /// <summary>Who invests by the intent.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? InvestorRef { get; init; }

        /// <summary>Of the contract that the investor signed for it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? ContractHash { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { InvestorRef = null, ContractHash = null };
    }

    /// <summary>Stores the signed receipt of a confirmed incoming row; the same receipt again changes nothing.</summary>
    public sealed record AttachReceipt(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey, string Receipt)
        : IFundingCommand;

    /// <summary>An imported loan has this principal of the project's, which went out before. What comes back of it is
    /// free to lend.</summary>
    public sealed record NoteLent(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount)
        : IFundingCommand;

    /// <summary>Holds money for a loan's payout. INSUFFICIENT_FUNDS when less is free.</summary>
    public sealed record ReserveForLoan(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount) : IFundingCommand;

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
    public sealed record NoteOverdrawn(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount) : IFundingCommand;

    /// <summary>Holds income for a borrower's cash-back. INSUFFICIENT_FUNDS when there is less.</summary>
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
    }
}

public interface IFundingEvent : IDomainEvent
{
    ProjectKey ProjectKey { get; }
}

public static class FundingEvents
{
    public sealed record FundingSourceRegistered(EventMeta Meta, ProjectKey ProjectKey, FundingSource Source, Currency Currency) : IFundingEvent;

    public sealed record SourceStatusChanged(EventMeta Meta, ProjectKey ProjectKey, string FundingId, FundingStatus Status) : IFundingEvent;

    /// <summary>Somebody says money moved; its proof is being claimed and it counts for nothing yet, except that a refund is held.</summary>
    public sealed record FundingAnnounced(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row) : IFundingEvent;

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
    public sealed record FundingReverted(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row, string Reason) : IFundingEvent;

    public sealed record ReceiptAttached(EventMeta Meta, ProjectKey ProjectKey, FundingKey FundingKey, string Receipt) : IFundingEvent;

    /// <summary>An imported loan had this principal when it was taken over.</summary>
    [Since(Releases.Second)]
    public sealed record LentNoted(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount)
        : IFundingEvent;

    public sealed record FundsReserved(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount) : IFundingEvent;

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

    public sealed record OverdrawnNoted(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money From, Money Amount) : IFundingEvent;

    public sealed record CashBackReserved(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    public sealed record CashBackReleased(EventMeta Meta, ProjectKey ProjectKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    public sealed record CashBackPaid(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    public sealed record CashBackReversed(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, PaymentKey PaymentKey, Money Amount) : IFundingEvent;

    /// <summary>The loss is principal and yield that senior investors were still owed.</summary>
    public sealed record AccountClosed(EventMeta Meta, ProjectKey ProjectKey, Money SeniorLoss) : IFundingEvent;
}

/// <summary>A movement of capital, as the project's funding book contains it.</summary>
public sealed record FundingRow
{
    /// <summary>Key of the entry.</summary>
    public required FundingKey Key { get; init; }

    /// <summary>Whether capital came in or went back.</summary>
    public required FundingDirection PaymentType { get; init; }

    /// <summary>The amount, always above zero.</summary>
    public required Money Amount { get; init; }

    /// <summary>Whether it is principal, yield or a donation.</summary>
    public required FundingKind Kind { get; init; }

    /// <summary>ID of the source that the money came through; null if it is not known.</summary>
    public string? FundingId { get; init; }

    /// <summary>Kind of this source; null if the source is not known.</summary>
    public FundingType? FundingType { get; init; }

    /// <summary>The network over which the money was sent.</summary>
    public FundingNetwork FundingNetwork { get; init; } = FundingNetwork.Bank;

    /// <summary>Whether it is junior or senior capital; null until it has a source.</summary>
    public Tranche? Tranche { get; init; }

    /// <summary>
    /// ID of the investor's account, or the organization's own reference for the investor; null if none was given.
    /// </summary>
    public string? InvestorRef { get; init; }

    /// <summary>ID of the investment intent that it belongs to; null if there is none.</summary>
    public string? IntentId { get; init; }

    /// <summary>
    /// Reference of the bank transfer, or the transaction; null if there is none. Each can be used once per network.
    /// </summary>
    public string? Proof { get; init; }

    /// <summary>The day from which the money counts.</summary>
    public required DateOnly ValueDate { get; init; }

    /// <summary>Key of the entry that this one takes back; null if it takes none back.</summary>
    public FundingKey? Reverts { get; init; }

    /// <summary>
    /// SHA-256 of the contract with the investor, in lower-case hex; null if there is none. The receipt contains it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? ContractHash { get; init; }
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
/// An account as it stands. <c>Available</c> is free to lend or give back and never below zero; <c>Reserved</c> is held for
/// payouts; <c>Income</c> is what borrowers paid beyond what they got, less yield and cash-back paid.
/// </summary>
public sealed record FundingView(ProjectKey ProjectKey, Currency Currency, Money Available, Money Reserved, Money Income, Money JuniorInPlace,
    Money SeniorInPlace, ImmutableArray<FundingSourceView> Sources, ImmutableArray<FundingRowView> Rows, bool IsClosed, long Version) : IWire
{
    /// <summary>
    /// Principal of imported loans that has come back. It is the organization's own money, at the same risk as junior
    /// capital. Null if there is none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? ImportedBack { get; init; }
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
