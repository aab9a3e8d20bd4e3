using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;

namespace Growr.Actors.Investing;

/// <summary>How far an investment has come.</summary>
[JsonConverter(typeof(CodeEnumConverter<IntentStatus>))]
public enum IntentStatus
{
    /// <summary>The investor has asked for an invitation.</summary>
    Requested,

    /// <summary>The organization has invited the investor.</summary>
    Invited,

    /// <summary>The investor has named an amount and can sign the contract.</summary>
    Confirmed,

    /// <summary>The investor has signed the contract, and the money can come.</summary>
    Signed,

    /// <summary>Money has arrived.</summary>
    Funded,

    /// <summary>Everything has been paid back, with its yield.</summary>
    Settled,

    /// <summary>The organization has declined the investor.</summary>
    RejectedByOriginator,

    /// <summary>The investor stepped back before signing.</summary>
    RejectedByInvestor,

    /// <summary>Nothing happened for 30 days, or no money came after signing.</summary>
    Expired,

    /// <summary>The investor stepped back after signing, before money came.</summary>
    Withdrawn,
}

/// <summary>What an investor undertakes, as the contract says it.</summary>
/// <param name="Amount">To be paid in.</param>
/// <param name="SourceId">The project's source it is to come through.</param>
/// <param name="InvestorDid">What the investor signs with.</param>
/// <param name="Address">Where repayments go, sealed: a wallet of the source's network, or a bank account.</param>
/// <param name="TaxData">What the originator must know for taxes, sealed.</param>
/// <param name="Hash">SHA-256 of the contract, lower hex: exactly these bytes are signed.</param>
public sealed record Commitment(Money Amount, string SourceId, string InvestorDid, string Address, string? TaxData, string Hash)
{
    /// <summary>Which version of its text the contract has; null for contracts from before version 3.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? TextVersion { get; init; }

    /// <summary>The first text whose senior terms let income leave, and limit what a bounce excuses.</summary>
    public const int RevisedTermsVersion = 12;

    public bool HasRevisedTerms() => Terms is not null && TextVersion >= RevisedTermsVersion;

    /// <summary>The address from a connected wallet that the contract names; null if it names none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? FundingAddress { get; init; }

    /// <summary>The senior terms that the contract names; null if it names none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SeniorTerms? Terms { get; init; }
}

/// <summary>A detached signature (JWS) of one party over the contract.</summary>
public sealed record ContractSignature(string Did, string Jws, DateTimeOffset At);

/// <summary>What the project's account says of an intent. A later word replaces an earlier one.</summary>
/// <param name="AccountVersion">Of the account that says it; an older word than the last changes nothing.</param>
/// <param name="Funded">Principal that came in and counts.</param>
/// <param name="RepaidPrincipal">Of that, what went back.</param>
/// <param name="RepaidYield">Paid on it.</param>
/// <param name="IsSettled">Whether neither principal nor yield is owed any more.</param>
public sealed record IntentCapital(long AccountVersion, Money Funded, Money RepaidPrincipal, Money RepaidYield, bool IsSettled);

public interface IIntentCommand : IEntityCommand;

/// <summary>A command about one intent. NOT_FOUND when this investor has no such intent in this project.</summary>
public interface IOneIntentCommand : IIntentCommand
{
    IntentId IntentId { get; }
}

/// <summary>
/// Entity: <c>tenant/intents/…</c>, everything between one investor and one project. One intent at a time is active; whatever people write is sealed before it
/// comes here.
/// </summary>
public static class IntentCommands
{
    /// <summary>The investor asks to be invited. DUPLICATE while an intent is active.</summary>
    public sealed record RequestInvitation(EntityId EntityId, CommandId CommandId, ActorId By, ProjectKey ProjectKey, Money? Amount, string Message) : IIntentCommand;

    /// <summary>The originator invites, whether it was asked or not. DUPLICATE once the investor was invited.</summary>
    public sealed record InviteInvestor(EntityId EntityId, CommandId CommandId, ActorId By, ProjectKey ProjectKey, ActorId Investor, string? Note) : IIntentCommand;

    /// <summary>The originator grants a request.</summary>
    public sealed record ApproveInvestor(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId) : IOneIntentCommand;

    /// <summary>The originator does not want the investor; ILLEGAL_STATE once the contract is signed.</summary>
    public sealed record RejectInvestor(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, string Reason) : IOneIntentCommand;

