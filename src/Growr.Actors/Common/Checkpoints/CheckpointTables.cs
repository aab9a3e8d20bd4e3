using System.Data;
using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common.Checkpoints;

/// <summary>
/// Holds what can be made again from the journal: a file beside it, or its PostgreSQL. No commit here waits for the
/// disk, so a crash can lose the newest ones. Each table begins with <see cref="Prefix"/> and has a column "tenant".
/// </summary>
public sealed class CheckpointTables(Database journal) : IDisposable
{
    public const string FileName = "checkpoints.db";
    public const string Prefix = "checkpoint_";

    /// <summary>The table of deleted organizations.</summary>
    public const string ClosedTable = "growr_closed";

    private readonly Database _tables = journal is SqliteDatabase file
        ? file.Beside(FileName, OfFile)
        : journal.With(new() { IsDurable = false });

    public Database Journal => journal;

    public bool IsFile => journal.IsFile;

    /// <summary>Grows whenever the file was found damaged, and replaced by an empty one.</summary>
    public int Generation => (_tables as SqliteDatabase)?.Generation ?? 0;

    /// <exception cref="DbException">The database cannot be used.</exception>
    public T Use<T>(Func<DbConnection, T> use) => _tables.UseNow(use);

    /// <inheritdoc cref="Database.Read"/>
    public List<T> Read<T>(Sql query, Func<IDataRecord, T> read) => _tables.Read(query, read);

    /// <summary>One transaction.</summary>
    /// <exception cref="DbException">The database cannot be used.</exception>
    /// <exception cref="CheckpointException">The organization was deleted.</exception>
    public T Change<T>(TenantId tenant, Func<DbConnection, T> change) => _tables.ChangeNow(
        new(Locks.Closed, tenant.Value, IsShared: true), connection =>
            connection.Has(ClosedTable)
            && connection.Rows($"SELECT 1 FROM {ClosedTable} WHERE name = @p1", _ => true, tenant.Value) is not []
                ? throw new CheckpointException("The organization was deleted.")
                : change(connection));

    /// <inheritdoc cref="Change{T}"/>
    public void Change(TenantId tenant, Action<DbConnection> change) => Change(tenant, connection =>
    {
        change(connection);
        return true;
    });

    /// <summary>Makes a table that is missing, with its indexes. Members of a cluster take turns.</summary>
    public void Make(string table, params string[] statements)
    {
        if (Use(connection => connection.Has(table))) return;
        _tables.ChangeNow(new(Locks.Closed, Prefix), connection =>
        {
            // PostgreSQL would answer Has from what this connection knew before it had the turn.
            if (!TablesIn(connection).Contains(table)) Array.ForEach(statements, one => connection.Run(one));
            return true;
        });
    }

    /// <summary>The names of the tables that are there.</summary>
    public static List<string> TablesIn(DbConnection connection) => connection.Rows(
        connection is SqliteConnection ? "SELECT name FROM sqlite_master WHERE type = 'table' AND name LIKE @p1"
            : "SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema() AND tablename LIKE @p1",
        row => row.GetString(0), $"{Prefix}%");

    /// <inheritdoc cref="Database.DropCache"/>
    public void DropCache() => _tables.DropCache();

    public void Dispose() => _tables.Close();

    private static readonly DatabaseOptions OfFile = new()
    {
        IsDurable = false,
        DeletesSecurely = true,
        ReplacesDamagedFile = true,
        Pooling = Pooling.Own,
        IdleMax = 4,
        Setup = "PRAGMA wal_autocheckpoint = 8000; PRAGMA journal_size_limit = 64000000; PRAGMA cache_size = -8000",
    };
}
