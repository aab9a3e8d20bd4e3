using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Payments;

namespace Growr.Actors.Rails;

/// <summary>Where money stands that the node sends to a borrower.</summary>
[JsonConverter(typeof(CodeEnumConverter<PayoutStatus>))]
public enum PayoutStatus
{
    /// <summary>The payment is being taken over from people.</summary>
    Ordered,

    /// <summary>The provider does not have the order yet.</summary>
    Ready,

    /// <summary>The order may have reached the provider, who has not answered.</summary>
    Sending,

    /// <summary>The provider has the order.</summary>
    Accepted,

    /// <summary>The money has moved.</summary>
    Paid,

    /// <summary>No money has moved. The payment can be made again.</summary>
    Failed,

    /// <summary>The office must sign it, or make the transfer, in its own wallet. There is no deadline.</summary>
    ToSign,

    /// <summary>A refund to an investor is held, and waits for `sendPayout` by a second admin.</summary>
    ToApprove,
}

/// <summary>Why a payout needs an admin.</summary>
[JsonConverter(typeof(CodeEnumConverter<PayoutDoubt>))]
public enum PayoutDoubt
{
    /// <summary>
    /// A provider of mobile money has not said for a day what became of it, or has lost the order. A Lightning wallet
    /// has an hour, or until the invoice expires.
    /// </summary>
    ProviderSilent,

    /// <summary>It had been ended as failed, and then the provider said that it was paid.</summary>
    PaidAfterAll,

    /// <summary>It counts as paid, and then the provider said that it had failed or was taken back.</summary>
    FailedAfterAll,

    /// <summary>The provider names another amount than was ordered.</summary>
    OtherAmount,

    /// <summary>Another payment has the same reference.</summary>
    ReferenceUsed,

    /// <summary>Money has left a wallet, and no payout explains it.</summary>
    UnknownSpend,

    /// <summary>Money has gone to its target, but with another amount or from other coins.</summary>
    OtherTransfer,

    /// <summary>It counts as paid, and the chain has taken its confirmations back. It may be mined again.</summary>
    Reorganized,

    /// <summary>It is paid, with a routing fee above the limit. The wallet pays no more until it is dismissed.</summary>
    FeeTooHigh,

    /// <summary>It is paid, but the office sent it after its exchange rate had run out.</summary>
    OldRate,

    /// <summary>The wallet says that it has paid, but shows no proof. It is not sent again.</summary>
    PaidWithoutProof,
}

/// <summary>What is to be sent. The phone number stays in the payment, where it is sealed.</summary>
/// <param name="Provider">Name of the provider.</param>
/// <param name="Account">Tells accounts with it apart: another one would not know the order, and pay again.</param>
/// <param name="Amount">How much.</param>
/// <param name="On">The business date of the order.</param>
public sealed record PayoutOrder(string Provider, string Account, Money Amount, DateOnly On)
{
    /// <summary>True if the approval policy let the admin who entered the payment send it too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAlone { get; init; }

    /// <summary>From it follows the provider's ID of the order. Null where that follows from the payment's key.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PayoutAttempt? Attempt { get; init; }
}

/// <summary>
/// Which order for a loan a payout is. A node that was restored counts the same way again, so the provider knows the
/// repeat.
/// </summary>
/// <param name="LoanKey">The loan.</param>
/// <param name="Direction">What is paid.</param>
/// <param name="Number">From 1, for each loan, direction and account with a provider.</param>
public sealed record PayoutAttempt(LoanKey LoanKey, PaymentDirection Direction, int Number)
{
    /// <summary>The number for an order. One that never reached the provider has not used its number up.</summary>
    /// <param name="order">The new one.</param>
    /// <param name="earlier">The other payouts of its loan and direction.</param>
    public static int NumberOf(PayoutOrder order, IEnumerable<PayoutView> earlier) => 1 + earlier
        .Where(one => !one.IsUnsent && (one.Order.Provider, one.Order.Account) == (order.Provider, order.Account))
        .Select(one => one.Order.Attempt?.Number ?? 0).DefaultIfEmpty().Max();
}

/// <summary>That money has moved.</summary>
/// <param name="Proof">The provider's ID of it.</param>
/// <param name="Amount">As the provider names it; null if it does not.</param>
/// <param name="On">The business date.</param>
/// <param name="ValueDate">When it moved.</param>
public sealed record PayoutReceipt(string Proof, Money? Amount, DateOnly On, DateOnly ValueDate);