    /// <summary>The investor says how much and gets a contract; again, another contract, and the former is void. LIMIT_EXCEEDED outside what the source takes.</summary>
    public sealed record AcceptInvitation(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, Commitment Commitment, FundingSource Source) : IOneIntentCommand
    {
        // The node writes the contract, with the business date in it.
        IEntityCommand IEntityCommand.AsMeant => this with
        {
            Commitment = Commitment with { Hash = "", TextVersion = null, FundingAddress = null, Terms = null },
        };
    }

    /// <summary>The investor steps back before signing.</summary>
    public sealed record RejectInvitation(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, string Reason) : IOneIntentCommand;

    /// <summary>The investor signed the contract of this hash; that the signature is good was checked. CONFLICT when the contract is another by now.</summary>
    public sealed record SignContract(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, string Hash, ContractSignature Signature) : IOneIntentCommand;

    /// <summary>The originator signed, too.</summary>
    public sealed record CountersignContract(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, string Hash, ContractSignature Signature) : IOneIntentCommand;

    /// <summary>The investor steps back after signing; ILLEGAL_STATE once money came.</summary>
    public sealed record WithdrawIntent(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId) : IOneIntentCommand;

    /// <summary>The investor wants repayments at another account, sealed. It replaces an earlier wish.</summary>
    public sealed record AskForAccount(
        EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, string Address) : IOneIntentCommand;

    /// <summary>An admin has checked the new account. CONFLICT if another one waits by now, or none.</summary>
    public sealed record CheckAccount(
        EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, string Address) : IOneIntentCommand
    {
        /// <summary>False while the approval policy wants a second admin.</summary>
        public bool IsApproved { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { IsApproved = false };
    }

    /// <summary>The organization goes on paying to the previous account.</summary>
    public sealed record DeclineAccount(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId)
        : IOneIntentCommand;

    /// <summary>What the project's account says of the intent's money now.</summary>
    public sealed record NoteCapital(EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, IntentCapital Capital) : IOneIntentCommand;

    /// <summary>The investor notes a payment, confirms a refund or disputes an entry. That moves no money.</summary>
    public sealed record NoteLine(
        EntityId EntityId, CommandId CommandId, ActorId By, IntentId IntentId, SealedLine Line) : IOneIntentCommand
    {
        /// <inheritdoc cref="IntentEvents.LineNoted.WithoutContractIn"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ProjectKey? WithoutContractIn { get; init; }
    }

    /// <summary>The business date <paramref name="On"/> is over.</summary>
    /// <param name="EntityId">The investor in the project.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="On">The day.</param>
    /// <param name="TakesMoneyUntil">Last day on which the project takes capital.</param>
    public sealed record EndDay(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, DateOnly TakesMoneyUntil) : IIntentCommand
    {
        /// <summary>In a sandbox, whose days pass at once: to whom nothing happened since this instant is idle for too
        /// long.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? IdleBefore { get; init; }
    }
}

public interface IIntentEvent : IDomainEvent
{
    IntentId IntentId { get; }
}

public static class IntentEvents
{
    public sealed record InvitationRequested(EventMeta Meta, IntentId IntentId, ProjectKey ProjectKey, ActorId Investor, Money? Amount, string Message) : IIntentEvent;

    /// <summary>Begins an intent, or grants a request.</summary>
    public sealed record InvestorInvited(EventMeta Meta, IntentId IntentId, ProjectKey ProjectKey, ActorId Investor, string? Note) : IIntentEvent;

    public sealed record InvestorRejected(EventMeta Meta, IntentId IntentId, string Reason) : IIntentEvent;

    /// <summary>There is a contract to sign; one before is void.</summary>
    public sealed record InvitationAccepted(EventMeta Meta, IntentId IntentId, Commitment Commitment) : IIntentEvent;

    public sealed record InvitationRejected(EventMeta Meta, IntentId IntentId, string Reason) : IIntentEvent;

    public sealed record ContractSigned(EventMeta Meta, IntentId IntentId, ContractSignature Signature) : IIntentEvent;

    public sealed record ContractCountersigned(EventMeta Meta, IntentId IntentId, ContractSignature Signature) : IIntentEvent;

    public sealed record IntentWithdrawn(EventMeta Meta, IntentId IntentId) : IIntentEvent;

    public sealed record IntentExpired(EventMeta Meta, IntentId IntentId) : IIntentEvent;

    public sealed record AccountAsked(EventMeta Meta, IntentId IntentId, string Address) : IIntentEvent;

