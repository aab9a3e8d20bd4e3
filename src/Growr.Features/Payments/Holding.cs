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
                if (await call.Node.Entities.HasDone(entry.EntityId, call.Command))
                    return await SendAsync(call, entry);
                return await transfers.FindAsync(proof, facts.On) is { IsIncoming: true, IsReported: false } transfer
                    && Reference.IsSame(transfer.Proof, facts.Reference)
                    && (transfer.Rest.IsPositive || !reusesReference)
                        ? await HoldRestAsync(call, entry, transfer)
                    : reusesReference ? await ReuseAsync(call, entry)
                    : await SendAsync(call, entry);
            }));
    }

    private static Task<bool> HoldRestAsync(Call call, ProposeEntry entry, JointTransfer transfer) =>
        transfer.RestFault(entry.Facts.Amount) is { } fault
            ? throw new RefusedError(fault)
            : SendAsync(call, entry with { SharesReference = true, Facts = entry.Facts with { IsOfTransfer = true } });

    private static Task<bool> ReuseAsync(Call call, ProposeEntry entry)
    {
        var facts = entry.Facts;
        var use = new ReferenceUse(facts.Reference, facts.Amount, facts.On, facts.Account == PaymentRail.Bank);
        return call.Get<ReusedReferences>().EnterAsync(
            call, new($"{entry.EntityId}", use) { Rail = ProofIds.CashDeposit },
            () => SendAsync(call, entry with { SharesReference = true }));
    }

    private static async Task<bool> SendAsync(Call call, ProposeEntry entry)
    {
        await call.EnterSlipAsync(entry.Facts.Reference, entry);
        return true;
    }
}
