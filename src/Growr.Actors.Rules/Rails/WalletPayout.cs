using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Rails.PayoutDoubt;
using static Growr.Actors.Rails.WalletPayoutEvents;

namespace Growr.Actors.Rails;

/// <summary>
/// One payment to a borrower, or refund to an investor, from a wallet. No provider refuses a repeat here, so what may
/// leave is stored first, and only that is ever sent. It holds the money in the books, and makes them follow the rail.
/// </summary>
/// <remarks>
/// A different request needs an approval, or certainty that the first did not pay. An error in answer to a repeat gives
/// no certainty, because the first request may still be on its way. Nor does an error from the untrusted Nostr relay
/// that carries requests to a Lightning wallet.
/// </remarks>
public sealed record WalletPayout(EntityId Id) : IAggregate<WalletPayout, IWalletPayoutCommand, IWalletPayoutEvent>
{
    // This is separate from Payout, which relies on deadlines and on a provider that refuses duplicates. The answer
    // to a broadcast is kept in the payout's row and not in an event: a refused transaction stays valid, so only the
    // chain can end its payout.

    public const string Kind = "spending";

    public WalletPayoutView? View { get; init; }

    /// <summary>Counts settlements, also those that the books have refused.</summary>
    public int Round { get; init; }
    public DateOnly? EndedOn { get; init; }
    public long Version { get; init; }

    public ProcessStep? PendingStep => View switch
    {
        null or { IsBooked: true } => null,
        { Status: PayoutStatus.Ordered } => new("hold the money", Hold(View.Order, View.OrderedBy.By)),
        { Status: PayoutStatus.Paid, Receipt: { } paid } => new("book it", Book(View.Order, paid)),
        { Status: PayoutStatus.Failed, Receipt: { } paid } => new("reverse it", View.Order.Refund is null
            ? new PaymentCommands.ReversePayment(Payment, Step, Node, null, TakenBack)
            : new FundingCommands.Revert(Funds, Step, Node, new($"{Entry}.b"), Entry, TakenBack, EndedOn ?? paid.On)),
        { Status: PayoutStatus.Failed } => new("free the money", View.Order.Refund is null
            ? new PaymentCommands.FailPayment(Payment, Step, Node, "The provider has not paid.")
            : new HeldRefundCommands.ReleaseRefund(Funds, Step, Node, new(Id.Key))),
        _ => null,
    };

    private EntityId Payment => Id with { Kind = EntityKinds.Payments };

    private EntityId Funds => new(Id.Tenant, EntityKinds.Funding, View!.Order.ProjectKey.Value);

    private FundingKey Entry => HeldRefundCommands.EntryOf(new(Id.Key), Round);

    private CommandId Step => new($"{Id.Key}:out:{Version}");

    public static EntityId IdOf(TenantId tenant, PaymentKey key) => EntityId.Of(tenant, Kind, key.Value);

    public static WalletPayout Empty(EntityId id) => new(id);

    public Decision<IWalletPayoutEvent> Decide(IWalletPayoutCommand command, EventMeta meta) => command switch
    {
        WalletPayoutCommands.Order when View is not null => WalletPayoutRules.SentAlready,
        WalletPayoutCommands.Order { Draft: { } draft } order =>
            Accept<IWalletPayoutEvent>(new Ordered(meta, order.Wanted), new PayoutPrepared(meta, draft)),
        WalletPayoutCommands.Order order => Accept<IWalletPayoutEvent>(new Ordered(meta, order.Wanted)),
        _ when View is null => Refuse(Codes.NotFound, "No such payment."),
        _ when PendingStep is not null =>
            new Refusal(Codes.IllegalState, "This money is being processed. Try again in a moment.")
            {
                Retryable = true,
            },
        _ => new WalletPayoutRules(View, meta).Decide(command),
    };

    public WalletPayout Apply(IWalletPayoutEvent @event) => this with
    {
        View = @event is Ordered first ? new(new(Id.Key), first.Order, first.Meta) : Applied(View!, @event),
        Round = @event is Settled ? Round + 1 : Round,
        EndedOn = (@event as Ended)?.On ?? EndedOn,
        Version = Version + 1,
    };

    public Decision<IWalletPayoutEvent> Settle(object reply, EventMeta meta) =>
        reply is Replies.Refused { Refusal.Retryable: true } or Replies.NotUnderstood
            ? AskAgain<IWalletPayoutEvent>()
            : Accept<IWalletPayoutEvent>((View!, (reply as Replies.Refused)?.Refusal) switch
            {
                ({ Status: PayoutStatus.Ordered }, { } no) => new OrderRefused(meta, View!.OrderedBy.CommandId, no),
                ({ Status: PayoutStatus.Ordered }, _) => new Held(meta),
                // The payment is confirmed, and has forgotten the command. Nobody else could have ended it.
                ({ Status: PayoutStatus.Paid, Order.Refund: null }, { Code: Codes.IllegalState }) => new Booked(meta),
                ({ Receipt: not null }, not null) => new BookingRefused(meta),
                _ => new Booked(meta),
            });

