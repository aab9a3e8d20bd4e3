using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common.Checkpoints;

/// <summary>
/// Holds what can be made again from the journal: a file beside it, or its PostgreSQL. No commit here waits for the
/// disk, so a crash can lose the newest ones. Each table begins with <see cref="Prefix"/> and has a column "tenant".
/// </summary>
public sealed class CheckpointDatabase(JournalDatabase journal) : IDisposable
{
    public const string FileName = "checkpoints.db";
    public const string Prefix = "checkpoint_";

    /// <summary>The table of deleted organizations, and the first half of the locks that guard it.</summary>
    public const string ClosedTable = "growr_closed";
    public const int ClosedLockSpace = 7408;

    private readonly ConcurrentStack<SqliteConnection> _idle = [];
    private readonly Lock _opening = new(), _writing = new();
    private volatile int _generation;
    private bool _isDisposed;

    public JournalDatabase Journal => journal;

    public bool IsFile => journal.IsFile;

    /// <summary>Grows whenever the file was found damaged, and replaced by an empty one.</summary>
    public int Generation => _generation;

    private string FilePath => field ??= Path.Combine(
        Path.GetDirectoryName(new SqliteConnectionStringBuilder(journal.ConnectionString).DataSource)!, FileName);

    /// <exception cref="DbException">The database cannot be used.</exception>
    public T Use<T>(Func<DbConnection, T> use)
    {
        if (IsFile) return UseFile(use);
        using var connection = journal.OpenForReading();
        return use(connection);
    }

    /// <summary>One transaction.</summary>
    /// <exception cref="DbException">The database cannot be used.</exception>
    /// <exception cref="CheckpointException">The organization was deleted.</exception>
    public T Change<T>(TenantId tenant, Func<DbConnection, T> change) => InTransaction(
        $"pg_advisory_xact_lock_shared({ClosedLockSpace}, hashtext(@p1))", tenant.Value, connection =>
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
        InTransaction($"pg_advisory_xact_lock({ClosedLockSpace}, hashtext(@p1))", Prefix, connection =>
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

    public void Dispose()
    {
        lock (_opening)
        {
            _isDisposed = true;
            while (_idle.TryPop(out var connection)) connection.Dispose();
        }
    }

    private T InTransaction<T>(string serverLock, string name, Func<DbConnection, T> change)
    {
        if (!IsFile) return Use(Run);
        // A writer that finds the file locked would sleep for 150 ms.
        lock (_writing) return Use(Run);

        T Run(DbConnection connection)
        {
            using var transaction = connection.BeginTransaction();
            // A frozen member must not keep its rows locked.
            if (!IsFile)
                connection.Run($"""
                    SELECT set_config('synchronous_commit', 'off', true),
                        set_config('idle_in_transaction_session_timeout', '5s', true), {serverLock}
                    """, name);
            var done = change(connection);
            transaction.Commit();
            return done;
        }
    }

    private T UseFile<T>(Func<DbConnection, T> use)
    {
        var (connection, generation) = Rent();
        try { return use(connection); }
        catch (SqliteException fault) when (IsDamage(fault))
        {
            lock (_opening)
                if (generation == _generation) Discard();
            throw;
        }
        finally
        {
            lock (_opening)
                if (_isDisposed || generation != _generation || _idle.Count >= IdleMax) connection.Dispose();
                else _idle.Push(connection);
        }
    }

    private (SqliteConnection Connection, int Generation) Rent()
    {
        lock (_opening)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            try { return (_idle.TryPop(out var idle) ? idle : Open(), _generation); }
            catch (SqliteException fault) when (IsDamage(fault)) { Discard(); }
            return (Open(), _generation);
        }
    }

    private SqliteConnection Open()
    {
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = FilePath, Pooling = false }.ToString());
        try
        {
            connection.Open();
            connection.Run("""
                PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA secure_delete = ON;
                PRAGMA wal_autocheckpoint = 8000; PRAGMA journal_size_limit = 64000000; PRAGMA cache_size = -8000
                """);
            connection.KeepStatements();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private void Discard()
    {
        while (_idle.TryPop(out var connection)) connection.Dispose();
        foreach (var ending in (string[])["-wal", "-shm", ""]) File.Delete(FilePath + ending);
        _generation++;
    }

    private static bool IsDamage(SqliteException fault) =>
        fault.SqliteErrorCode is SQLitePCL.raw.SQLITE_CORRUPT or SQLitePCL.raw.SQLITE_NOTADB;

    private const int IdleMax = 4;
}
