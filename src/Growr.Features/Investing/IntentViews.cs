using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Investing;

/// <summary>What an investor commits to by accepting an invitation.</summary>
internal sealed record CommitmentForm
{
    /// <summary>The amount to invest, within the limits of the source.</summary>
    public required Money Amount { get; init; }

    /// <summary>ID of the project's source that the money will come through.</summary>
    public required string SourceId { get; init; }

    /// <summary>
    /// Where repayments go: an address on the source's network, or a bank account. Only the investor and the
    /// organization can see it.
    /// </summary>
    public required string InvestorAddress { get; init; }

    /// <summary>
    /// The investor's own did:key to sign with. If you leave it out, the node keeps a key for this contract.
    /// </summary>
    public string? InvestorDid { get; init; }

    /// <summary>What the organization needs to know for taxes, up to 500 characters.</summary>
    public string? TaxData { get; init; }

    public override string ToString() => "commitment of an investor";
}

/// <summary>An investor's interest in a project. Only the investor and the organization can see it.</summary>
/// <param name="Id">ID of the intent. Payments refer to it.</param>
/// <param name="OrganizationId">ID of the organization that owns the project.</param>
/// <param name="Organization">Name of the organization.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="InvestorId">ID of the investor's account.</param>
/// <param name="Investor">Name of the investor; null for the organization until the investor has done something
/// here.</param>
/// <param name="Status">How far the intent has come.</param>
/// <param name="AmountHint">The amount that the investor had in mind when asking; null if none was named.</param>
/// <param name="Amount">Amount of the current contract; null without one.</param>
/// <param name="SourceId">ID of the project's source in the current contract; null without one.</param>
/// <param name="InvestorAddress">Where repayments go; null without a contract.</param>
/// <param name="TaxData">What the organization needs to know for taxes; null if nothing was given.</param>
/// <param name="PayTo">Where the investor sends the money; null until the contract is signed.</param>
/// <param name="Funded">Money that has arrived and counts.</param>
/// <param name="RepaidPrincipal">Principal that was paid back.</param>
/// <param name="RepaidYield">Yield that was paid.</param>
/// <param name="Contracts">All versions of the contract, oldest first. The last one counts.</param>
/// <param name="Messages">Messages between the investor and the organization, oldest first.</param>
/// <param name="History">Every step, oldest first.</param>
/// <param name="IsSandbox">Whether the organization is a sandbox, which moves no real money.</param>
public sealed record IntentView(IntentId Id, TenantId OrganizationId, string Organization, ProjectKey ProjectKey, ActorId InvestorId, string? Investor, IntentStatus Status, Money? AmountHint, Money? Amount,
    string? SourceId, string? InvestorAddress, string? TaxData, CapitalDestination? PayTo, Money? Funded, Money? RepaidPrincipal, Money? RepaidYield, ImmutableArray<ContractVersion> Contracts,
    ImmutableArray<IntentMessage> Messages, ImmutableArray<IntentStep> History, bool IsSandbox)
{
    /// <summary>What is known of an investor on another node; null for one with an account here.</summary>
    public Guest? Guest { get; init; }

    /// <summary>The company that the investor says they are, which new contracts name; null for a person.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public InvestorProfile? Company { get; init; }

    /// <summary>The account that the investor has asked for with `changeDetails`; null if none waits.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NewAccount? NewAccount { get; init; }

    /// <summary>How the lender approves its decisions.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LenderApprovals? Approvals { get; init; }

    /// <summary>The name that your organization gave with its invitation, while `investor` is null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? InvitedAs { get; init; }

    /// <summary>The key of the source's arbiter, once the investor has signed; null if it offers no escrow.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ArbiterKey { get; init; }

    /// <summary>The escrow that the investor has opened; null without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EscrowView? Escrow { get; init; }
}

/// <summary>An account for repayments that waits for `confirmInvestorAccount`. No money goes there before.</summary>
/// <param name="InvestorAddress">The bank account or address.</param>
/// <param name="CheckedBy">ID of the admin who has confirmed it first; null if none has.</param>
public sealed record NewAccount(string InvestorAddress, ActorId? CheckedBy)
{
    /// <summary>When somebody else last reset the investor's access; null if nobody has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Accounts.AccessReset? Reset { get; init; }

    public override string ToString() => "new account of an investor";
}

/// <summary>Where to send capital: a bank account, or an address on a network.</summary>
/// <param name="NetworkName">The network.</param>
/// <param name="TokenName">The token; for a bank, the currency.</param>
/// <param name="Bank">The bank account; null on other networks.</param>
/// <param name="Address">The address; null for a bank, and where `announceFunding` gives invoices.</param>
public sealed record CapitalDestination(FundingNetwork NetworkName, string TokenName, BankAccount? Bank, string? Address)
{
    public static CapitalDestination Of(FundingSource source) => new(source.NetworkName, source.TokenName, source.Bank, source.FundingAddress);
}

/// <summary>A version of a contract; `getContract` gives the current one.</summary>
/// <param name="Hash">SHA-256 of the contract in lower-case hex.</param>
/// <param name="Amount">The amount that the investor commits to.</param>
/// <param name="SourceId">ID of the project's source that the money comes through.</param>
/// <param name="InvestorDid">The DID that the investor signs with.</param>
/// <param name="InvestorSignedAt">When the investor signed; null before that.</param>
/// <param name="OriginatorSignedAt">When the organization signed; null before that.</param>
public sealed record ContractVersion(string Hash, Money Amount, string SourceId, string InvestorDid, DateTimeOffset? InvestorSignedAt, DateTimeOffset? OriginatorSignedAt)
{
    public static ContractVersion Of(IntentContract contract) => new(contract.Commitment.Hash, contract.Commitment.Amount, contract.Commitment.SourceId, contract.Commitment.InvestorDid,
        contract.Investor?.At, contract.Originator?.At);
}

/// <summary>An investor who was invited to a project.</summary>
/// <param name="Intent">The intent that the invitation belongs to.</param>
/// <param name="Otp">The code to register with, if the investor is new and this node cannot send it: hand it over
/// yourself. Null otherwise.</param>
/// <param name="SentBy">How the code was sent; null if there is none, or if this node cannot send it.</param>
internal sealed record InvitedInvestor(IntentView Intent, string? Otp, Channel? SentBy)
{
    public override string ToString() => "invitation of an investor";
}