    public IWire Answer(IEntityQuery query) => query is GetWalletPayout
        ? View ?? (IWire)new Replies.Absent(Id)
        : new Replies.NotUnderstood(Id, query.GetType().Name);

    private IEntityCommand Hold(WalletOrder order, ActorId by) => order.Refund is { } refund
        ? new HeldRefundCommands.HoldRefund(Funds, Step, by, new()
        {
            Key = new(Id.Key),
            PaymentType = FundingDirection.Outgoing,
            Amount = order.Amount,
            Kind = refund.Kind,
            FundingId = refund.SourceId,
            IntentId = refund.IntentId.Value,
            ValueDate = order.On,
        }, refund.Loans)
        : new PaymentCommands.HandToRail(Payment, Step, by) { IsAlone = order.IsAlone };

    private IEntityCommand Book(WalletOrder order, PayoutReceipt paid) => order.Refund is { } refund
        ? new FundingCommands.Refund(Funds, Step, Node, Entry, refund.SourceId, order.Amount, refund.Kind,
            refund.IntentId.Value, paid.Proof, paid.ValueDate)
        : new PaymentCommands.ConfirmByProof(Payment, Step, Node, paid.Proof, ConfirmationMethod.Provider)
        {
            On = paid.On,
            ValueDate = paid.ValueDate,
        };

    private static WalletPayoutView? Applied(WalletPayoutView was, IWalletPayoutEvent @event) => @event switch
    {
        OrderRefused => null,
        Held => was with { Status = WaitingFor(was.Manner()) },
        PayoutPrepared e => Moved(was, was.Status == PayoutStatus.Ordered ? was.Status : WaitingFor(e.Draft.Manner))
            with
        { Drafts = was.Drafts.Add(e.Draft), PreparedAt = e.Meta.At },
        Released e => Moved(was, was.SeenProof is null ? PayoutStatus.Sending : PayoutStatus.Accepted) with
        {
            IsOut = true,
            Signed = e.Box is null ? was.Signed : was.Signed.Add(e.Box),
        },
        Requested e => Moved(was, PayoutStatus.Sending) with
        {
            IsOut = true,
            Request = e.Box,
            IsRepeated = e.Box == was.Request,
            Answer = null,
        },
        Answered e => was with { Answer = e.Answer, IsOut = true },
        Seen e => was with { Status = AfterSeeing(was, e.Proof), SeenProof = e.Proof, IsOut = true, Proposal = null },
        Settled e =>
            Moved(was, PayoutStatus.Paid) with { Receipt = e.Receipt, PaidTokens = e.Tokens, PaidFeeSat = e.FeeSat },
        Ended e => Moved(was, PayoutStatus.Failed) with { SeenProof = null, IsUnnoticed = e.Meta.By == Node },
        Booked => was with { IsBooked = true },
        BookingRefused when was.Status == PayoutStatus.Paid =>
            was with { Status = PayoutStatus.Accepted, Doubt = ReferenceUsed, Receipt = null },
        BookingRefused =>
            Moved(was, PayoutStatus.Paid) with { Doubt = FailedAfterAll, PaidTokens = null, IsBooked = true },
        Doubted e => was with { Doubt = e.Doubt, Proposal = null },
        Proposed e => was with { Proposal = new(e.Meta.By, e.Proof) },
        Acknowledged => was with { Doubt = null, IsUnnoticed = false },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private static WalletPayoutView Moved(WalletPayoutView was, PayoutStatus to) =>
        was with { Status = to, Doubt = null, Proposal = null, IsBooked = false };

    private static PayoutStatus WaitingFor(PayoutManner? manner) =>
        manner is null ? PayoutStatus.ToApprove
            : manner == PayoutManner.Invoice ? PayoutStatus.Ready : PayoutStatus.ToSign;

    // A higher fee still wants its signature, whatever is seen of the version before it.
    private static PayoutStatus AfterSeeing(WalletPayoutView was, string? proof) =>
        !was.IsOpen() || (was is { Status: PayoutStatus.ToSign, IsOut: true } && proof != was.Drafts[^1].Proof)
            ? was.Status
            : proof is null ? PayoutStatus.Sending : PayoutStatus.Accepted;

    private static ActorId Node => ActorId.System;

    private const string TakenBack = "The provider has taken the money back.";
}
