using System.Collections.Concurrent;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Metering;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Operating;

/// <summary>Measures each organization's active loans, members and stored bytes, once on each day of UTC.</summary>
internal sealed class SizeJob(GrowrNode node, AccountsStore store, UsageMeter meter, TimeProvider clock)
    : Job<TenantId>("sizes")
{
    private readonly ConcurrentDictionary<TenantId, DateTime> _measuredOn = [];
    private readonly long _started = clock.GetTimestamp();

    public override int KeysAtOnceMax => 1;

    public override TimeSpan AfterFault => FindEvery;

    public override Task<IEnumerable<TenantId>> FindAsync() =>
        Found(IsTooEarly ? [] : node.OrganizationsHere.Select(organization => organization.Id).Where(IsDue));

    // A node that has just started has more urgent work. But a large one is asked only when it has opened all books,
    // and would have to wake them again.
    private bool IsTooEarly =>
        clock.GetElapsedTime(_started) < FindEvery && node.Organizations.Count <= node.Settings.OpenedAtStartMax;

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        if (!IsDue(tenant))
            return Next.Done;
        var today = Today;
        var loans = new LoanFilter { IsRunning = true }.SumsIn(await node.ListsAsync(tenant)).Sum(sum => sum.Count);
        var members = await store.DoAsync(db => db.Users.CountAsync(
            row => row.TenantId == tenant.Value && row.Type == UserType.Borrower
                && row.Status != UserStatus.Erased && row.Status != UserStatus.Left, stop));
        var bytes = await node.Tenancy.Quotas.StoredBytesAsync(tenant);
        await meter.RaiseAsync(
            tenant, (UsageKind.ActiveLoans, loans), (UsageKind.Members, members), (UsageKind.StoredBytes, bytes));
        _measuredOn[tenant] = today;
        return Next.Done;
    }

    private DateTime Today => clock.GetUtcNow().UtcDateTime.Date;

    private bool IsDue(TenantId tenant) => _measuredOn.GetValueOrDefault(tenant) != Today;
}
