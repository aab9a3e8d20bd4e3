using Growr.Actors.Accounting;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounting;

/// <summary>The postings of mobile money that waits for an admin. No book has it.</summary>
internal sealed class UnmatchedPostings(GrowrNode node, AccountsStore store, RailReports reports)
{
    /// <param name="tenant">Whose.</param>
    /// <param name="booked">The postings of the books.</param>
    public async Task<List<Posting>> ReadAsync(TenantId tenant, IEnumerable<Posting> booked)
    {
        var postings = new List<Posting>();
        var rows = await store.DoAsync(db => db.RailItems.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.IsListed && row.Kind == EntityKinds.Arrivals)
            .ToListAsync());
        if (rows is [])
            return postings;
        // Until a repayment was taken back, the money was in its loan.
        var repaid = booked.ToLookup(
            posting => Arrival.Behind(new(tenant, EntityKinds.Payments, posting.Document)), posting => posting.On);
        foreach (var id in rows.Select(row => row.Entity()))
            if (await node.Entities.Query<ArrivalView>(new GetArrival(id)) is { Facts: var facts } arrival
                && OfficePostings.IsWaiting(arrival) && !await reports.IsEnteredByHandAsync(tenant, facts.Proof))
                postings.Add(
                    OfficePostings.Of(arrival, repaid[id].Append(await reports.DayAsync(tenant, facts.At)).Max()));
        return postings;
    }
}
