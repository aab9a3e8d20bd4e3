using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>
/// Changes the total of a transfer that was mistyped. Its rest changes with it, also in the ledger. A second admin must
/// send the same total, or use `confirmProposal`. False while that is still to come. For a rest that is not for loans,
/// propose a HELD entry with the transfer's reference and day instead.
/// </summary>
/// <param name="Rail">How the money was sent.</param>
/// <param name="Proof">Reference of the transfer.</param>
/// <param name="TransferTotal">The new total, at least the sum of the parts and of what is held.</param>
/// <param name="ValueDate">The day of the transfer, if several have this reference; by default the latest.</param>
/// <param name="Reason">The reason, which the first admin must give. It is kept for good, so name no borrower.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record CorrectTransferTotal(
    PaymentRail Rail, string Proof, Money TransferTotal, DateOnly? ValueDate = null, string? Reason = null)
    : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var id = ProofIds.Of(call.OwnTenant, $"{Rail}", Proof);
        var transfer = await call.Node.ProofHolders.TransferAsync(id, ValueDate)
            ?? throw new RefusedError(Actors.Payments.Proof.NoTransfer);
        var change = new TotalChange(
            Rail, transfer.Proof, transfer.On, transfer.Total, TransferTotal, Input.OptionalWords(Reason));
        var subject = $"{id.Key}:{transfer.On.DayNumber}";
        return await call.Get<Proposals>().SubmitAsync(call, TransferTotalProposal.Kind, subject, change)
            == ProposalOutcome.Done;
    }
}
