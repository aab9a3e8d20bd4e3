using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;

namespace Growr.Actors.Marketplace.Investing;

/// <summary>An intent as the lender states it.</summary>
public sealed record StatedIntent(IntentId Id, IntentStatus Status)
{
    /// <summary>The amount of the current contract.</summary>
    public Money? Amount { get; init; }

    public string? SourceId { get; init; }

    /// <summary>SHA-256 of the current contract, in lower-case hex.</summary>
    public string? ContractHash { get; init; }

    /// <summary>Whether the organization has signed that contract, too.</summary>
    public bool? Countersigned { get; init; }

    /// <summary>It is stated only while a signed contract takes money.</summary>
    public StatedPayTo? PayTo { get; init; }

    /// <summary>What the investor was asked to send, while that holds.</summary>
    public StatedQuote? Quote { get; init; }

    /// <summary>Newest first. Null unless the lender's node finds the money itself, and gives quotes.</summary>
    public IReadOnlyList<StatedPayment>? Payments { get; init; }

    /// <summary>Where the lender sends repayments.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? InvestorAddress { get; init; }

    /// <summary>The account that the investor has asked for, until the lender confirms or declines it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NewInvestorAddress { get; init; }

    public Money? Funded { get; init; }

    public Money? RepaidPrincipal { get; init; }

    public Money? RepaidYield { get; init; }

    /// <summary>They are listed oldest first.</summary>
    public IReadOnlyList<StatedMessage> Messages { get; init; } = [];
}

/// <summary>Where the investor sends the money: a bank account, or an address on a network.</summary>
public sealed record StatedPayTo(
    FundingNetwork NetworkName, string TokenName, BankAccount? Bank = null, string? Address = null);

/// <summary>These tokens count as this amount. It has no address, because only that of the contract counts.</summary>
public sealed record StatedQuote(
    Money Amount, TokenAmount Token, DateTimeOffset Until, string? Rate = null, string? Invoice = null);

/// <summary>A payment that the lender's node has seen on a chain or by Lightning.</summary>
public sealed record StatedPayment(
    string Proof, TokenAmount Token, SeenState State, int Confirmations, int ConfirmationsNeeded);

public sealed record StatedMessage(DateTimeOffset At, bool FromInvestor, string Text);

/// <summary>A movement of the investor's money. One that was taken back is listed once, as REVERTED.</summary>
public sealed record StatedEntry(
    FundingKey Key, FundingDirection PaymentType, FundingKind Kind, FundingRowStatus Status, Money Amount,
    DateOnly ValueDate)
{
    public IntentId? IntentId { get; init; }

    public string? SourceId { get; init; }

    /// <summary>The day from which the money earns, if that is after its value date.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? EarnsFrom { get; init; }

    /// <summary>The reference of the transfer.</summary>
    public string? Proof { get; init; }

    /// <summary>The part of a yield that went to the tax authority instead; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? WithheldTax { get; init; }

    /// <summary>A <c>growr-receipt+jwt</c>. Reading a statement does not verify it.</summary>
    public string? Receipt { get; init; }

    /// <summary>
    /// For one that is REVERTED: true if it never counted, because the lender's node refused its reference. Releases
    /// before 2.0.0 stated such entries without saying so.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? WasRefused { get; init; }
}

/// <summary>What only the lender can compute of an investor's returns. It changes with each business day.</summary>
/// <param name="On">The lender's business date.</param>
/// <param name="Owed">Capital and yield that are owed on that day, without what is lost.</param>
/// <param name="Lost">Capital and promised yield that are lost.</param>
/// <param name="ExpectedOn">A year later, or the end of the project if that is sooner.</param>
/// <param name="OwedThen">What will be owed then, if nothing is paid before.</param>
public sealed record StatedReturns(DateOnly On, Money Owed, Money Lost, DateOnly ExpectedOn, Money OwedThen)
{
    public IReadOnlyList<StatedPaymentToOthers> PaidToOthers { get; init; } = [];

    /// <summary>False in the first 30 days, and once money was paid back that is in nobody's entries.</summary>
    public bool HasYearlyReturn { get; init; }

    /// <summary>The part of what is owed that the provisions of loans at risk would take.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Impairment { get; init; }

    /// <summary>The part of what is owed that the project's cash covers.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Covered { get; init; }

    /// <summary>The part of what is owed that has covered the lender's costs; null for none.</summary>
    public Money? CostDebt() => PaidToOthers.FirstOrDefault(payment => payment.IsCostDebt)?.Amount;

    /// <summary>The payments to other capital, without the debt for costs.</summary>
    public IEnumerable<StatedPaymentToOthers> PaidOutOfOrder() => PaidToOthers.Where(payment => !payment.IsCostDebt);
}

/// <summary>How the whole project stands, in the lender's word.</summary>
/// <param name="AtRiskPercent">The share at risk.</param>
/// <param name="Provision">What is set aside for losses.</param>
/// <param name="Cash">What could be paid to its capital today.</param>
public sealed record StatedRisk(int AtRiskPercent, Money Provision, Money Cash)
{
    /// <summary>Null if nothing is secured, and from programs that do not state it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonConverter(typeof(PeerJson.NullIfMalformed<Lending.SecuredShares>))]
    public Lending.SecuredShares? Secured { get; init; }
}

/// <summary>How the project keeps its senior terms, in the lender's word.</summary>
/// <param name="State">As the end of the last day, or a waiver since, has left it.</param>
/// <param name="Reasons">What it broke when that day ended.</param>
/// <param name="Since">The first day of this state.</param>
/// <param name="AtRiskPercent">The share at risk today.</param>
/// <param name="Cash">The cash that counts in the cover, with what approved loans hold.</param>
/// <param name="SeniorPrincipal">All senior capital that is in place.</param>
public sealed record StatedHealth(
    HealthState State, IReadOnlyList<BreachReason> Reasons, DateOnly Since, int AtRiskPercent, Money Cash,
    Money SeniorPrincipal)
{
    /// <summary>The last day of the investor's own waiver; null unless one is in force.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? WaivedUntil { get; init; }

    /// <summary>Shortages, and costs that investors bear; null for none. Before release 2.0.0, all costs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? MissingCash { get; init; }

    /// <summary>Costs that the lender's own capital and income in the project have borne; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Costs { get; init; }

    /// <summary>The part of both that exceeds the project's cash, which is never stated below zero.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Overdraft { get; init; }
}

/// <summary>The investor's share of the cash, which was paid to others first.</summary>
public sealed record StatedPaymentToOthers(DateOnly On, Money Amount, string Reason)
{
    /// <summary>True for the lender's debt for costs. Nodes of 1.5.0 look for it in this list.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCostDebt { get; init; }

    public static StatedPaymentToOthers OfCostDebt(DateOnly on, Money amount) =>
        new(on, amount, "It has covered our costs or missing cash, and we owe it to you.") { IsCostDebt = true };
}
