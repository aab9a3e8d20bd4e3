using Growr.Actors.Payments;
using static Growr.Actors.Payments.CashFloatCommands;

namespace Growr.Features.Payments;

/// <summary>Proposes to hold money for others, so that it counts in no other place as well.</summary>
internal static class Holding
{
    /// <exception cref="RefusedError">DUPLICATE, or as the cash book refuses.</exception>
    public static async Task ProposeAsync(Call call, ProposeEntry entry, bool reusesReference)
    {
        var facts = entry.Facts;
        var proof = ProofIds.Of(call.OwnTenant, $"{facts.Account}", facts.Reference);
        var transfers = call.Get<UndividedTransfers>();
        await call.Get<HandEntries>().EnterAsync(call, new HandEntry.Held(entry.EntityId, facts.Reference),
            () => transfers.ChangeAsync(proof, async () =>
            {
                if (!await call.Node.Entities.HasDone(entry.EntityId, call.Command)
                    && await transfers.FindAsync(proof, facts.On) is { IsIncoming: true, IsReported: false } transfer
                    && Reference.IsSame(transfer.Proof, facts.Reference)
                    && (transfer.Rest.IsPositive || !reusesReference))
                    await HoldRestAsync(call, entry, transfer);
                else
                    await call.ProposeSlipAsync(entry, reusesReference);
                return true;
            }));
    }

    private static Task HoldRestAsync(Call call, ProposeEntry entry, JointTransfer transfer) =>
        (transfer.AccountFault(entry.Facts.BankAccount) ?? transfer.RestFault(entry.Facts.Amount)) is { } fault
            ? throw new RefusedError(fault)
            : call.EnterSlipAsync(entry.Facts.Reference,
                entry with { SharesReference = true, Facts = entry.Facts with { IsOfTransfer = true } });
}
