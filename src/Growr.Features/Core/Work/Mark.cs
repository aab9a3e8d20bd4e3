using System.Data.Common;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core.Work;

/// <summary>
/// A named value of an organization, such as how far some work has come. All marks share the table <c>followers</c>,
/// so a restore can write them into the tables of an older release.
/// </summary>
internal sealed class Mark<T>(string name, Func<long, T> read, Func<T, long> write) where T : struct
{
    private const string Find = """SELECT "Offset" FROM followers WHERE "TenantId" = @p1 AND "Name" = @p2""";

    public string Name => name;

    /// <returns>Null if it is not set.</returns>
    public async Task<T?> ReadAsync(AccountsDb db, TenantId tenant) =>
        await RowAsync(db, tenant) is { Offset: not 0 } row ? read(row.Offset) : null;

    /// <summary>Each follower of the journal asks this after every event, so it is a plain statement.</summary>
    public async Task<T?> ReadAsync(AccountsStore store, TenantId tenant) =>
        await store.ReadAsync(new(Find, tenant.Value, name), row => row.GetInt64(0)) is [not 0 and var number]
            ? read(number)
            : null;

    /// <summary>The marks whose names begin with this one's, by the rest of their names.</summary>
    public async Task<Dictionary<string, T>> ReadBelowAsync(AccountsDb db, TenantId tenant) =>
        (await db.Set<MarkRow>().Where(row => row.TenantId == tenant.Value).ToListAsync())
        .Where(row => row.Name.StartsWith(name, StringComparison.Ordinal))
        .ToDictionary(row => row.Name[name.Length..], row => read(row.Offset));

    /// <summary>The organizations that have it.</summary>
    public Task<List<TenantId>> OwnersAsync(AccountsStore store) => store.ReadAsync(
        new("""SELECT "TenantId" FROM followers WHERE "Name" = @p1""", name), row => new TenantId(row.GetString(0)));

    /// <summary>The statement that sets it, unless it is set.</summary>
    public Sql Adding(TenantId tenant, T value) => new(
        """INSERT INTO followers ("TenantId", "Name", "Offset") VALUES (@p1, @p2, @p3) ON CONFLICT DO NOTHING""",
        tenant.Value, name, write(value));

    public Mark<T> Below(string rest) => new(name + rest, read, write);

    /// <returns>False if it no longer has the value that the caller has read.</returns>
    public async Task<bool> MoveAsync(AccountsDb db, TenantId tenant, T? from, T to)
    {
        if (!Nullable.Equals(await ReadAsync(db, tenant), from))
            return false;
        var row = await RowAsync(db, tenant) ?? db.Add(new MarkRow { TenantId = tenant.Value, Name = name }).Entity;
        row.Offset = write(to);
        return true;
    }

    /// <returns>Whether it was set.</returns>
    public async Task<bool> ClearAsync(AccountsDb db, TenantId tenant) =>
        await RowAsync(db, tenant) is { } row && db.Remove(row) is not null;

    /// <summary>Removes the marks whose names begin with this one's from restored tables.</summary>
    public void ClearBelow(DbConnection tables, HoldScope scope) =>
        tables.Run($"""DELETE FROM followers WHERE "Name" LIKE @p1 AND {scope.Rows}""", name + "%");

    /// <summary>An organization that goes back keeps its present marks whose names begin with this one's.</summary>
    public void CarryOver(MovingData data)
    {
        ClearBelow(data.Tables, HoldScope.Restored);
        data.Tables.Run("""INSERT INTO followers SELECT * FROM present.followers WHERE "Name" LIKE @p1""", name + "%");
    }

    private ValueTask<MarkRow?> RowAsync(AccountsDb db, TenantId tenant) => db.FindAsync<MarkRow>(tenant.Value, name);
}

internal static class Mark
{
    public const string Table = "followers";

    /// <summary>An offset of the journal, or the height of a block.</summary>
    public static Mark<long> Position(string name) => new(name, number => number, number => number);

    public static Mark<DateOnly> Day(string name) =>
        new(name, number => DateOnly.FromDayNumber((int)number), day => day.DayNumber);

    public static Mark<DateTimeOffset> Instant(string name) =>
        new(name, DateTimeOffset.FromUnixTimeMilliseconds, at => at.ToUnixTimeMilliseconds());

    /// <summary>
    /// Declares the cursor of a <see cref="JournalFollower"/>. The tables of a backup can be a moment ahead of its
    /// events, so a restore rewinds the cursor to the end of the journal.
    /// </summary>
    /// <param name="node">The feature's builder.</param>
    /// <param name="cursor">The follower's mark.</param>
    /// <param name="skipsRestored">True if the lost node is taken to have handled all events of the backup.</param>
    public static NodeBuilder Cursor(this NodeBuilder node, Mark<long> cursor, bool skipsRestored = false) =>
        node.AfterRestore(Table, (tables, events) => tables.Run(
            """UPDATE followers SET "Offset" = @p1 WHERE "Name" = @p2 AND "Offset" > @p3""",
            events, cursor.Name, skipsRestored ? -1 : events))
        .OffsetColumn(Table, "Offset", $"\"Name\" = '{cursor.Name}'");

    /// <summary>
    /// Sets a mark to each organization's last entry in the audit log, or to its move. Whatever is lost came later.
    /// </summary>
    public static void SetToBackupTime(
        this Mark<DateTimeOffset> mark, DbConnection tables, bool keepsEarlier, HoldScope? scope = null)
    {
        scope ??= HoldScope.Restored;
        var since = scope.MovedAt is { } at ? $"{at.ToUnixTimeMilliseconds()}" : """max("At")""";
        var isOpen = tables.Has(DeletionFence.Names)
            ? $"\"TenantId\" NOT IN (SELECT name FROM {DeletionFence.Names})"
            : "true";
        var otherwise = keepsEarlier ? "NOTHING" : """UPDATE SET "Offset" = excluded."Offset" """;
        tables.Run($"""
            INSERT INTO followers ("TenantId", "Name", "Offset")
            SELECT "TenantId", @p1, {since} FROM audit WHERE {isOpen} AND {scope.Rows} GROUP BY "TenantId"
            ON CONFLICT ("TenantId", "Name") DO {otherwise}
            """, mark.Name);
    }
}

/// <summary>Only <see cref="Mark{T}"/> reads and writes it.</summary>
internal sealed class MarkRow
{
    public required string TenantId { get; init; }
    public required string Name { get; init; }
    public long Offset { get; set; }
}
