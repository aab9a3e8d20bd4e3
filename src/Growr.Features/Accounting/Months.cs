using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounting;

/// <summary>
/// Reads the months of an organization. One that waits for the second admin already counts as closed, so that both
/// admins see the same figures; if it is rejected, it is open again.
/// </summary>
internal sealed class Months(AccountsStore store)
{
    /// <summary>Oldest first.</summary>
    public static IQueryable<MonthRow> Of(AccountsDb db, TenantId tenant) =>
        db.Set<MonthRow>().Where(row => row.TenantId == tenant.Value).OrderBy(row => row.Number);

    public static Task<List<MonthClosing>> AllAsync(AccountsDb db, TenantId tenant) => Of(db, tenant)
        .Select(row => MonthClosing.Of(row.Id, row.Month, row.ProposedBy, row.ProposedAt, row.ClosedBy, row.ClosedAt))
        .ToListAsync();

    public Task<List<MonthClosing>> AllAsync(TenantId tenant) => store.DoAsync(db => AllAsync(db, tenant));

    public async Task<ImmutableArray<ClosedPeriod>> PeriodsAsync(TenantId tenant) =>
    [
        .. from row in await store.DoAsync(db => Of(db, tenant)
               .Select(one => new { one.Month, one.Offset, one.FundingBlocks, one.Provisions, one.Rules })
               .ToListAsync())
           select new ClosedPeriod(BookingCalendar.EndOfMonth(DateOnly.FromDayNumber(row.Month)), row.Offset,
               row.FundingBlocks, Read<ProvisionTable>(row.Provisions))
           {
               HasEarlierRules = row.Rules is null,
               RetainsEarnings = row.Rules is not (null or MonthRow.RulesWithoutEarnings),
               HasEarlierJournal = row.Rules is null or MonthRow.RulesWithoutEarnings or MonthRow.RulesWithMistakes,
           },
    ];

    /// <summary>The optional columns of an export that ends on a day: those of its closing, or else today's.</summary>
    public async Task<OptionalColumns> ColumnsAsync(Organization lender, DateOnly until)
    {
        var month = new DateOnly(until.Year, until.Month, 1).DayNumber;
        var closed = await store.DoAsync(db =>
            Of(db, lender.Id).Where(row => row.Month >= month).Select(row => row.Columns).FirstOrDefaultAsync());
        return closed ?? ColumnsOf(lender);
    }

    public static OptionalColumns ColumnsOf(Organization lender) =>
        (lender.BranchList().HasSeveral ? OptionalColumns.Branch : OptionalColumns.None)
        | (lender.BankList().HasSeveral ? OptionalColumns.BankAccount : OptionalColumns.None)
        | (lender.PurposeList().Items.IsEmpty ? OptionalColumns.None : OptionalColumns.Purpose);

    public async Task<ProvisionTable> TableAsync(TenantId tenant) =>
        await store.DoAsync(db => db.Set<ProvisionRow>().FindAsync(tenant.Value).AsTask()) is { } row
            ? Read<ProvisionTable>(row.Provisions)
            : ProvisionTable.Kenya;

    /// <returns>Null for a month that was not closed by itself.</returns>
    public Task<string?> ReportAsync(TenantId tenant, DateOnly month)
    {
        var first = month.DayNumber;
        return store.DoAsync(db =>
            Of(db, tenant).Where(row => row.Month == first).Select(row => row.Report).FirstOrDefaultAsync());
    }

    /// <summary>The reports of the last months that two admins have closed, oldest first.</summary>
    public async Task<IEnumerable<string>> LastReportsAsync(TenantId tenant, int count) =>
        Enumerable.Reverse(await store.DoAsync(db => Of(db, tenant).Where(row => row.ClosedBy != null)
            .OrderByDescending(row => row.Number).Take(count).Select(row => row.Report).ToListAsync()));

    /// <summary>The stored postings of the first months.</summary>
    public async Task<List<PlacedPosting>> PostingsAsync(TenantId tenant, int count) =>
    [
        .. from json in await store.DoAsync(db => Of(db, tenant).Take(count).Select(row => row.Postings).ToListAsync())
           from stored in Read<List<StoredPosting>>(json)
           select new PlacedPosting(PostingBytes.Read(stored.Bytes), stored.Place),
    ];

    public static string WritePostings(IEnumerable<PlacedPosting> postings) =>
        Write(postings.Select(one => new StoredPosting(one.Place, PostingBytes.Of(one.Posting))));

    public static string Write<T>(T value) => JsonSerializer.Serialize(value, Json);

    public static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, Json)!;

    private sealed record StoredPosting(string Place, byte[] Bytes);

    private static readonly JsonSerializerOptions Json = WireTypes.JsonOptions();
}
