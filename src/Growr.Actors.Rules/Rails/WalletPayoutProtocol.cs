using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Rails;

/// <summary>How money leaves a wallet.</summary>
[JsonConverter(typeof(CodeEnumConverter<PayoutManner>))]
public enum PayoutManner
{
    /// <summary>The office signs a PSBT.</summary>
    Signature,

    /// <summary>The node has a hot wallet pay an invoice.</summary>
    Invoice,

    /// <summary>The office makes the transfer in its own wallet, and the node finds it.</summary>
    Transfer,
}

/// <summary>What is to leave a wallet. The target stays sealed in the payment or the intent.</summary>
/// <param name="Provider">Name of the rail.</param>
/// <param name="ProjectKey">Whose money it is.</param>
/// <param name="Amount">In the project's currency.</param>
/// <param name="On">The business date of the order.</param>
/// <param name="LoanKey">Null for a refund to an investor.</param>
/// <param name="Refund">Null for money to a borrower.</param>
public sealed record WalletOrder(
    string Provider, ProjectKey ProjectKey, Money Amount, DateOnly On, LoanKey? LoanKey, RefundOrder? Refund)
{
    /// <summary>True if the approval policy let the admin who entered the payment send it too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAlone { get; init; }
}

/// <summary>Whose capital goes back, and how the project's loans stood when that was ordered.</summary>
public sealed record RefundOrder(IntentId IntentId, string SourceId, FundingKind Kind, LoanSums? Loans)
{
    /// <summary>How often the investor's account had been changed then. A later change does not redirect it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int AccountChanges { get; init; }
}

/// <summary>One version of a payout. Any version may be the one that pays, and only one can.</summary>
/// <param name="Manner">The same for all versions.</param>
/// <param name="Wallet">Its number in the organization.</param>
/// <param name="Tokens">What the target gets.</param>
/// <param name="Rate">By which that follows from the amount.</param>
public sealed record PayoutDraft(PayoutManner Manner, int Wallet, TokenAmount Tokens, ExchangeRate Rate)
{
    /// <summary>The PSBT or invoice, sealed.</summary>
    public string? Box { get; init; }

    /// <summary>What its sighting will be called; null for a transfer.</summary>
    public string? Proof { get; init; }

    /// <summary>The coins of a PSBT.</summary>
    public ImmutableArray<string> Inputs { get; init; } = [];

    /// <summary>The fee of a PSBT, or the most that routing may cost.</summary>
    public long FeeSat { get; init; }

    /// <summary>When the invoice expires, or the rate is too old to begin paying; null for never.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>All payouts that its PSBT pays; null if that is only this one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<PaymentKey>? Batch { get; init; }
}

/// <summary>Money that has left a wallet, as one payout sees it.</summary>
/// <param name="Proof">Of its sighting.</param>
/// <param name="Tokens">What its receiver got.</param>
/// <param name="Inputs">Our coins that its transaction spends.</param>
/// <param name="FeeSat">Of its transaction.</param>
/// <param name="At">When it left.</param>
/// <param name="IsToTarget">Whether it went to the payout's address.</param>
/// <param name="IsFinal">Whether it has the confirmations needed.</param>
/// <param name="IsFree">False if another payout has it, or admins have explained it.</param>
public sealed record SeenSpend(
    string Proof, TokenAmount Tokens, ImmutableArray<string> Inputs, long FeeSat, DateTimeOffset At, bool IsToTarget,
    bool IsFinal, bool IsFree);

/// <summary>All that a rail shows of a payout at present.</summary>
/// <param name="Paying">What pays it; null if nothing does.</param>
/// <param name="HasStray">Whether unexplained money has gone to its target.</param>
/// <param name="IsVoid">Whether each of its versions has lost a coin to a final transaction.</param>
public sealed record SpendFinding(SeenSpend? Paying, bool HasStray, bool IsVoid);

/// <summary>What one admin says became of a payout, until a second one says the same.</summary>
/// <param name="By">ID of the admin.</param>
/// <param name="Proof">The transfer that has paid it; null if no money has moved.</param>
public sealed record PayoutProposal(ActorId By, string? Proof);

