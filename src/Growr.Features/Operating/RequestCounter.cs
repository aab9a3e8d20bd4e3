using System.Collections.Concurrent;
using System.Data.Common;
using Growr.Features.Core.Metering;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Operating;

/// <summary>
/// Counts requests in memory, and stores the totals that have changed: every few seconds, and when the node stops. A
/// crash loses the requests since then.
/// </summary>
internal sealed class RequestCounter(GrowrNode node, UsageMeter meter, ILogger<RequestCounter> log)
    : Job<WholeNode>("request-counts"), IHostedService
{
    public static readonly TimeSpan StoredEvery = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<(TenantId Tenant, int Month), long> _counted = [];
    private readonly ConcurrentDictionary<(TenantId Tenant, int Month), long> _stored = [];

    public override bool RunsInDoubt => true;

    // What a run has not stored is stored when the services stop.
    protected override TimeSpan EndWithin => TimeSpan.Zero;

    /// <summary>Operators, investors and the people of an organization that has moved count for nobody.</summary>
    public void Count(TenantId tenant)
    {
        if (node.Has(tenant))
            _counted.AddOrUpdate((tenant, meter.ThisMonth), 1, (_, count) => count + 1);
    }

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        await StoreAsync();
        return Next.After(StoredEvery);
    }

    Task IHostedService.StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    async Task IHostedService.StopAsync(CancellationToken cancellationToken)
    {
        try
        {
            await StoreAsync().WaitAsync(LastStoreWithin, cancellationToken);
        }
        catch (Exception fault) when (fault is StorageException or DbException or DbUpdateException or TimeoutException)
        {
            log.LogWarning(fault, "The requests of the last seconds could not be counted");
        }
    }

    private async Task StoreAsync()
    {
        var changed = _counted.Where(total => total.Value != _stored.GetValueOrDefault(total.Key)).ToList();
        await meter.SetRequestsAsync(changed.Select(total => (total.Key.Tenant, total.Key.Month, total.Value)));
        foreach (var (key, count) in changed)
            _stored[key] = count;
    }

    private static readonly TimeSpan LastStoreWithin = TimeSpan.FromSeconds(3);
}
