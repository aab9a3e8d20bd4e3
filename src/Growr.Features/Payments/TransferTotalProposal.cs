using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Payments;

/// <summary>Corrects the total of a divided transfer, and with it the balance of its account.</summary>
internal sealed class TransferTotalProposal() : ProposalKind<TotalChange>(ApprovalRule.CorrectingTransfer)
{
    public static readonly TransferTotalProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, TotalChange change) =>
        Task.FromResult(new ProposalText(
            T["The total of transfer {0} of {1} is to be corrected", change.Proof, change.On],
            T["It is posted with {0}, and would be {1}. Confirm this only if the statement shows the new total.",
                change.Before, change.After],
            change.Reason));

    public override TotalChange? Combine(TotalChange proposed, TotalChange sent) =>
        proposed == sent with { Reason = proposed.Reason } ? proposed : null;

    public override bool LacksReason(TotalChange change) => change.Reason is null;

    public override AuditNote NoteOf(TotalChange change) =>
        AuditNote.OfTotal(change.Proof, change.Before, change.After);

    public override async Task CheckAsync(Call call, TotalChange change)
    {
        var set = CommandOf(call, change, call.User);
        EntityTrial.RequireAccepted(call.Node, Proof.Empty(set.EntityId), set);
        await RequireHeldFitsAsync(call, set);
    }

    public override Task CarryOutAsync(Call call, Agreed<TotalChange> agreed)
    {
        var set = CommandOf(call, agreed.Change, agreed.ProposedBy);
        return call.Get<UndividedTransfers>().ChangeAsync(set.EntityId, async () =>
        {
            if (!await call.Node.Entities.HasDone(set.EntityId, call.Command))
                await RequireHeldFitsAsync(call, set);
            return (await call.Node.Entities.Send(set)).OrThrow();
        });
    }

    // The proof knows only the parts, and not what the cash book holds of the transfer.
    private static async Task RequireHeldFitsAsync(Call call, ProofCommands.SetTotal set)
    {
        if (await call.Get<UndividedTransfers>().FindAsync(set.EntityId, set.On) is { } transfer
            && JointTransfer.TotalFault(set.Total, transfer.Total - transfer.Rest) is { } fault)
            throw new RefusedError(fault);
    }

    private static ProofCommands.SetTotal CommandOf(Call call, TotalChange change, ActorId proposedBy)
    {
        var reason = change.Reason is { } typed ? call.Get<AccountKeys>().SealReason(call.Tenant, typed) : null;
        return new(ProofIds.Of(call.Tenant, $"{change.Rail}", change.Proof), call.Command, call.User, change.After)
        {
            On = change.On,
            Correction = new(change.Before, proposedBy, reason),
        };
    }
}

internal sealed record TotalChange(
    PaymentRail Rail, string Proof, DateOnly On, Money Before, Money After, string? Reason);
