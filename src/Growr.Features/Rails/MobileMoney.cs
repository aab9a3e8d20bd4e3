using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>Asks the providers of mobile money about what is open, in one line for each organization.</summary>
internal sealed class MobileMoney(GrowrNode node, AccountsStore store, RailRounds rounds, RailMetrics metrics)
    : Worker(node, "Mobile money of")
{
    /// <summary>The line that measures. No organization has such an ID.</summary>
    private const string Measuring = "all organizations";

    private readonly GrowrNode _node = node;
    private volatile TenantId[] _tenants = [];

    public override IReadOnlyCollection<string> Kinds { get; } =
        [EntityKinds.Arrivals, EntityKinds.Expected, EntityKinds.Payouts, EntityKinds.Payments];

    public void Wake(TenantId tenant) => Wake(tenant.Value, tenant);

    /// <summary>Has the provider asked about an arrival, a prompt or a payout now.</summary>
    public async Task HurryAsync(EntityId id)
    {
        await rounds.HurryAsync(id);
        Wake(id.Tenant);
    }

    /// <summary>What the office's list of one kind shows, as of the last look at each.</summary>
    public Task<List<RailItemRow>> ListedAsync(TenantId tenant, string kind) => store.DoAsync(db =>
        db.RailItems.AsNoTracking().Where(row => row.TenantId == tenant.Value && row.IsListed && row.Kind == kind)
            .ToListAsync());

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (line != Measuring)
            return await rounds.RunAsync(line, stop);
        await metrics.MeasureAsync(_tenants);
        return null;
    }

    public override async Task<WorkerActor.Wake[]> FindAsync()
    {
        var ids = await store.DoAsync(db => db.Rails.Select(row => row.TenantId).Distinct().ToListAsync());
        _tenants = [.. ids.Select(id => new TenantId(id)).Where(_node.Serves)];
        return [.. _tenants.Select(tenant => new WorkerActor.Wake(tenant.Value, tenant)), new(Measuring)];
    }
}
