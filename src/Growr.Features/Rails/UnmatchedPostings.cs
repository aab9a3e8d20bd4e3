using Growr.Actors.Accounting;
using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>Money from a provider or wallet that waits for an admin, and is to be posted. No book has it.</summary>
internal sealed class UnmatchedPostings(GrowrNode node, AccountsStore store, RailReports reports) : ILedgerSource
{
    public async Task AddToAsync(OtherPostings postings, TenantId tenant)
    {
        var rows = await store.DoAsync(db => db.RailItems.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.IsListed && row.Kind == EntityKinds.Arrivals)
            .ToListAsync());
        var watched = await store.DoAsync(db => db.SightingsOf(tenant).Where(row => row.IsListed).ToListAsync());
        foreach (var id in rows.Select(row => row.Entity()).Concat(watched.Select(row => row.Entity())))
            if (await node.Entities.Query<ArrivalView>(new GetArrival(id)) is { Facts: var facts } arrival
                && OfficePostings.IsWaiting(arrival) && !await reports.IsEnteredByHandAsync(tenant, facts.Proof))
                postings.Waiting[id] = (arrival, await reports.DayAsync(
                    tenant, arrival.Doubt == ArrivalDoubt.CapitalReverted ? arrival.Since : facts.At));
    }
}
