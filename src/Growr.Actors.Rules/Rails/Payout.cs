using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Rails.PayoutCommands;
using static Growr.Actors.Rails.PayoutEvents;
using static Growr.Actors.Rails.PayoutStatus;

namespace Growr.Actors.Rails;

/// <summary>
/// One payment that the node sends through a provider. That it is being sent is stored before the request leaves, and
/// it is sent again only when the provider says that it has no such order. What is unknown stays unknown until the
/// provider says more, or an admin does after a day. An order that the provider has lost is shown to admins sooner.
/// </summary>
public sealed record Payout(EntityId Id) : IAggregate<Payout, IPayoutCommand, IPayoutEvent>
{
    public static readonly TimeSpan LeftToPeopleAfter = TimeSpan.FromDays(1);

    /// <summary>The last hour is left for the answer, so that nothing is on its way when an admin decides.</summary>
    public static readonly TimeSpan SentWithin = LeftToPeopleAfter - TimeSpan.FromHours(1);

    /// <summary>A request that was sent is not known to every part of a provider at once.</summary>
    public static readonly TimeSpan KnownAfter = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan LostAfter = TimeSpan.FromMinutes(15);

    public PayoutOrder? Order { get; init; }
    public EventMeta? OrderedBy { get; init; }
    public PayoutStatus Status { get; init; }

    /// <summary>The newest request.</summary>
    public EventMeta? Sent { get; init; }

    /// <summary>Whether a request before the newest may have reached the provider.</summary>
    public bool WasSent { get; init; }
    public PayoutReceipt? Receipt { get; init; }
    public string? Proof { get; init; }
    public string? Why { get; init; }
    public bool IsBooked { get; init; }

    /// <summary>As not paid, and the provider has not said otherwise yet.</summary>
    public bool IsEndedByAdmin { get; init; }

    /// <inheritdoc cref="PayoutFailed.IsUnsent"/>
    public bool IsUnsent { get; init; }
    public PayoutDoubt? Doubt { get; init; }

    /// <inheritdoc cref="PayoutDoubted.OtherAmount"/>
    public Money? OtherAmount { get; init; }
    public long Version { get; init; }

    public ProcessStep? PendingStep => this switch
    {
        { Order: null } or { IsBooked: true } => null,
        { Status: Ordered } => new("take the payment over",
            new PaymentCommands.HandToRail(Payment, Step, OrderedBy!.By) { IsAlone = Order.IsAlone }),
        { Status: Paid, Receipt: { } paid } => new("confirm the payment",
            new PaymentCommands.ConfirmByProof(Payment, Step, ActorId.System, paid.Proof, ConfirmationMethod.Provider)
            {
                On = paid.On,
                ValueDate = paid.ValueDate,
            }),
        { Status: Failed } => new("end the payment",
            new PaymentCommands.FailPayment(Payment, Step, ActorId.System, "The provider has not paid.")),
        _ => null,
    };

    private EntityId Payment => Id with { Kind = EntityKinds.Payments };

    private CommandId Step => new($"payout:{Version}");

    private bool IsOpen => Status is Ready or Sending or Accepted;

    public static EntityId IdOf(TenantId tenant, PaymentKey key) => EntityId.Of(tenant, EntityKinds.Payouts, key.Value);

    public static Payout Empty(EntityId id) => new(id);

