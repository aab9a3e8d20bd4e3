using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Hypercore.Crypto;

namespace Growr.Node.Tenancy;

/// <summary>Deletes the rows of an organization in short transactions, between which the others write.</summary>
internal sealed class RowPurge(TenantTables tables)
{
    /// <summary>Can be cut short anywhere and run again, also by several members at once.</summary>
    public async Task RunAsync(TenantId tenant, IEnumerable<CoreKey> books, CancellationToken stop)
    {
        foreach (var database in tables.All.OrderBy(database => database != tables.Accounts))
            await WaitEachAsync(DeletingIn(database, tenant), stop);
        foreach (var book in books)
            await WaitEachAsync(Deleting(tables.Events, "book_commit", "core = @p1", book.Span.ToArray()), stop);
        foreach (var file in tables.All.Where(database => database.IsFile))
            await CleanAsync(file, stop);
    }

    /// <summary>Deletes them from one database. Books stay.</summary>
    /// <returns>The pause that the caller makes after each transaction. The rows go while this is enumerated.</returns>
    public IEnumerable<TimeSpan> DeletingIn(Database database, TenantId tenant) =>
        database.Use(connection => OwnedIn(database, connection).ToList())
            .SelectMany(owned => Deleting(database, owned.Table, owned.Condition, tenant.Value));

    /// <summary>The same in the caller's transaction.</summary>
    public void RunAtOnce(Database database, DbConnection connection, TenantId tenant, string? exceptFrom = null)
    {
        foreach (var (table, condition) in OwnedIn(database, connection).Where(owned => owned.Table != exceptFrom))
            if (connection.Has(table))
                connection.Run($"DELETE FROM {table} WHERE {condition}", tenant.Value);
    }

    private IEnumerable<(string Table, string Condition)> OwnedIn(Database database, DbConnection connection)
    {
        // Rows that are found through others go before them.
        foreach (var table in tables.OfFeatures.OrderBy(table => table.Owner.Where is null))
            if (database == tables.Accounts && table.Owner.Condition is { } condition)
                yield return (table.Name, condition);
        if (database == tables.Events)
        {
            foreach (var table in (string[])["journal", "open_steps"])
                yield return (table, $"{tables.OwnerOf()} = @p1");
            foreach (var table in (string[])["growr_document", "growr_sealing"])
                yield return (table, "tenant = @p1");
        }
        foreach (var table in CheckpointTables.TablesIn(connection))
            yield return (table, "tenant = @p1");
    }

    private static async Task WaitEachAsync(IEnumerable<TimeSpan> pauses, CancellationToken stop)
    {
        foreach (var pause in pauses)
            await Task.Delay(pause, stop);
    }

    private static IEnumerable<TimeSpan> Deleting(Database database, string table, string condition, object owner)
    {
        if (!database.Has(table))
            yield break;
        var rows = $"FROM {table} WHERE {condition}";
        // Not every table of SQLite has a rowid.
        var key = database.IsFile && database.Use(connection => connection.Rows(
            "SELECT name FROM pragma_index_info(@p1)", row => $"\"{row.GetString(0)}\"", table)) is [_, ..] columns
            ? string.Join(", ", columns) : "rowid";
        var some = database.IsFile
            ? $"({key}) IN (SELECT {key} {rows} LIMIT {RowsMax})"
            : $"ctid = ANY(ARRAY(SELECT ctid {rows} LIMIT {RowsMax}))";
        while (database.Change(Locks.Deletions, connection =>
        {
            connection.Run($"DELETE FROM {table} WHERE {some}", owner);
            return connection.Rows($"SELECT 1 {rows} LIMIT 1", _ => true, owner).Count > 0;
        }))
            yield return Pause;
    }

    /// <summary>SQLite keeps earlier versions of rows in its log, and in the unused parts of pages.</summary>
    private static async Task CleanAsync(Database file, CancellationToken stop)
    {
        var bytes = file.Use(connection => Number(connection, "page_count") * Number(connection, "page_size"));
        if (bytes <= VacuumBytesMax)
            file.Use(connection => connection.Rows("VACUUM", _ => true));
        // Busy while somebody reads what was before, such as a backup.
        while (file.Use(connection => Number(connection, "wal_checkpoint(TRUNCATE)")) != 0)
            await Task.Delay(Pause, stop);
    }

    private static long Number(DbConnection connection, string pragma) =>
        connection.Rows($"PRAGMA {pragma}", row => row.GetInt64(0))[0];

    internal const int RowsMax = 1_000;

    // Nobody writes while a file is rewritten.
    private const long VacuumBytesMax = 50_000_000;

    // A writer that finds a file of SQLite locked looks again after 150 ms.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
}
