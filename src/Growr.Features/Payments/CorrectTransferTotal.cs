using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Changes the total of a transfer that was mistyped. Its rest changes with it, also in the ledger. For a
/// rest that is not for loans, propose a HELD entry with the transfer's reference and day instead.
/// </summary>
/// <param name="Rail">How the money was sent.</param>
/// <param name="Proof">Reference of the transfer.</param>
/// <param name="TransferTotal">The new total, at least the sum of the parts and of what is held.</param>
/// <param name="ValueDate">The day of the transfer, if several have this reference; by default the latest.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record CorrectTransferTotal(
    PaymentRail Rail, string Proof, Money TransferTotal, DateOnly? ValueDate = null) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call)
    {
        var set = new ProofCommands.SetTotal(
            ProofIds.Of(call.OwnTenant, $"{Rail}", Proof), call.Command, call.User, TransferTotal)
        { On = ValueDate };
        return call.Get<UndividedTransfers>().ChangeAsync(set.EntityId, async () =>
        {
            if (await call.Get<UndividedTransfers>().FindAsync(set.EntityId, ValueDate) is { Held: not null } transfer
                && JointTransfer.TotalFault(TransferTotal, transfer.Total - transfer.Rest) is { } fault
                && !await call.Node.Entities.HasDone(set.EntityId, call.Command))
                throw new RefusedError(fault);
            (await call.Node.Entities.Send(set)).OrThrow();
            return true;
        });
    }
}
