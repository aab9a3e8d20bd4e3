using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Payments;

/// <summary>An entry of the cash book, which has the money that belongs to no loan and no project.</summary>
/// <param name="Key">Key of the entry.</param>
/// <param name="Facts">What was entered.</param>
/// <param name="Status">Whether it counts.</param>
/// <param name="AgentId">ID of the person whose cash it was; null for the money of the office.</param>
/// <param name="By">ID of the person who entered or proposed it.</param>
/// <param name="At">When that was.</param>
public sealed record CashEntry(
    string Key, CashFacts Facts, CashEntryStatus Status, ActorId? AgentId, ActorId By, DateTimeOffset At)
{
    /// <summary>The last proposal to post or reverse it; null if there was none.</summary>
    public CashProposal? Proposal { get; init; }

    /// <summary>ID of the admin who has seen this deposit at the bank or in a statement; null if none has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ActorId? SeenBy { get; init; }

    /// <summary>True for a deposit that only the word of the person whose cash it was stands for.</summary>
    public bool IsUnseen() =>
        this is { Status: CashEntryStatus.Posted, Facts.Kind: CashEntryKind.Deposit, SeenBy: null } && By == AgentId;

    /// <summary>A deposit, withdrawal or handover as its slip has it.</summary>
    public CashDeposit Slip() => new(Key, Facts.Amount, Facts.Reference, Facts.On)
    {
        BankAccount = Facts.BankAccount ?? Facts.ToBankAccount,
        Branch = Facts.Branch,
    };

    /// <summary>True if its reference proves this movement only. A charge can share that of its payment.</summary>
    public bool HoldsReference() => Status is CashEntryStatus.Proposed or CashEntryStatus.Posted
        && Facts.Kind is CashEntryKind.Deposit or CashEntryKind.Withdrawal or CashEntryKind.Transfer
            or CashEntryKind.Held;
}

/// <summary>What an entry of the cash book says.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Account">The account that it is about. Money that moves between two accounts leaves this one.</param>
/// <param name="To">The account that the money goes to; null unless it moves between two.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="Reference">The reference of the bank or provider.</param>
/// <param name="On">The value date.</param>
public sealed record CashFacts(
    CashEntryKind Kind, PaymentRail Account, PaymentRail? To, Money Amount, string Reference, DateOnly On)
{
    /// <summary>Why the money of a HELD entry is held; null for other entries.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HeldFor? HeldFor { get; init; }

    /// <summary>ID of the member whose money a HELD entry is; null if it names none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ActorId? MemberId { get; init; }

    /// <summary>True for held money that came in one transfer with repayments, and lowers its rest.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfTransfer { get; init; }

    /// <summary>For HELD_PAYOUT and HELD_REPAYMENT: key of the HELD entry whose money it is.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? HeldKey { get; init; }

    /// <summary>If `account` is BANK: the number of that bank account. Null for the first one, 1020.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BankAccount { get; init; }

    /// <summary>The same if `to` is BANK.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? ToBankAccount { get; init; }

    /// <summary>Number of the branch in whose accounts it is; 0 for the head office.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Branch { get; init; }

    /// <summary>The bank account that has one of its <see cref="Changes"/>.</summary>
    public int? BankAccountOf(Money change) => To is not null && change.IsPositive ? ToBankAccount : BankAccount;

    /// <summary>What each account gains, or below zero loses.</summary>
    public (PaymentRail Account, Money Amount)[] Changes() => To is { } to
        ? [(to, Amount), (Account, -Amount)]
        : [(Account, IsGain() ? Amount : -Amount)];

    /// <summary>How it uses its reference.</summary>
    public ReferenceUse Use() => new(Reference, Amount, On, Account == PaymentRail.Bank || To == PaymentRail.Bank);

    /// <summary>True if the money comes from outside.</summary>
    public bool IsGain() =>
        Kind is CashEntryKind.Income or CashEntryKind.OpeningBalance or CashEntryKind.Surplus or CashEntryKind.Held;

    /// <summary>True for the manual entries that can also be about the cash of a person.</summary>
    public bool CanHaveHolder() => Kind is CashEntryKind.Shortage or CashEntryKind.Surplus or CashEntryKind.Expense;

    /// <summary>The charges of loans that it passes on; null for other entries.</summary>
    public ChargeKind? Remits() => Kind switch
    {
        CashEntryKind.LoanTaxPayment => ChargeKind.Tax,
        CashEntryKind.PremiumPayment => ChargeKind.Insurance,
        _ => null,
    };

    /// <summary>False for deposits, withdrawals and handovers.</summary>
    public bool IsManual() => Kind is not (CashEntryKind.Deposit or CashEntryKind.Withdrawal or CashEntryKind.Handover);
}