    public Decision<IPayoutEvent> Decide(IPayoutCommand command, EventMeta meta) => command switch
    {
        OrderPayout order => Order is null
            ? Then(new PayoutOrdered(meta, order.Order))
            : Refuse(Codes.IllegalState, "This was sent already."),
        _ when Order is null => Refuse(Codes.NotFound, "No such payment."),
        _ when PendingStep is not null =>
            Refuse(Codes.IllegalState, "This money is being processed. Try again in a moment.")
                with
            { Retryable = true },
        BeginSend => Status == Ready && meta.At < OrderedBy!.At + SentWithin
            ? Then(new PayoutSent(meta))
            : Refuse(Codes.IllegalState, "This was sent already."),
        HearOfPayout heard => IsOpen ? HearWhileOpen(heard, meta) : HearLater(heard, meta),
        // Never as failed, also if it seems unsent: the node may have been restored from before its request.
        GiveUpPayout => !IsOpen || Doubt is not null || meta.At < OrderedBy!.At + LeftToPeopleAfter ? Nothing
            : Then(new PayoutDoubted(meta, PayoutDoubt.ProviderSilent, null)),
        DismissDoubt => !IsOpen && Doubt is not null ? Then(new PayoutDoubted(meta, null, Proof)) : NoDecision,
        DecidePayout { IsWithdrawal: true } when Doubt is not null => NoDecision,
        DecidePayout decided => Decide(decided, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public Payout Apply(IPayoutEvent @event) => Applied(@event) with { Version = Version + 1 };

    public Decision<IPayoutEvent> Settle(object reply, EventMeta meta) => (Status, reply) switch
    {
        (_, Replies.Refused { Refusal.Retryable: true } or Replies.NotUnderstood) => AskAgain<IPayoutEvent>(),
        (Ordered, Replies.Refused no) => Then(new PayoutRefused(meta, OrderedBy!.CommandId, no.Refusal)),
        (Ordered, _) => Then(new PayoutPrepared(meta, WasSent: false)),
        // ILLEGAL_STATE: it is confirmed, and has forgotten the command. Nobody else could have ended it.
        (Paid, Replies.Refused { Refusal.Code: not Codes.IllegalState }) => Accept<IPayoutEvent>(
            new PayoutAccepted(meta), new PayoutDoubted(meta, PayoutDoubt.ReferenceUsed, Proof)),
        _ => Then(new PayoutBooked(meta)),
    };

    public IWire Answer(IEntityQuery query) =>
        query is not GetPayout ? new Replies.NotUnderstood(Id, query.GetType().Name)
        : Order is null ? new Replies.Absent(Id)
        : new PayoutView(new(Id.Key), Order, OrderedBy!.At, Status, Doubt, Proof, Why, IsOpen || IsEndedByAdmin)
        {
            IsUnsent = IsUnsent,
            OtherAmount = OtherAmount,
        };

    private Decision<IPayoutEvent> HearWhileOpen(HearOfPayout heard, EventMeta meta)
    {
        var isOfNewest = Status == Sending && heard.Send == Sent!.CommandId;
        return heard switch
        {
            _ when Doubt is PayoutDoubt.OtherAmount or PayoutDoubt.ReferenceUsed => Nothing,
            { Outcome: RailOutcome.Done, Receipt: { } paid } => OtherAmountOf(paid) is not null
                ? Accept<IPayoutEvent>(new PayoutAccepted(meta), Doubted(PayoutDoubt.OtherAmount, paid, meta))
                : Settled(paid, meta),
            { Outcome: RailOutcome.Failed or RailOutcome.Reversed } => Then(new PayoutFailed(meta, heard.Why)),
            { Outcome: RailOutcome.Refused } when isOfNewest && !WasSent => Unsent(heard.Why, meta),
            { Outcome: RailOutcome.NotSent } when isOfNewest => Then(new PayoutPrepared(meta, WasSent)),
            { Outcome: RailOutcome.Waiting, Send: not null } or { Outcome: RailOutcome.Done } when Status != Accepted =>
                Then(new PayoutAccepted(meta)),
            { Outcome: RailOutcome.NotFound } when Status == Sending && meta.At >= Sent!.At + KnownAfter =>
                Then(new PayoutPrepared(meta, WasSent: true)),
            { Outcome: RailOutcome.NotFound } when Status == Accepted && Doubt is null
                && meta.At >= Sent?.At + LostAfter => Then(new PayoutDoubted(meta, PayoutDoubt.ProviderSilent, null)),
            _ => Nothing,
        };
    }

    private Decision<IPayoutEvent> HearLater(HearOfPayout heard, EventMeta meta) => (Status, heard.Outcome) switch
    {
        _ when Doubt is not null => Nothing,
        (Failed, RailOutcome.Done) => Then(Doubted(PayoutDoubt.PaidAfterAll, heard.Receipt, meta)),
        (Paid, RailOutcome.Failed or RailOutcome.Reversed) =>
            Then(new PayoutDoubted(meta, PayoutDoubt.FailedAfterAll, Proof)),
        _ => Nothing,
    };

    private PayoutDoubted Doubted(PayoutDoubt doubt, PayoutReceipt? paid, EventMeta meta) =>
        new(meta, doubt, paid?.Proof) { OtherAmount = OtherAmountOf(paid) };

    private Money? OtherAmountOf(PayoutReceipt? paid) => paid?.Amount == Order!.Amount ? null : paid?.Amount;

    private Decision<IPayoutEvent> Decide(DecidePayout decided, EventMeta meta) =>
        !IsOpen || (Doubt is null && !(Status == Ready && !WasSent)) ? NoDecision
        // An order that the provider cannot find may still be in its queue.
        : decided.Receipt is null && Doubt == PayoutDoubt.ProviderSilent && meta.At < OrderedBy!.At + LeftToPeopleAfter
            ? Refuse(Codes.IllegalState, "The provider may still pay this. You can stop it one day after its order.")
        : decided.Receipt is not { } paid ? (Doubt is null ? Unsent(null, meta) : Then(new PayoutFailed(meta, null)))
        : ProofIds.FaultOf(paid.Proof) is { } wrong ? wrong
        : Settled(paid, meta);

    private Decision<IPayoutEvent> Unsent(string? why, EventMeta meta) =>
        Then(new PayoutFailed(meta, why) { IsUnsent = Order!.Attempt is not null });

    // The money has moved, so no day may make the payment refuse it.
    private Decision<IPayoutEvent> Settled(PayoutReceipt paid, EventMeta meta) => Then(new PayoutSettled(meta, paid with
    {
        ValueDate = paid.ValueDate > paid.On ? paid.On : paid.ValueDate < Order!.On ? Order.On : paid.ValueDate,
    }));

    private Payout Applied(IPayoutEvent @event) => @event switch
    {
        PayoutOrdered e => this with { Order = e.Order, OrderedBy = e.Meta, Status = Ordered },
        PayoutRefused => Empty(Id),
        PayoutPrepared e => this with { Status = Ready, WasSent = e.WasSent },
        PayoutSent e => this with { Status = Sending, Sent = e.Meta },
        PayoutAccepted => this with { Status = Accepted },
        PayoutSettled e => this with { Status = Paid, Receipt = e.Receipt, Proof = e.Receipt.Proof, Doubt = null },
        PayoutFailed e => this with
        {
            Status = Failed,
            Why = e.Why,
            Doubt = null,
            IsUnsent = e.IsUnsent,
            IsEndedByAdmin = e.Meta.By != ActorId.System && !e.IsUnsent,
        },
        PayoutBooked => this with { IsBooked = true },
        PayoutDoubted e => this with
        {
            Doubt = e.Doubt,
            Proof = e.Proof,
            OtherAmount = e.OtherAmount ?? OtherAmount,
            IsEndedByAdmin = false,
        },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private static Decision<IPayoutEvent> Then(IPayoutEvent @event) => Accept(@event);

    private static Refusal NoDecision =>
        Refuse(Codes.IllegalState, "This money does not wait for a decision. Read the list again.");

    private static Decision<IPayoutEvent> Nothing => AlreadyDone<IPayoutEvent>();
}
