using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounting;

/// <summary>
/// Puts the hash of each closed month into the journal, and so into a public book. Witnesses then notice a restore that
/// has lost the closing. The job makes up for months of release 1.2.0, and for a crash right after a closing.
/// </summary>
internal sealed class MonthHashes(GrowrNode node, AccountsStore store) : Job<TenantId>("month-hashes")
{
    public override TimeSpan FindEvery => TimeSpan.FromDays(1);

    public override int KeysAtOnceMax => 1;

    public override async Task<IEnumerable<TenantId>> FindAsync() =>
        await store.DoAsync(db => db.Set<MonthRow>().Where(row => row.Number == 0 && row.ClosedBy != null)
            .Select(row => new TenantId(row.TenantId)).ToListAsync());

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        await RecordAsync(key);
        return Next.Done;
    }

    public async Task RecordAsync(TenantId tenant)
    {
        var last = (await node.Dates.FindAsync(tenant))?.RecordedMonth?.DayNumber ?? 0;
        var months = await store.DoAsync(db => Months.Of(db, tenant)
            .Where(row => row.ClosedBy != null && row.Month > last)
            .Select(row => new { row.Id, row.Month, row.Report }).ToListAsync());
        var calendar = BusinessDay.IdOf(tenant);
        foreach (var month in months)
        {
            var reply = await node.Entities.Send(new BusinessDayCommands.RecordMonth(calendar, new($"month:{month.Id}"),
                ActorId.System, DateOnly.FromDayNumber(month.Month), HashOf(month.Id, month.Report)));
            if (reply.OrThrow() is Replies.Done done)
                await node.BooksOf(tenant).ShowAsync(calendar, done.Version);
        }
    }

    // Strangers do not know the ID, so they cannot try out figures.
    private static string HashOf(string id, string report) => Convert.ToHexStringLower(
        SHA256.HashData(CanonicalJson.Bytes(new() { ["id"] = id, ["report"] = JsonNode.Parse(report) })));
}
