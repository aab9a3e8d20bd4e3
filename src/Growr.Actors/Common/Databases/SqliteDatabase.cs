using System.Data;
using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>A file of SQLite. It has one writer at a time, so it needs no <see cref="DatabaseLock"/>.</summary>
public class SqliteDatabase(string path, DatabaseOptions? options = null) : Database(options ?? new())
{
    private readonly OpenConnections _inUse = new();
    private readonly Lock _opening = new(), _writing = new();
    private volatile int _generation;

    /// <summary>Grows whenever the file was found damaged, and replaced by an empty one.</summary>
    public int Generation => _generation;

    public override string ConnectionString => field ??= Join(
        new SqliteConnectionStringBuilder { DataSource = path }.ToString(), Options.Parameters,
        Options.TimeoutSeconds is { } seconds ? $"Default Timeout={seconds}" : "");

    private protected override string Setup => field ??= Join(
        Options.Setup, Options.IsDurable ? "" : $"{UseLog}; PRAGMA synchronous = NORMAL",
        Options.DeletesSecurely ? "PRAGMA secure_delete = ON" : "");

    /// <summary>Creates the file and its folder if they are missing, and puts the file in WAL mode.</summary>
    public static SqliteDatabase Create(string path, DatabaseOptions? options = null)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        var database = new SqliteDatabase(path, options);
        database.UseNow(connection => connection.Scalar(UseLog));
        return database;
    }

    /// <summary>
    /// Makes a connection flush the drive's own cache when it syncs. On macOS a plain fsync leaves a commit in that
    /// cache, where a power cut loses it. Other systems ignore the setting. Call this before the connection opens.
    /// </summary>
    public static void UseFullSync(DbConnection connection) => connection.StateChange += (_, change) =>
    {
        if (change.CurrentState == ConnectionState.Open) connection.Run("PRAGMA fullfsync = ON");
    };

    public override SqliteDatabase With(DatabaseOptions others) => new(path, others);

    /// <summary>Another file in the same folder.</summary>
    public SqliteDatabase Beside(string file, DatabaseOptions others) =>
        new(Path.Combine(Path.GetDirectoryName(path)!, file), others);

    public override SqliteConnection Open()
    {
        if (!Options.ReplacesDamagedFile) return (SqliteConnection)base.Open();
        lock (_opening)
        {
            try { return (SqliteConnection)base.Open(); }
            catch (SqliteException fault) when (IsDamage(fault)) { Discard(); }
            return (SqliteConnection)base.Open();
        }
    }

    /// <summary>A closed connection for EF Core, which uses one of the pool for as long as it is open.</summary>
    public DbConnection NewPooledConnection() => new PooledConnection(this, Pool);

    public override T UseNow<T>(Func<DbConnection, T> work)
    {
        var generation = _generation;
        try { return base.UseNow(work); }
        catch (SqliteException fault) when (Options.ReplacesDamagedFile && IsDamage(fault))
        {
            lock (_opening)
                if (generation == _generation) Discard();
            throw;
        }
    }

    public override T ChangeNow<T>(DatabaseLock? turn, Func<DbConnection, T> change)
    {
        // A writer that finds the file locked would sleep for 150 ms.
        lock (_writing) return UseNow(connection => Commit(connection, change));
    }

    public override Task<List<T>> ReadAsync<T>(Sql query, Func<IDataRecord, T> read) =>
        Task.FromResult(Read(query, read));

    public override List<T> Read<T>(Sql query, Func<IDataRecord, T> read) =>
        UseNow(connection => connection.Rows(query.Text, read, query.Values));

    public override Task WriteAsync(IEnumerable<Sql> statements) => Task.FromResult(ChangeNow(null, connection =>
    {
        foreach (var statement in statements) connection.Run(statement.Text, statement.Values);
        return true;
    }));

    public override void Dispose()
    {
        base.Dispose();
        using var connection = new SqliteConnection(ConnectionString);
        SqliteConnection.ClearPool(connection);
    }

    public override void Close()
    {
        Pool.Dispose();
        _inUse.End();
        Dispose();
    }

    private protected override DbConnection NewConnection()
    {
        // The driver's pool would pass our settings on to the next user of the file.
        var isShared = Options.Pooling == Pooling.Driver && Setup == "";
        var connection = new SqliteConnection(isShared ? ConnectionString : Join(ConnectionString, "Pooling=false"));
        UseFullSync(connection);
        _inUse.Add(connection);
        return connection;
    }

    private void Discard()
    {
        Pool.Clear();
        foreach (var ending in (string[])["-wal", "-shm", ""]) File.Delete(path + ending);
        _generation++;
    }

    public static bool IsDamage(SqliteException fault) =>
        fault.SqliteErrorCode is SQLitePCL.raw.SQLITE_CORRUPT or SQLitePCL.raw.SQLITE_NOTADB;

    private const string UseLog = "PRAGMA journal_mode = WAL";
}
