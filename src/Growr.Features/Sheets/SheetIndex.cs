using Growr.Actors.Payments;
using Growr.Features.Core.Store;
using Growr.Features.Payments;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>
/// Finds the sheets of an organization. The entities hold the truth: the row of a sheet that is not settled only names
/// it, and <see cref="SheetJob"/> settles the row once nothing is left to do.
/// </summary>
internal sealed class SheetIndex(GrowrNode node, AccountsStore store) : ITypedCash
{
    public Task<SheetView?> FindAsync(TenantId tenant, string id) =>
        node.Entities.Query<SheetView>(new SheetQueries.GetSheet(Sheet.IdOf(tenant, id)));

    /// <summary>All that are open, wait, are being booked or need an admin, and some that were so just now.</summary>
    public async Task<List<SheetView>> UnsettledAsync(TenantId tenant)
    {
        var rows = await RowsAsync(tenant, isSettled: false);
        return [.. (await Task.WhenAll(rows.Select(row => FindAsync(tenant, row.Id)))).OfType<SheetView>()];
    }

    public Task<List<SheetRow>> RowsAsync(TenantId tenant, bool isSettled) => store.DoAsync(db => db.Sheets
        .AsNoTracking().Where(row => row.TenantId == tenant.Value && row.IsSettled == isSettled).ToListAsync());

    /// <summary>The sheets of a day and of all later ones.</summary>
    public Task<List<SheetRow>> RowsFromAsync(TenantId tenant, DateOnly day) => store.DoAsync(db => db.Sheets
        .AsNoTracking().Where(row => row.TenantId == tenant.Value && row.Day >= day.DayNumber).ToListAsync());

    /// <summary>The later sheets of the same group, in order.</summary>
    public Task<List<SheetRow>> RowsAfterAsync(TenantId tenant, SheetView sheet) => store.DoAsync(db => db.Sheets
        .AsNoTracking().Where(row => row.TenantId == tenant.Value && row.GroupId == sheet.GroupId)
        .Where(row => row.Day > sheet.On.DayNumber).OrderBy(row => row.Day).ToListAsync());

    /// <summary>When each agent got a first sheet.</summary>
    public Task<Dictionary<ActorId, DateTimeOffset>> FirstAsync(TenantId tenant) => store.DoAsync(db => db.Sheets
        .Where(row => row.TenantId == tenant.Value).GroupBy(row => row.AgentId)
        .Select(rows => new { rows.Key, At = rows.Min(row => row.OpenedAt) })
        .ToDictionaryAsync(one => new ActorId(one.Key), one => one.At));

    public Task<ILookup<ActorId, DateOnly>> DaysAsync(TenantId tenant, ActorId agent) => store.DoAsync(async db =>
        (await db.Sheets.Where(row => row.TenantId == tenant.Value && row.AgentId == agent.Value)
            .Where(row => row.SentBy != "" && row.SentBy != row.AgentId)
            .Select(row => new { row.SentBy, row.Day }).Distinct().ToListAsync())
        .ToLookup(typed => new ActorId(typed.SentBy), typed => DateOnly.FromDayNumber(typed.Day)));

    /// <summary>Runs after each command. If a crash comes between, its sender has no answer and sends it again.
    /// </summary>
    public Task NoteAsync(TenantId tenant, SheetView sheet) => store.WriteAsync(new Sql("""
        INSERT INTO sheets ("Id", "TenantId", "GroupId", "AgentId", "Day", "OpenedAt", "ChangedAt", "Status",
            "IsSettled", "Told", "Version", "SentBy")
        VALUES (@p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, false, '', 1, @p9)
        ON CONFLICT ("Id") DO UPDATE SET "IsSettled" = false, "ChangedAt" = @p7, "Version" = sheets."Version" + 1,
            "AgentId" = @p4, "SentBy" = CASE @p9 WHEN '' THEN sheets."SentBy" ELSE @p9 END
        """, sheet.Id, tenant.Value, sheet.GroupId, sheet.AgentId.Value, sheet.On.DayNumber,
        sheet.OpenedAt.ToUnixTimeMilliseconds(), node.Now.ToUnixTimeMilliseconds(), $"{sheet.Status}",
        sheet.SentBy?.Value ?? ""));
}

internal sealed class SheetRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string GroupId { get; init; }
    public required string AgentId { get; init; }

    /// <summary>Empty until it is submitted, and for sheets that release 1.3.0 has settled.</summary>
    public required string SentBy { get; init; }

    /// <summary>The number of the meeting's day.</summary>
    public required int Day { get; init; }

    public required DateTimeOffset OpenedAt { get; init; }
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>It is true only of a sheet that is settled.</summary>
    public required SheetStatus Status { get; init; }

    public required bool IsSettled { get; init; }

    /// <summary>The IDs of the <see cref="SheetNews"/> that were handled, with spaces between them.</summary>
    public required string Told { get; init; }

    public required long Version { get; init; }
}
