using System.Text.Json.Serialization;
using Growr.Actors.Common;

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

    /// <summary>For money by bank: the number of its account. Null for the first one, 1020.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BankAccount { get; init; }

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
/// <param name="LoanKey">Key of the loan on the other side; null for held money.</param>
/// <param name="ProjectKey">Key of that loan's project.</param>
public sealed record MoneyMove(string? HeldKey, LoanKey? LoanKey = null, ProjectKey? ProjectKey = null)
{
    /// <summary>Number of that loan's guarantee whose refund it takes; null for the borrower's money.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }

    /// <summary>True if it takes that loan's risk deposit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsDeposit { get; init; }
}

/// <summary>The second entry of cash whose first entry was reversed.</summary>
/// <param name="Replaces">Key of the reversed payment.</param>
/// <param name="By">ID of the person who entered the cash again.</param>
public sealed record CashReentry(PaymentKey Replaces, ActorId By);

/// <summary>A reversed repayment in cash, and who has collected it.</summary>
public sealed record ReversedCash(PaymentKey Key, ActorId Collector);
