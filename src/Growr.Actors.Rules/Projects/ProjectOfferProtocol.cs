using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>Who is liable for a loan.</summary>
[JsonConverter(typeof(CodeEnumConverter<DebtSharing>))]
public enum DebtSharing
{
    /// <summary>Its borrower.</summary>
    Individual,

    /// <summary>All borrowers of the project. Each can be asked for a deposit.</summary>
    Community,
}

/// <summary>Whether applications that pass all checks are approved automatically.</summary>
[JsonConverter(typeof(CodeEnumConverter<ApprovalMode>))]
public enum ApprovalMode
{
    /// <summary>They are approved automatically.</summary>
    Auto,

    /// <summary>An admin decides.</summary>
    Manual,
}

/// <summary>Who gets the money of a loan.</summary>
[JsonConverter(typeof(CodeEnumConverter<DisbursementTarget>))]
public enum DisbursementTarget
{
    /// <summary>The borrower.</summary>
    Borrower,

    /// <summary>A third party that delivers what the loan pays for, such as a supplier.</summary>
    ThirdParty,
}

/// <summary>Kind of source that capital comes through.</summary>
[JsonConverter(typeof(CodeEnumConverter<FundingType>))]
public enum FundingType
{
    /// <summary>A bank account.</summary>
    Bank,

    /// <summary>An address of the organization on a network.</summary>
    Onchain,

    /// <summary>An address for which several people must sign.</summary>
    Multisig,

    /// <summary>Small amounts from many people.</summary>
    Crowdfund,
}

/// <summary>The network over which capital is sent.</summary>
[JsonConverter(typeof(CodeEnumConverter<FundingNetwork>))]
public enum FundingNetwork
{
    /// <summary>Bank transfer.</summary>
    Bank,

    /// <summary>Bitcoin, on its own chain.</summary>
    Bitcoin,

    /// <summary>Bitcoin, over the Lightning network.</summary>
    Lightning,

    /// <summary>Rootstock, a side chain of Bitcoin with smart contracts.</summary>
    Rootstock,

    /// <summary>Liquid, a side chain of Bitcoin.</summary>
    Liquid,
}

/// <summary>Whether a source takes capital.</summary>
[JsonConverter(typeof(CodeEnumConverter<FundingStatus>))]
public enum FundingStatus
{
    /// <summary>
    /// It takes none. Money that still arrives does not count until it is assigned to an open source.
    /// </summary>
    Inactive,

    /// <summary>It takes capital.</summary>
    Active,
}

/// <summary>Whether capital loses money first or last. The organization's own is mostly junior.</summary>
[JsonConverter(typeof(CodeEnumConverter<Tranche>))]
public enum Tranche
{
    /// <summary>It loses money first, and is paid back last.</summary>
    Junior,

    /// <summary>It loses money last, and is paid back first.</summary>
    Senior,
}

/// <summary>Bank account that capital is paid to. It is never published.</summary>
/// <param name="Name">Name of the account holder.</param>
/// <param name="Account">IBAN or local account number.</param>
/// <param name="CreditorReference">Reference that payers quote (ISO 11649); null if there is none.</param>
public sealed record BankAccount(string Name, string Account, string? CreditorReference = null);

/// <summary>What a project wants to achieve, in broad terms.</summary>
public sealed record ProjectImpact
{
    /// <summary>Sustainable Development Goals of the United Nations, by their numbers from 1 to 17.</summary>
    public ImmutableArray<int> Sdg { get; init; } = [];

    /// <summary>Sector in words, such as Dairy; null if none was given.</summary>
    public string? Sector { get; init; }

    /// <summary>How many people the project wants to reach; null if no number was given.</summary>
    public int? BorrowersTarget { get; init; }

    /// <summary>Region such as a county or province, and nothing more exact; null if none was given.</summary>
    public string? Region { get; init; }
}

