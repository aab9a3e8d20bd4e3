using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Rails.Paying;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Your investment in a project of another node. Status, contract and sums are those of the newest round of investing.
/// </summary>
/// <param name="Id">ID on this node. It stays the same in later rounds.</param>
/// <param name="OrganizationDid">DID of the lender.</param>
/// <param name="Organization">The name that the lender gives itself.</param>
/// <param name="NodeDid">DID of the lender's node.</param>
/// <param name="Domain">The checked domain of that node; null without one.</param>
/// <param name="ProjectKey">Key of the project at this lender.</param>
/// <param name="Project">Name of the project.</param>
/// <param name="InvestorDid">The DID by which this lender knows you.</param>
public sealed record RemoteIntentView(
    string Id, string OrganizationDid, string Organization, string NodeDid, string? Domain, ProjectKey ProjectKey,
    string Project, string InvestorDid)
{
    /// <summary>ID of the intent at the lender, which your payment refers to; null before the first answer.</summary>
    public IntentId? IntentId => Current?.Id;

    /// <summary>How far the investment has come; null before the first answer.</summary>
    public IntentStatus? Status => Current?.Status;

    /// <summary>Your step that the lender has not answered yet; null if none waits.</summary>
    public RemoteAction? WaitingStep { get; init; }

    /// <summary>Why your last step failed; null if it did not. The message can be the lender's own text.</summary>
    public Refusal? Refusal { get; init; }

    /// <summary>The step of your fund that waits for its second admin; null if none does.</summary>
    public RemoteProposal? Proposal { get; init; }

    /// <summary>
    /// Where repayments go: before you sign, what you have entered; afterwards, what the lender states. Null if it
    /// does not state it.
    /// </summary>
    public string? InvestorAddress { get; init; }

    /// <summary>The new account that the lender has not confirmed yet; null if none waits.</summary>
    public string? NewInvestorAddress => Current?.NewInvestorAddress is { } typed ? TypedText.OneLine(typed) : null;

    /// <summary>Amount of the contract; null without one.</summary>
    public Money? Amount => Current?.Amount;

    /// <summary>SHA-256 of the current contract in lower-case hex; null without one.</summary>
    public string? ContractHash { get; init; }

    /// <summary>Where to send the money; null before you have signed, and for an address that your contract lacks.
    /// </summary>
    public CapitalDestination? PayTo { get; init; }

    /// <summary>What to send and what has come; null unless the lender's node finds the money itself.</summary>
    public FundingProgress? Progress { get; init; }

    /// <summary>Money that has arrived and counts.</summary>
    public Money? Funded => Current?.Funded;

    /// <summary>Principal that was paid back.</summary>
    public Money? RepaidPrincipal => Current?.RepaidPrincipal;

    /// <summary>Yield that was paid.</summary>
    public Money? RepaidYield => Current?.RepaidYield;

    /// <summary>The newest receipt of each payment, in all rounds. This node has verified them.</summary>
    public ImmutableArray<string> Receipts =>
        [.. Kept?.Entries.Where(one => !Kept.CountsAgain(one)).Select(one => one.Receipt).OfType<string>() ?? []];

    /// <summary>The signed statement that counts, a compact JWS; null before the first answer.</summary>
    public string? Statement { get; init; }

    /// <summary>
    /// What you should know: CONFLICT, OTHER_HOST, BLOCKED, BEHIND, PAY_TO_CHANGED, OTHER_TERMS, OTHER_ACCOUNT,
    /// OTHER_CONTACT, OTHER_WAIVER, BAD_ANSWER, MANY_PROJECTS, POOR_RATE, UNCHECKED_RATE or WORSE_RATE; those of
    /// `ledger`, such as OVERDUE, BREACH, LENDS_IN_BREACH and AT_RISK; the lender's public ones while you have money
    /// there; and about the book of loans DIFFERS, FORKED, RESTARTED, UNREADABLE or NEARLY_FULL.
    /// </summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>When this node last followed the lender to another host; null if it never has.</summary>
    public DateTimeOffset? HostChangedAt { get; init; }

    /// <summary>Your own record, compared with all that the lender has stated.</summary>
    public required Ledger Ledger { get; init; }

    /// <summary>The senior terms of your contract, whatever the lender states later. Without such a contract, those
    /// that it states from your invitation on; null without any.</summary>
    public SeniorTerms? Terms { get; init; }

    /// <summary>The yearly rate of a contract with senior terms; null without one.</summary>
    public RateE4? YearlyRate { get; init; }

    /// <summary>What is due on each day of the terms, as this node computes it. A stated refund counts as paid unless
    /// it is disputed.</summary>
    public ImmutableArray<CapitalDue> Dues => Ledger.Dues;

    /// <summary>As `projectHealth` gives it for this lender.</summary>
    public ProjectHealth? Health { get; init; }

    /// <summary>When the lender last sent a good statement; null before the first.</summary>
    public DateTimeOffset? HeardAt { get; init; }

    /// <summary>How the lender approves its decisions; null for BASIC, from a node before release 2.0.0.</summary>
    public LenderApprovals? Approvals => Latest?.Approvals;

    /// <summary>What the lender publishes about itself, which nobody has checked; null for nothing.</summary>
    public PublicProfile? PublicProfile { get; init; }

    /// <summary>The currency of the project.</summary>
    public required Currency Currency { get; init; }

    /// <inheritdoc cref="RemoteIntent.Kept"/>
    [JsonIgnore]
    public Statement? Kept { get; init; }

    /// <inheritdoc cref="RemoteIntent.Latest"/>
    [JsonIgnore]
    public Statement? Latest { get; init; }

    /// <summary>The rounds whose contract was signed, also where they have ended without money.</summary>
    public IEnumerable<StatedIntent> Contracts() => Kept?.Intents.Where(one => one.IsSigned()
        || one is { Status: IntentStatus.Expired or IntentStatus.Withdrawn, ContractHash: not null }) ?? [];

    public bool HasContract() => Contracts().Any() || !Ledger.Items.IsEmpty;

    private StatedIntent? Current => Kept?.Current();

    public override string ToString() => $"remote intent {Id}";
}
