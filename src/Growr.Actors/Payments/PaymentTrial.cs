using Growr.Actors.Common;
using PaymentState = Growr.Actors.Common.EntityState<
    Growr.Actors.Payments.Payment, Growr.Actors.Payments.IPaymentCommand, Growr.Actors.Payments.IPaymentEvent>;

namespace Growr.Actors.Payments;

/// <summary>
/// Walks the steps of a payment without storing anything, so that a refusal leaves no failed payment behind. Each step
/// is judged by the rules of the entity that would get it. This is no guard: the real steps decide a race.
/// </summary>
public sealed class PaymentTrial(
    IEntityRouter router, AwakeEntities awake, ProofHolders proofs, TimeProvider clock, TimeSpan deadline)
{
    private readonly EntityGateway _entities = new(router, deadline);

    /// <summary>How a command that adds or confirms a payment would be refused now. Null for a repeat.</summary>
    /// <remarks>A twin of the command can be carried out meanwhile, and then it is what stands in the way.</remarks>
    public async Task<Refusal?> RefusalAsync(IPaymentCommand command) =>
        await WalkAsync(command) is { } refusal && !await _entities.HasDone(command.EntityId, command.CommandId)
            ? refusal
            : null;

    private async Task<Refusal?> WalkAsync(IPaymentCommand command)
    {
        if (await StateBeforeAsync(command) is not PaymentState payment)
            return null;
        var now = clock.GetUtcNow();
        if (payment.Try(command, now, out var after) is { } refusal)
            return refusal;
        while (after?.Step is { } step)
        {
            var reply = await AnswerAsync(step.Message, after.State);
            // Whoever comes after the loan must follow.
            if (after.State.Stage == PaymentStage.LoanEntry && reply is Replies.Done)
                return null;
            if (after.TrySettle(command.EntityId, reply, now, out after) is { } verdict)
                return verdict;
        }
        return null;
    }

    private async Task<object> AnswerAsync(IEntityMessage message, Payment payment)
    {
        if (message is not IEntityCommand command)
            return await router.Ask(message, deadline);
        var refusal = await (command switch
        {
            IPaymentCommand settlement => RefusalAsync(settlement),
            ProofCommands.ClaimProof claim => ClaimFaultAsync(claim, payment),
            _ => RuleFaultAsync(command),
        });
        return refusal is null
            ? new Replies.Done(command.CommandId, Version: 0)
            : new Replies.Refused(command.CommandId, refusal);
    }

    private async Task<Refusal?> ClaimFaultAsync(ProofCommands.ClaimProof claim, Payment payment)
    {
        // Cash that is entered again claims its reversed payment, and no reference.
        if (payment.Facts!.Reentry is not null)
            return null;
        if (claim.Transfer is not null && await RuleFaultAsync(claim with { OnlyJoins = true }) is var fault
            && fault != Proof.NoTransfer)
            return fault;
        if (claim.Transfer is not null && await proofs.TransfersAsync(claim.EntityId) is not [])
            return await RuleFaultAsync(claim with { IsApart = true });
        var reference = payment.Proof ?? payment.Facts.Proof!;
        return await proofs.IsTakenAsync(payment.Id.Tenant, reference, claim.Holder) ? Proof.Used : null;
    }

    private async Task<Refusal?> RuleFaultAsync(IEntityCommand command) =>
        (await StateBeforeAsync(command))?.RefusalOf(command, clock.GetUtcNow());

    /// <summary>Wakes the entity. Null if it knows the command, or has begun to store another one since.</summary>
    private async Task<IEntityState?> StateBeforeAsync(IEntityCommand command) =>
        RepeatedCommand.Covers(command.CommandId) || await _entities.HasDone(command.EntityId, command.CommandId)
            ? null
            : awake.StateOf(command.EntityId);
}