/// <summary>How much senior capital a project takes.</summary>
/// <param name="MinJuniorPct">Smallest share of junior capital in all capital, in percent. It limits the
/// `leverageFactor` of senior sources.</param>
/// <param name="UtilizationThreshold">Share of the capital in use from which more is needed, in percent. For
/// information only: the node does not ask investors for more.</param>
public sealed record LeveragePolicy(RateE4 MinJuniorPct, RateE4 UtilizationThreshold);

/// <summary>A source through which capital comes to a project.</summary>
public sealed record FundingSource
{
    /// <summary>
    /// ID that the organization chooses, such as senior-1: up to 40 letters, digits, - or _. Each source of a project
    /// has its own.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>Kind of source.</summary>
    public required FundingType Type { get; init; }

    /// <summary>The network over which capital is sent.</summary>
    public required FundingNetwork NetworkName { get; init; }

    /// <summary>Currency of a bank account, such as KES, or code of the token.</summary>
    public required string TokenName { get; init; }

    /// <summary>Whether it takes junior or senior capital.</summary>
    public required Tranche Tranche { get; init; }

    /// <summary>Yield in percent a year. Senior capital must state it, even if it is 0.</summary>
    public RateE4 InterestRate { get; init; }

    /// <summary>
    /// Senior capital can be at most this many times the junior capital that is in place. Null for junior sources.
    /// </summary>
    public FactorE4? LeverageFactor { get; init; }

    /// <summary>Smallest single payment.</summary>
    public required Money FundingMinAmount { get; init; }

    /// <summary>The most capital that can be in place from this source.</summary>
    public required Money FundingMaxAmount { get; init; }

    /// <summary>Conditions in words, up to 2,000 characters.</summary>
    public string Terms { get; init; } = "";

    /// <summary>
    /// Address that capital is sent to; null for a bank account. No other project of this node can have it. The node
    /// watches it if its operator has set up that network. Leave it out to give each investor an address or an invoice
    /// from your connected wallet.
    /// </summary>
    public string? FundingAddress { get; init; }

    /// <summary>Address from which investors are paid back; null if none was given.</summary>
    public string? RepaymentAddress { get; init; }

    /// <summary>Bank account that capital is paid to; null for other networks.</summary>
    public BankAccount? Bank { get; init; }

    /// <summary>
    /// The xpub of a third party, with which investors can pay through an escrow; null without one. Name that party in
    /// `terms`. It needs a connected Bitcoin wallet, and cannot be changed.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ArbiterKey { get; init; }

    /// <summary>Whether its addresses or invoices come from a connected wallet.</summary>
    public bool HasPlaces() => string.IsNullOrEmpty(FundingAddress)
        && NetworkName is FundingNetwork.Bitcoin or FundingNetwork.Lightning or FundingNetwork.Rootstock;

    /// <summary>Whether two addresses are one: what is written in both cases, as some networks allow, is the same.</summary>
    public static bool IsSameAddress(string? one, string? other) =>
        !string.IsNullOrWhiteSpace(one) && string.Equals(one.Trim(), other?.Trim(), StringComparison.OrdinalIgnoreCase);
}

/// <summary>What a project offers, and its conditions.</summary>
public sealed record ProjectOffer
{
    /// <summary>Name of the project, 1 to 80 characters.</summary>
    public required string Name { get; init; }

    /// <summary>Description of the project, up to 4,000 characters.</summary>
    public string Description { get; init; } = "";

    /// <summary>True if people outside the organization can see the project.</summary>
    public bool IsPublic { get; init; }

    /// <summary>True if anybody can ask to join the organization for a loan, while the project is public.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOpenToNewcomers { get; init; }

    /// <summary>Address of a small picture, with https; null if there is none.</summary>
    public string? ProfileUrl { get; init; }

    /// <summary>Address of a wide picture, with https; null if there is none.</summary>
    public string? BannerUrl { get; init; }

    /// <summary>First day on which loans are given.</summary>
    public required DateOnly StartDate { get; init; }

    /// <summary>Last day on which loans are given, after `startDate`.</summary>
    public required DateOnly EndDate { get; init; }

    /// <summary>
    /// The most that all open loans together can come to. The project has the currency of this amount.
    /// </summary>
    public required Money Amount { get; init; }

