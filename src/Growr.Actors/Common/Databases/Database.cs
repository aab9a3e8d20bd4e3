using System.Data;
using System.Data.Common;
using System.Diagnostics;

namespace Growr.Actors.Common;

/// <summary>
/// The one way to SQLite or PostgreSQL: it opens and pools connections, runs transactions, and retries while a server
/// is away. It connects at its first use, and is safe for many threads.
/// </summary>
public abstract class Database(DatabaseOptions options) : IDisposable
{
    public DatabaseOptions Options => options;

    /// <inheritdoc cref="DatabaseOptions.Holder"/>
    public string? Holder => options.Holder;

    public bool IsFile => this is SqliteDatabase;

    /// <summary>Names the database. For PostgreSQL it has all hosts, so never connect with it.</summary>
    public abstract string ConnectionString { get; }

    /// <inheritdoc cref="PostgresPrimary.AwaitsStandby"/>
    public virtual bool AwaitsStandby => false;

    /// <summary>The statements that each new connection runs first.</summary>
    private protected virtual string Setup => options.Setup;

    private protected ConnectionPool Pool { get; } = new();

    /// <summary>The same database with other options. The two are disposed separately.</summary>
    public abstract Database With(DatabaseOptions others);

    /// <summary>Opens a connection, which the caller disposes.</summary>
    public virtual DbConnection Open() => Open(NewConnection(), Setup);

    /// <summary>Opens a connection for a writer that runs its own transactions, and may keep it for long.</summary>
    public virtual DbConnection OpenForWriting() => Open();

    /// <inheritdoc cref="Open()"/>
    public async Task<DbConnection> OpenAsync(CancellationToken stop = default)
    {
        var connection = await ConnectAsync(stop);
        try
        {
            if (Setup != "") await connection.ExecuteAsync(Setup, stop);
            return connection;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    /// <summary>Begins the receipt for a transaction whose changes are acknowledged. Files need none.</summary>
    /// <exception cref="DbException">Nothing may be stored now.</exception>
    public virtual Receipt? BeginReceipt(DbConnection connection) => null;

    /// <summary>Returns if changes can be stored now.</summary>
    /// <exception cref="DbException">They cannot.</exception>
    public virtual Task RequireWritableAsync() => Task.CompletedTask;

    /// <summary>Lends a connection. The work is repeated while a server is away for a moment.</summary>
    /// <exception cref="StorageException">The database cannot be used.</exception>
    public T Use<T>(Func<DbConnection, T> work) => Retry(() => UseNow(work), mayRepeat: () => true);

    /// <summary>Lends a connection, and does not wait for a server that is away.</summary>
    /// <exception cref="DbException">The database cannot be used.</exception>
    public virtual T UseNow<T>(Func<DbConnection, T> work)
    {
        if (options.Pooling == Pooling.Own) return Pool.Use(this, work);
        using var connection = Open();
        return work(connection);
    }

    /// <summary>Runs a transaction under a lock. It may be repeated, but never once its commit was sent.</summary>
    /// <exception cref="StorageException">Nobody knows whether it is stored.</exception>
    public T Change<T>(DatabaseLock? turn, Func<DbConnection, T> change)
    {
        var isCommitting = false;
        return Retry(() => ChangeNow(turn, connection =>
        {
            var done = change(connection);
            isCommitting = true;
            return done;
        }), mayRepeat: () => !isCommitting);
    }

    /// <inheritdoc cref="Change{T}"/>
    public void Change(DatabaseLock? turn, Action<DbConnection> change) => Change(turn, connection =>
    {
        change(connection);
        return true;
    });

    /// <summary>Runs a transaction that does not depend on what others do at the same time.</summary>
    public void Change(Action<DbConnection> change) => Change(null, change);

    /// <summary>Runs a transaction under a lock, and does not wait for a server that is away.</summary>
    /// <exception cref="DbException">Nobody knows whether it is stored.</exception>
    public abstract T ChangeNow<T>(DatabaseLock? turn, Func<DbConnection, T> change);

    public bool Has(string table) => Use(connection => connection.Has(table));

    /// <summary>Reads rows by a prepared statement, in one round trip and without a retry.</summary>
    public abstract Task<List<T>> ReadAsync<T>(Sql query, Func<IDataRecord, T> read);

    /// <summary>The same on the caller's thread.</summary>
    public abstract List<T> Read<T>(Sql query, Func<IDataRecord, T> read);

    /// <summary>Commits prepared statements, all or none, in one round trip and without a retry.</summary>
    public abstract Task WriteAsync(IEnumerable<Sql> statements);

    /// <summary>Repeats work while a server is away for a moment. Conflicts are left to the caller.</summary>
    /// <exception cref="StorageException">The database cannot be used.</exception>
    public static async Task<T> RetryAsync<T>(Func<Task<T>> work)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(StorageFaults.GapWait))
            try { return await work(); }
            catch (Exception fault) when (StorageFaults.Of(fault) is StorageFault.Gap or StorageFault.Failure)
            {
                if (!IsShortGap(fault, began)) throw new StorageException(fault);
            }
    }

    /// <summary>Closes the idle connections of its own pool, which frees their caches.</summary>
    public void DropCache() => Pool.Clear();

    /// <summary>Closes the idle connections. Work that is under way can finish.</summary>
    public virtual void Dispose() => Pool.Dispose();

    /// <summary>Disposes it. A file also waits for the connections in use, and refuses new ones.</summary>
    public virtual void Close() => Dispose();

    private protected abstract DbConnection NewConnection();

    private protected virtual async Task<DbConnection> ConnectAsync(CancellationToken stop)
    {
        var connection = NewConnection();
        try
        {
            await connection.OpenAsync(stop);
            return connection;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    private protected static DbConnection Open(DbConnection connection, string setup)
    {
        try
        {
            if (connection.State != ConnectionState.Open) connection.Open();
            if (setup != "") connection.Run(setup);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private protected static T Commit<T>(DbConnection connection, Func<DbConnection, T> change)
    {
        using var transaction = connection.BeginTransaction();
        var done = change(connection);
        transaction.Commit();
        return done;
    }

    /// <summary>Joins statements, or the parts of a connection string.</summary>
    private protected static string Join(params string[] parts) => string.Join(';', parts.Where(part => part != ""));

    private static T Retry<T>(Func<T> work, Func<bool> mayRepeat)
    {
        for (var began = Stopwatch.GetTimestamp(); ; CancellationToken.None.WaitHandle.WaitOne(StorageFaults.GapWait))
            try { return work(); }
            catch (Exception fault) when (StorageFaults.Of(fault) is not null)
            {
                if (!IsShortGap(fault, began) || !mayRepeat()) throw new StorageException(fault);
            }
    }

    private static bool IsShortGap(Exception fault, long began) =>
        StorageFaults.Of(fault) == StorageFault.Gap && Stopwatch.GetElapsedTime(began) <= StorageFaults.GapMax;
}