    public sealed record AccountChecked(EventMeta Meta, IntentId IntentId, bool IsApproved) : IIntentEvent;

    public sealed record AccountDeclined(EventMeta Meta, IntentId IntentId) : IIntentEvent;

    public sealed record CapitalNoted(EventMeta Meta, IntentId IntentId, IntentCapital Capital) : IIntentEvent;

    public sealed record LineNoted(EventMeta Meta, IntentId IntentId, SealedLine Line) : IIntentEvent
    {
        /// <summary>The project, if the line is about capital without a contract. The ID then names no intent.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ProjectKey? WithoutContractIn { get; init; }
    }
}

public static class IntentQueries
{
    /// <summary>Answered with <see cref="IntentsView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetIntents(EntityId EntityId) : IEntityQuery;
}

/// <summary>All intents of one investor in one project, oldest first.</summary>
public sealed record IntentsView(ImmutableArray<Intent> Intents, long Version) : IWire
{
    /// <summary>The investor's notes about all of them, oldest first; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<SealedLine>? Lines { get; init; }
}

/// <summary>One version of the contract, with the signatures of its parties. Only the last one counts.</summary>
public sealed record IntentContract(Commitment Commitment, ContractSignature? Investor, ContractSignature? Originator);

/// <summary>A new account for repayments, sealed, and the admin who has checked it first.</summary>
public sealed record AskedAccount(string Address, ActorId? CheckedBy = null);

/// <summary>A message between an investor and an organization.</summary>
/// <param name="At">When it was written.</param>
/// <param name="By">ID of the person who wrote it.</param>
/// <param name="Text">The message.</param>
public sealed record IntentMessage(DateTimeOffset At, ActorId By, string Text);

/// <summary>A step of an intent, and the status that it led to.</summary>
/// <param name="At">When the step was made.</param>
/// <param name="By">ID of the person who made it.</param>
/// <param name="Status">Status of the intent after this step.</param>
public sealed record IntentStep(DateTimeOffset At, ActorId By, IntentStatus Status);

/// <summary>Everything between one investor and one project, from the request to the last repayment.</summary>
public sealed record Intent(IntentId Id, ProjectKey ProjectKey, ActorId Investor, IntentStatus Status)
{
    /// <summary>What the investor thought of when asking.</summary>
    public Money? AmountHint { get; init; }

    /// <summary>Every version, oldest first.</summary>
    public ImmutableArray<IntentContract> Contracts { get; init; } = [];

    /// <summary>Null until money came.</summary>
    public IntentCapital? Capital { get; init; }
    public ImmutableArray<IntentMessage> Messages { get; init; } = [];
    public ImmutableArray<IntentStep> History { get; init; } = [];

    /// <summary>The confirmed accounts after the contract's, sealed, oldest first; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? LaterAccounts { get; init; }

    /// <summary>The account that the investor has asked for. No money goes there until it is confirmed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AskedAccount? NewAccount { get; init; }

    /// <summary>How often the account for repayments was changed.</summary>
    [JsonIgnore] public int AccountChanges => LaterAccounts?.Length ?? 0;

    /// <summary>Where repayments went after so many changes, sealed; null without a contract.</summary>
    public string? AccountAfter(int changes) =>
        changes == 0 ? Contract?.Commitment.Address : LaterAccounts!.Value[changes - 1];

    /// <summary>The contract that counts.</summary>
    [JsonIgnore] public IntentContract? Contract => Contracts.IsEmpty ? null : Contracts[^1];

    /// <summary>Whether another intent of the same investor in the same project must wait.</summary>
    [JsonIgnore] public bool IsActive => MayEnd(Status);

    /// <summary>An intent that nothing happens to for so long is over.</summary>
    public const int IdleDaysMax = 30;

    /// <summary>Whether something may still become of it.</summary>
    public static bool MayEnd(IntentStatus status) => status is IntentStatus.Requested or IntentStatus.Invited or IntentStatus.Confirmed or IntentStatus.Signed or IntentStatus.Funded;

    /// <summary>Whether the investor may see the project's state, cash and dues.</summary>
    public static bool ShowsHealth(IntentStatus status) => MayEnd(status) && status is not IntentStatus.Requested;

    /// <summary>Whether the investor may see the project, public or not.</summary>
    public static bool OpensProject(IntentStatus status) => status is IntentStatus.Settled || (MayEnd(status) && status is not IntentStatus.Requested);
}