public interface IWalletPayoutCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/spending/key</c>, with the key of its payment or refund.</summary>
public static class WalletPayoutCommands
{
    /// <summary>Refused as the payment or the funding account refuses. A refund has no draft yet.</summary>
    public sealed record Order(
        EntityId EntityId, CommandId CommandId, ActorId By, WalletOrder Wanted, PayoutDraft? Draft)
        : IWalletPayoutCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with
        {
            Wanted = Wanted with { On = default, Refund = Wanted.Refund is { } one ? one with { Loans = null } : null },
            Draft = null,
        };
    }

    /// <summary>A second admin sends a refund; or a payout gets another fee or rate.</summary>
    public sealed record Prepare(EntityId EntityId, CommandId CommandId, ActorId By, PayoutDraft Draft)
        : IWalletPayoutCommand
    {
        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }
    }

    /// <summary>Granted before a signed transaction leaves. It is refused without the box that holds it.</summary>
    public sealed record Release(EntityId EntityId, CommandId CommandId, ActorId By, string? Box)
        : IWalletPayoutCommand;

    /// <summary>Granted each time before a request to pay the invoice leaves. The box has the signed request.</summary>
    public sealed record Request(EntityId EntityId, CommandId CommandId, ActorId By, string Box) : IWalletPayoutCommand;

    /// <summary>What the hot wallet says of the request in this box; null if none is stored.</summary>
    public sealed record HearAnswer(
        EntityId EntityId, CommandId CommandId, ActorId By, string? Box, InvoiceState Answer, string? Why)
        : IWalletPayoutCommand;

    /// <summary>What the rail shows, with the business date and the day on which the money moved.</summary>
    public sealed record Observe(
        EntityId EntityId, CommandId CommandId, ActorId By, SpendFinding Finding, DateOnly On, DateOnly ValueDate)
        : IWalletPayoutCommand;

    /// <summary>The hot wallet, asked at that time, has called the payment failed.</summary>
    public sealed record HearOfFailure(EntityId EntityId, CommandId CommandId, ActorId By, DateTimeOffset AskedAt)
        : IWalletPayoutCommand;

    /// <summary>An admin says that it is paid, or without a receipt that it is not.</summary>
    public sealed record Judge(
        EntityId EntityId, CommandId CommandId, ActorId By, PayoutReceipt? Receipt, SeenSpend? Spend, bool IsVoid,
        bool IsProposerGone) : IWalletPayoutCommand
    {
        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }
    }

    /// <summary>An admin has seen its failure, or what was wrong with its payment.</summary>
    public sealed record Acknowledge(EntityId EntityId, CommandId CommandId, ActorId By) : IWalletPayoutCommand;
}

public interface IWalletPayoutEvent : IDomainEvent;

public static class WalletPayoutEvents
{
    public sealed record Ordered(EventMeta Meta, WalletOrder Order) : IWalletPayoutEvent;

    public sealed record OrderRefused(EventMeta Meta, CommandId Began, Refusal Refusal) : IWalletPayoutEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    /// <summary>Its payment is handed over, or its refund is held.</summary>
    public sealed record Held(EventMeta Meta) : IWalletPayoutEvent;

    public sealed record PayoutPrepared(EventMeta Meta, PayoutDraft Draft) : IWalletPayoutEvent;

    public sealed record Released(EventMeta Meta, string? Box) : IWalletPayoutEvent;

    /// <summary>A signed request may leave. The same box a second time means that it is being repeated.</summary>
    public sealed record Requested(EventMeta Meta, string Box) : IWalletPayoutEvent;

    /// <summary>The outcome of the last request, with the wallet's code for an error.</summary>
    public sealed record Answered(EventMeta Meta, InvoiceState Answer, string? Why) : IWalletPayoutEvent;

    /// <summary>Without a proof: what was seen is gone.</summary>
    public sealed record Seen(EventMeta Meta, string? Proof) : IWalletPayoutEvent;

    /// <summary>Without tokens: only two admins say so.</summary>
    public sealed record Settled(EventMeta Meta, PayoutReceipt Receipt, TokenAmount? Tokens, long FeeSat)
        : IWalletPayoutEvent;

    /// <summary>It has not paid. If it was booked, that is reversed on this day.</summary>
    public sealed record Ended(EventMeta Meta, DateOnly? On) : IWalletPayoutEvent;

    /// <summary>The payment or the funding account has followed.</summary>
    public sealed record Booked(EventMeta Meta) : IWalletPayoutEvent;

    /// <summary>Its proof is in use, or its reversal is not possible.</summary>
    public sealed record BookingRefused(EventMeta Meta) : IWalletPayoutEvent;

    public sealed record Doubted(EventMeta Meta, PayoutDoubt? Doubt) : IWalletPayoutEvent;

    public sealed record Proposed(EventMeta Meta, string? Proof) : IWalletPayoutEvent;

    public sealed record Acknowledged(EventMeta Meta) : IWalletPayoutEvent;
}

/// <summary>Answered with <see cref="WalletPayoutView"/> or <see cref="Replies.Absent"/>.</summary>
public sealed record GetWalletPayout(EntityId EntityId) : IEntityQuery;

/// <summary>A payout from a wallet as it stands.</summary>
public sealed record WalletPayoutView(PaymentKey Key, WalletOrder Order, EventMeta OrderedBy) : IWire
{
    public PayoutStatus Status { get; init; }
    public PayoutDoubt? Doubt { get; init; }

    /// <summary>Oldest first.</summary>
    public ImmutableArray<PayoutDraft> Drafts { get; init; } = [];

    /// <summary>When the newest draft was made.</summary>
    public DateTimeOffset PreparedAt { get; init; }

    /// <summary>Sealed transactions, oldest first.</summary>
    public ImmutableArray<string> Signed { get; init; } = [];

    /// <summary>Whether it was ever signed, sent or seen.</summary>
    public bool IsOut { get; init; }

    /// <summary>The last request to pay its invoice, sealed. Release 1.2.0 did not store its requests.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Request { get; init; }

    /// <summary>Whether that request may have left more than once.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsRepeated { get; init; }

    /// <summary>The outcome of that request; null while the wallet is silent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public InvoiceState? Answer { get; init; }

    /// <summary>The spend that is its own at present.</summary>
    public string? SeenProof { get; init; }
    public PayoutReceipt? Receipt { get; init; }

    /// <summary>What the rail has shown as paid; null where the books follow the word of admins.</summary>
    public TokenAmount? PaidTokens { get; init; }
    public long PaidFeeSat { get; init; }
    public PayoutProposal? Proposal { get; init; }
    public bool IsBooked { get; init; }

    /// <summary>Whether it has failed, and no admin has seen that.</summary>
    public bool IsUnnoticed { get; init; }
}
