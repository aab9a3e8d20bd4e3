using System.Data.Common;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Tenancy;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Tenancy;

/// <summary>
/// An organization at one moment. Events and audit entries never change, so it is enough to know where they ended:
/// no transaction stays open while a slow client reads.
/// </summary>
/// <param name="LastEvent">Offset of its newest event.</param>
/// <param name="LastAuditEntry">Number of the newest entry of its audit log.</param>
internal sealed record ExportMoment(long LastEvent, long LastAuditEntry)
{
    /// <summary>Also puts all its people, with their profiles, into a spool: they do change.</summary>
    public static Task<ExportMoment> ReadAsync(
        TenantId tenant, TenantTables tables, AccountsStore store, Profiles profiles, Spool people) =>
        store.DoAsync(db =>
        {
            people.Clear();
            return SnapshotAsync(
                db, tenant.Value, tables, row => people.Add(row.Id, ChecksumZip.Line(profiles.Opened(row))));
        });

    private static async Task<ExportMoment> SnapshotAsync(
        AccountsDb db, string tenant, TenantTables tables, Action<UserRow> take)
    {
        // Two files have no common transaction. As in a backup, an account may be newer than the events, never older.
        var isFile = tables.Events.IsFile;
        await using var snapshot = isFile
            ? null
            : await db.Database.BeginTransactionAsync(System.Data.IsolationLevel.RepeatableRead);
        var moment = new ExportMoment(
            isFile ? tables.Events.Use(LastEventIn) : LastEventIn(db.Database.GetDbConnection()),
            await db.Audit.Where(row => row.TenantId == tenant).MaxAsync(row => (long?)row.Seq) ?? 0);
        await foreach (var row in db.Users.AsNoTracking().Where(row => row.TenantId == tenant).AsAsyncEnumerable())
            take(row);
        return moment;

        long LastEventIn(DbConnection connection) => connection.NewestOffsetOf(new TenantId(tenant));
    }
}
