using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Guarantees;

/// <summary>
/// Compares the items that releases before 2.0.0 have accepted, once. Their numbers open only while the entities run,
/// so the upgrade step just leaves a mark for this job.
/// </summary>
internal sealed class EarlierCollateral(GrowrNode node, AccountsStore store, AlikeCollateral alike)
    : Job<TenantId>("earlier-collateral")
{
    // An organization that arrives later is found at the end of its day.
    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Days];

    public override int KeysAtOnceMax => 1;

    public static async Task MarkAsync(GrowrNode node, TenantId tenant)
    {
        var store = node.Get<AccountsStore>();
        if (await store.DoAsync(db => db.Set<CollateralRow>().AnyAsync(row => row.TenantId == tenant.Value)))
            await store.WriteAsync(Uncompared.Adding(tenant, node.Now));
    }

    public override async Task<IEnumerable<TenantId>> FindAsync() => await Uncompared.OwnersAsync(store);

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting) => [tenant];

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        if (await Uncompared.ReadAsync(store, tenant) is null)
            return Next.Done;
        await alike.NotePairsAsync(tenant, node.Now);
        await store.DoAsync(db => Uncompared.ClearAsync(db, tenant));
        return Next.Done;
    }

    private static readonly Mark<DateTimeOffset> Uncompared = Mark.Instant("uncompared collateral");
}