    /// <summary>
    /// What borrowers must show, and the rule that decides: a JSON object as text, with version, credentials and rule.
    /// </summary>
    public required string EligibilityCriteria { get; init; }

    /// <summary>Shortest loan in instalment periods, at least 1.</summary>
    public required int LoanMinDuration { get; init; }

    /// <summary>Longest loan in instalment periods, at most 120.</summary>
    public required int LoanMaxDuration { get; init; }

    /// <summary>The smallest loan.</summary>
    public required Money LoanMinAmount { get; init; }

    /// <summary>The largest loan.</summary>
    public required Money LoanMaxAmount { get; init; }

    /// <summary>
    /// True if investors need an invitation and cannot ask for one. It makes no difference to borrowers.
    /// </summary>
    public bool IsInviteOnly { get; init; }

    /// <summary>Conditions of the project's loans.</summary>
    public required LoanTerms LoanTerms { get; init; }

    /// <summary>The guarantees that each loan needs; null for none. Such loans are never approved automatically.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequiredSecurity? Security { get; init; }

    /// <summary>Who is liable for a loan.</summary>
    public DebtSharing DebtSharing { get; init; }

    /// <summary>Whether applications that pass all checks are approved automatically; by default MANUAL.</summary>
    public ApprovalMode ApprovalMode { get; init; }

    /// <summary>
    /// For how many days after its own an application can be approved, 1 to 30; by default 14, and null for 24
    /// hours. An approval after 24 hours repeats the checks.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? DecisionDays { get; init; }

    /// <summary>Who can get the money of a loan; by default only the borrower.</summary>
    public ImmutableArray<DisbursementTarget> DisbursementTargets { get; init; } = [DisbursementTarget.Borrower];

    /// <summary>How much senior capital the project takes; null for no such limit.</summary>
    public LeveragePolicy? LeveragePolicy { get; init; }

    /// <summary>What the project wants to achieve; null if nothing was given.</summary>
    public ProjectImpact? Impact { get; init; }

    /// <summary>
    /// How many running loans a borrower can have at a time, 1 to 100. Loans from other projects of the organization
    /// count, too.
    /// </summary>
    public int OpenLoansPerBorrowerMax { get; init; } = 1;

    public RequiredSecurity? AskedSecurity() => Security?.AsksForNothing() == false ? Security : null;

    public bool ApprovesAutomatically() => ApprovalMode == ApprovalMode.Auto && AskedSecurity() is null;
}

/// <summary>
/// Changes to a project's conditions. Fields that you leave out stay the same. Once the project was activated, only
/// `amount`, `endDate` and `eligibilityCriteria` can change.
/// </summary>
public sealed record ProjectParams
{
    /// <summary>First day on which loans are given.</summary>
    public DateOnly? StartDate { get; init; }

    /// <summary>Last day on which loans are given.</summary>
    public DateOnly? EndDate { get; init; }

    /// <summary>
    /// The most that all loans together can come to. Once the project was activated, it can only grow.
    /// </summary>
    public Money? Amount { get; init; }

    /// <summary>Criteria for future applications, written as in the project's offer.</summary>
    public string? EligibilityCriteria { get; init; }

    /// <summary>Days to decide on future applications, up to 30; 0 for 24 hours. It can change at any time.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? DecisionDays { get; init; }

    /// <summary>Shortest loan in instalment periods.</summary>
    public int? LoanMinDuration { get; init; }

    /// <summary>Longest loan in instalment periods.</summary>
    public int? LoanMaxDuration { get; init; }

    /// <summary>The smallest loan.</summary>
    public Money? LoanMinAmount { get; init; }

    /// <summary>The largest loan.</summary>
    public Money? LoanMaxAmount { get; init; }

    /// <summary>Conditions of future loans. Those that you leave out stay the same.</summary>
    public LoanTerms? LoanTerms { get; init; }

    /// <summary>The guarantees that future loans need. No guarantors and no cover end the requirement.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequiredSecurity? Security { get; init; }
}
