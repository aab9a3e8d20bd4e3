using Growr.Actors.Lending;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Loans;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Guarantees;

/// <summary>
/// Withdraws the guarantees that a restore has brought back, although their guarantors were erased since. Her key is
/// gone by then, so they are found among the loans that are not paid out.
/// </summary>
internal sealed class ErasedGuarantors(GrowrNode node, AccountsStore store, Guarantors guarantors)
    : Job<TenantId>("erased-guarantors")
{
    public override int KeysAtOnceMax => 1;

    public Task MarkAsync(TenantId tenant) => store.WriteAsync(Unchecked.Adding(tenant, node.Now));

    /// <summary>The restores of releases before 2.0.0 have left no mark.</summary>
    public static async Task MarkEarlierAsync(GrowrNode node, TenantId tenant)
    {
        var store = node.Get<AccountsStore>();
        if (await store.DoAsync(db => db.Set<GuaranteeLoanRow>().AnyAsync(row => row.TenantId == tenant.Value)))
            await store.WriteAsync(Unchecked.Adding(tenant, node.Now));
    }

    public override async Task<IEnumerable<TenantId>> FindAsync() => await Unchecked.OwnersAsync(store);

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        var lists = await node.ListsAsync(tenant);
        LoanStatus[] unpaid = [LoanStatus.Draft, LoanStatus.Approved];
        foreach (var loan in unpaid.SelectMany(status => lists.Loans(new() { Status = status })).ToList())
            await WithdrawAsync(tenant, loan.Key);
        await store.DoAsync(db => Unchecked.ClearAsync(db, tenant));
        return Next.Done;
    }

    private async Task WithdrawAsync(TenantId tenant, LoanKey loan)
    {
        foreach (var guarantee in (await guarantors.OfAsync(tenant, loan))!.Guarantees)
            if (guarantee is { CanBeWithdrawn: true, Guarantor: not null }
                && await guarantors.FindAsync(tenant, guarantee) is null)
                (await node.Lending.Send(new GuaranteeCommands.WithdrawGuarantee(
                    LendingGateway.IdOf(tenant, loan), new(Ids.NewRandom()), ActorId.System, guarantee.Number)))
                    .OrThrow();
    }

    private static readonly Mark<DateTimeOffset> Unchecked = Mark.Instant("erased guarantors");
}