/// <summary>An admin's proposal to post or reverse an entry of the cash book.</summary>
/// <param name="Id">ID of the proposal, to send with `confirmCashEntry` or `rejectCashEntry`.</param>
/// <param name="By">ID of the admin who proposed it.</param>
/// <param name="Reason">Why the entry is to be reversed; null for a proposal to post it.</param>
/// <param name="DecidedBy">ID of the admin who confirmed or rejected it; null while it waits.</param>
public sealed record CashProposal(string Id, ActorId By, string? Reason, ActorId? DecidedBy)
{
    /// <summary>When the reversal was proposed with `enteredWrongly`; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? MistakeAt { get; init; }
}

/// <summary>What an entry of the cash book records.</summary>
[JsonConverter(typeof(CodeEnumConverter<CashEntryKind>))]
public enum CashEntryKind
{
    /// <summary>Cash was brought to the bank.</summary>
    Deposit,

    /// <summary>Cash was drawn from the bank.</summary>
    Withdrawal,

    /// <summary>The bank or provider has taken a fee or a tax.</summary>
    Charge,

    /// <summary>The bank or provider has paid interest, or refunded a charge.</summary>
    Income,

    /// <summary>Money went from one of the organization's accounts to another.</summary>
    Transfer,

    /// <summary>The account held this money at the start, apart from what was entered as capital.</summary>
    OpeningBalance,

    /// <summary>The account was overdrawn by this amount at the start.</summary>
    OpeningOverdraft,

    /// <summary>A person's cash was counted, and is the office's now. It stays in the account of cash.</summary>
    Handover,

    /// <summary>Money was stolen or lost, or is missing at a count.</summary>
    Shortage,

    /// <summary>A count has found more money, or a shortage was made good.</summary>
    Surplus,

    /// <summary>Running costs were paid, such as rent or fares.</summary>
    Expense,

    /// <summary>Tax that was withheld from yield was paid to the tax authority.</summary>
    TaxPayment,

    /// <summary>Money came that belongs to somebody else.</summary>
    Held,

    /// <summary>Held money was sent back or passed on.</summary>
    HeldPayout,

    /// <summary>Held money has repaid a loan. The entry has the key of that payment, and follows it.</summary>
    HeldRepayment,

    /// <summary>Tax that was deducted from payouts was paid to the tax authority.</summary>
    LoanTaxPayment,

    /// <summary>Premiums that were deducted from payouts were paid to the insurer.</summary>
    PremiumPayment,
}

/// <summary>Why money is held for others.</summary>
[JsonConverter(typeof(CodeEnumConverter<HeldFor>))]
public enum HeldFor
{
    /// <summary>Nobody knows yet who has paid it, or for what.</summary>
    UnknownPayer,

    /// <summary>It is the savings of members.</summary>
    Savings,

    /// <summary>It has to go back to its payer.</summary>
    SendingBack,

    /// <summary>It has to be passed on to somebody else.</summary>
    PassingOn,

    /// <summary>A list of repayments had more for a member than was due.</summary>
    NotOwed,
}

/// <summary>Whether an entry of the cash book counts.</summary>
[JsonConverter(typeof(CodeEnumConverter<CashEntryStatus>))]
public enum CashEntryStatus
{
    /// <summary>It waits for approval.</summary>
    Proposed,

    /// <summary>It counts.</summary>
    Posted,

    /// <summary>It was rejected, and never counted.</summary>
    Rejected,

    /// <summary>It was reversed.</summary>
    Reversed,
}
