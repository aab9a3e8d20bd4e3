using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;

namespace Growr.Features.Payments;

/// <summary>What a person enters about the money of a loan or a project, as guards see it.</summary>
/// <param name="Entity">The payment or the funding account that gets the command.</param>
internal abstract record HandEntry(EntityId Entity)
{
    /// <summary>The total that is given for a part of a transfer.</summary>
    public Money? TransferTotal { get; init; }

    /// <summary>The day that a confirmation or a payout order names.</summary>
    public DateOnly? NamedOn { get; init; }

    /// <summary>Null unless a person has stated that other money rightly has its reference.</summary>
    public Reuse? Reuse { get; init; }

    /// <summary>The proof of the transfer whose parts it changes; null if it is not about a part.</summary>
    public EntityId? Transfer => this switch
    {
        Incoming { TransferTotal: not null } money => ProofIds.Of(Entity.Tenant, $"{money.Rail}", money.Proof),
        PaymentConfirmation { Payment.Facts: var facts, Proof: { } proof }
            when (TransferTotal ?? facts.TransferTotal) is not null =>
            ProofIds.Of(Entity.Tenant, $"{facts.Rail}", proof),
        PaymentReversal { Payment: { Facts: { TransferTotal: not null } facts, Proof: { } proof } } =>
            ProofIds.Of(Entity.Tenant, $"{facts.Rail}", proof),
        _ => null,
    };

    /// <summary>For a part that comes in: its transfer as it was typed, without parts, and its own amount.</summary>
    public (JointTransfer Transfer, Money Amount)? Part => this switch
    {
        Incoming { TransferTotal: { } total, Rail: { } rail } money =>
            (new(money.Proof, rail, IsIncoming: true, money.On, total, []), money.Amount),
        PaymentConfirmation { Payment.Facts: { TransferTotal: { } total, Proof: { } proof } facts } =>
            (new(proof, facts.Rail, IsIncoming: true, facts.On, total, []), facts.Amount),
        _ => null,
    };

    /// <summary>Whether the entity has had this entry, so that sending it again books nothing.</summary>
    public virtual Task<bool> IsRepeatAsync(Call call) => call.Node.Entities.HasDone(Entity, call.Command);

    /// <summary>A repayment or capital that has arrived. Only a repayment has a loan and a rail.</summary>
    public sealed record Incoming(
        EntityId Entity, PlacePurpose For, Money Amount, DateOnly On, string Proof, bool IsSeparate,
        PaymentRail? Rail = null) : HandEntry(Entity)
    {
        public override Task<bool> IsRepeatAsync(Call call) =>
            For.LoanKey is null ? base.IsRepeatAsync(call) : HasPaymentAsync(call);
    }

    /// <summary>Money that has arrived for others.</summary>
    public sealed record Held(EntityId Entity, string Proof) : HandEntry(Entity);

    /// <summary>An order to pay a borrower.</summary>
    public sealed record Outgoing(EntityId Entity, LoanView Loan, PaymentDirection Direction) : HandEntry(Entity)
    {
        public override Task<bool> IsRepeatAsync(Call call) => HasPaymentAsync(call);
    }

    /// <summary>The confirmation of a payment. The proof is null if the borrower's code confirms it.</summary>
    public sealed record PaymentConfirmation(EntityId Entity, PaymentView Payment, string? Proof) : HandEntry(Entity);

    /// <summary>Either admin's request to reverse a payment.</summary>
    public sealed record PaymentReversal(EntityId Entity, PaymentView Payment) : HandEntry(Entity)
    {
        // The first request never reaches the payment, so its command ID shows nothing.
        public override Task<bool> IsRepeatAsync(Call call) =>
            Task.FromResult(Payment.Status != PaymentStatus.Confirmed);
    }

    /// <summary>Money that was paid back to an investor, in or out of order.</summary>
    public sealed record Refund(EntityId Entity, string? Proof) : HandEntry(Entity);

    /// <summary>The decision that a stored row counts: unmatched capital, or a refund out of order.</summary>
    public sealed record FundingConfirmation(EntityId Entity, FundingKey Key) : HandEntry(Entity);

    /// <summary>The reversal of capital or of a refund.</summary>
    public sealed record FundingReversal(EntityId Entity, FundingKey Key) : HandEntry(Entity);

    // The key of a new payment is made from the command ID.
    private async Task<bool> HasPaymentAsync(Call call) =>
        await call.Node.Payments.Find(Entity.Tenant, new PaymentKey(Entity.Key)) is not null;
}