public interface IPayoutCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/payouts/paymentKey</c>.</summary>
public static class PayoutCommands
{
    /// <summary>Refused as the payment refuses to be handed over.</summary>
    public sealed record OrderPayout(EntityId EntityId, CommandId CommandId, ActorId By, PayoutOrder Order)
        : IPayoutCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Order = Order with { On = default, Attempt = null } };
    }

    /// <summary>Whoever is granted this may send the order once. Never repeat its command ID.</summary>
    public sealed record BeginSend(EntityId EntityId, CommandId CommandId, ActorId By) : IPayoutCommand;

    /// <param name="EntityId">The payout.</param>
    /// <param name="CommandId">Any.</param>
    /// <param name="By">The node.</param>
    /// <param name="Outcome">What the provider has said.</param>
    /// <param name="Send">The <see cref="BeginSend"/> that it answers; null for a callback or a question.</param>
    /// <param name="Receipt">With DONE.</param>
    /// <param name="Why">The provider's code for a no.</param>
    public sealed record HearOfPayout(
        EntityId EntityId, CommandId CommandId, ActorId By, RailOutcome Outcome, CommandId? Send,
        PayoutReceipt? Receipt, string? Why) : IPayoutCommand;

    /// <summary>Leaves it to people if its day is over; changes nothing before.</summary>
    public sealed record GiveUpPayout(EntityId EntityId, CommandId CommandId, ActorId By) : IPayoutCommand;

    /// <summary>An admin has seen to the doubt about a payout that is over.</summary>
    public sealed record DismissDoubt(EntityId EntityId, CommandId CommandId, ActorId By) : IPayoutCommand;

    /// <summary>An admin says what became of it: paid with a receipt, not paid without one.</summary>
    public sealed record DecidePayout(EntityId EntityId, CommandId CommandId, ActorId By, PayoutReceipt? Receipt)
        : IPayoutCommand
    {
        /// <summary>True if one admin takes back an order that has not left. Refused once it has a doubt.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsWithdrawal { get; init; }

        IEntityCommand IEntityCommand.AsMeant =>
            this with { Receipt = Receipt is null ? null : Receipt with { On = default, ValueDate = default } };
    }
}

public interface IPayoutEvent : IDomainEvent;

public static class PayoutEvents
{
    public sealed record PayoutOrdered(EventMeta Meta, PayoutOrder Order) : IPayoutEvent;

    public sealed record PayoutRefused(EventMeta Meta, CommandId Began, Refusal Refusal) : IPayoutEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    /// <summary>It may be sent. <paramref name="WasSent"/>: an earlier request may still turn up.</summary>
    public sealed record PayoutPrepared(EventMeta Meta, bool WasSent) : IPayoutEvent;

    /// <summary>Stored before the request leaves.</summary>
    public sealed record PayoutSent(EventMeta Meta) : IPayoutEvent;

    public sealed record PayoutAccepted(EventMeta Meta) : IPayoutEvent;

    public sealed record PayoutSettled(EventMeta Meta, PayoutReceipt Receipt) : IPayoutEvent;

    public sealed record PayoutFailed(EventMeta Meta, string? Why) : IPayoutEvent
    {
        /// <summary>The provider has never taken the order, so the next one gets the same ID.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsUnsent { get; init; }
    }

    /// <summary>Its payment is confirmed or ended.</summary>
    public sealed record PayoutBooked(EventMeta Meta) : IPayoutEvent;

    /// <summary>Without a doubt: an admin has seen to the one there was.</summary>
    public sealed record PayoutDoubted(EventMeta Meta, PayoutDoubt? Doubt, string? Proof) : IPayoutEvent
    {
        /// <summary>What the provider says that it has paid; null if it names no other amount than was ordered.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? OtherAmount { get; init; }
    }
}

/// <summary>Answered with <see cref="PayoutView"/> or <see cref="Replies.Absent"/>.</summary>
public sealed record GetPayout(EntityId EntityId) : IEntityQuery;

public sealed record PayoutView(
    PaymentKey Key, PayoutOrder Order, DateTimeOffset OrderedAt, PayoutStatus Status, PayoutDoubt? Doubt, string? Proof,
    string? Why, bool IsAsked) : IWire
{
    /// <inheritdoc cref="PayoutEvents.PayoutFailed.IsUnsent"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnsent { get; init; }

    /// <inheritdoc cref="PayoutEvents.PayoutDoubted.OtherAmount"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? OtherAmount { get; init; }
}
