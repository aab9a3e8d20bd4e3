using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core.Metering;

/// <summary>Writes and reads what organizations use. A write that is repeated, by any process, adds nothing.</summary>
internal sealed class UsageMeter(AccountsStore store, TimeProvider clock)
{
    private readonly string _id = Ids.NewRandom();

    public int ThisMonth => UsageRow.MonthOf(clock.GetUtcNow());

    /// <summary>Adds to this month, once for each kind and ID of a message.</summary>
    public Task CountAsync(TenantId tenant, UsageKind kind, string message, long amount)
    {
        var id = Convert.ToHexStringLower(ShortHashes.Sha256($"{tenant}\0{kind}\0{message}"), 0, 16);
        return store.WriteAsync(
            new Sql("""
                INSERT INTO counted_messages ("Id", "At", "IsAdded") VALUES (@p1, @p2, false) ON CONFLICT DO NOTHING
                """, id, clock.GetUtcNow().ToUnixTimeMilliseconds()),
            new Sql($"""
                {Insert} SELECT @p1, @p2, @p3, @p4, @p5 FROM counted_messages WHERE "Id" = @p6 AND NOT "IsAdded"
                {OrUpdate} usage_counts."Amount" + excluded."Amount"
                """, ThisMonth, tenant.Value, $"{kind}", _id, amount, id),
            new Sql("""UPDATE counted_messages SET "IsAdded" = true WHERE "Id" = @p1""", id));
    }

    /// <summary>Stores how many requests this process has had so far.</summary>
    public Task SetRequestsAsync(IEnumerable<(TenantId Tenant, int Month, long Count)> totals) => store.WriteAsync(
        [.. totals.Select(total => Raising(total.Month, total.Tenant, UsageKind.Requests, _id, total.Count))]);

    /// <summary>This month keeps the greatest of each size.</summary>
    public Task RaiseAsync(TenantId tenant, params (UsageKind Kind, long Amount)[] sizes) =>
        store.WriteAsync([.. sizes.Select(size => Raising(ThisMonth, tenant, size.Kind, "", size.Amount))]);

    /// <summary>The figures of one organization or of all that have any.</summary>
    public async Task<ILookup<TenantId, (UsageKind Kind, long Amount)>> ReadAsync(int month, TenantId? only)
    {
        var rows = await store.DoAsync(db =>
        {
            var found = db.Set<UsageRow>().AsNoTracking().Where(row => row.Month == month);
            return (only?.Value is { } id ? found.Where(row => row.OrganizationId == id) : found).ToListAsync();
        });
        return rows.ToLookup(row => new TenantId(row.OrganizationId), row => (row.Kind, row.Amount));
    }

    /// <summary>How much of a monthly quota of texts is used.</summary>
    public async Task<Fullness> TextsAsync(TenantId tenant, int quota) =>
        new((await ReadAsync(ThisMonth, tenant))[tenant]
            .Where(part => part.Kind == UsageKind.Texts).Sum(part => part.Amount), quota);

    private static Sql Raising(int month, TenantId tenant, UsageKind kind, string meter, long amount) => new($"""
        {Insert} VALUES (@p1, @p2, @p3, @p4, @p5)
        {OrUpdate} excluded."Amount" WHERE usage_counts."Amount" < excluded."Amount"
        """, month, tenant.Value, $"{kind}", meter, amount);

    private const string Insert = """INSERT INTO usage_counts ("Month", "OrganizationId", "Kind", "Meter", "Amount")""";
    private const string OrUpdate =
        """ON CONFLICT ("Month", "OrganizationId", "Kind", "Meter") DO UPDATE SET "Amount" =""";
}
