using System.Data;
using System.Data.Common;
using Growr.Actors.Common;
using Npgsql;

namespace Growr.Node.Running;

/// <summary>
/// That a database belongs to this node and to this process. Two processes on one journal would each write its own
/// version of a book. A lock that lasts as long as a session keeps others out. A server that is restarted forgets it,
/// so the database also remembers who holds it, and every writer looks whether that is still this process, as part of
/// what it writes.
/// </summary>
internal sealed class DatabaseClaim : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _lost = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PostgresDatabase _database;
    private readonly bool _isMember;
    private NpgsqlConnection _connection;

    private DatabaseClaim(PostgresDatabase database, NpgsqlConnection connection, bool isMember) =>
        (_database, _connection, _isMember, Holder) = (database, connection, isMember, isMember ? Cluster : Ids.NewRandom());

    /// <summary>By what the database knows this process; all members of a cluster have the same name.</summary>
    public string Holder { get; }

    /// <summary>Ends when another process has taken the database. This one can write nothing more.</summary>
    public Task Lost => _lost.Task;

    /// <exception cref="UserError">The database belongs to another node.</exception>
    public static void RequireKey(DbConnection connection, string nodeKey, bool isMember)
    {
        if (connection.Scalar("SELECT key FROM growr_node") is string known && known != nodeKey)
            throw new UserError(isMember
                ? "The database belongs to members with another key. Name their file with --key-file, or another "
                    + "database."
                : "The database belongs to a node with another key. Name its data folder with --data, or another "
                    + "database.");
    }

    /// <exception cref="UserError">New tables would hide those that the database has.</exception>
    public static void RequireSearchPath(DbConnection connection)
    {
        if (UnsafeSetting.OfSearchPath(connection) is { } path)
            throw new UserError("The database's search path has another schema before the one with Growr's tables. "
                + $"Set {path.Name} = {path.SafeValue} for Growr's role.");
    }

    /// <exception cref="UserError">It is not reached, used by another process, another node's, or behind a pool that
    /// mixes sessions.</exception>
    public static DatabaseClaim Take(string database, string nodeKey, bool isMember = false)
    {
        var server = new PostgresDatabase(database, PostgresDatabase.Session);
        NpgsqlConnection? connection = null;
        try
        {
            connection = server.Open();
            if (!KeepsSessions(connection, server))
                throw new UserError("The database is behind a connection pool that mixes sessions, such as PgBouncer with pool_mode = transaction. "
                    + "Name PostgreSQL itself, or set pool_mode = session for this database.");
            RequireSearchPath(connection);
            if (!TryLock(connection, isMember))
                throw new UserError(isMember
                    ? "The database is used by a node that runs without a cluster. Stop it first."
                    : "The database is used by another process of this node. Stop it first. If its "
                        + "computer lost power, try again in half a minute.");
            // The first members may start at the same moment.
            connection.Run("SET lock_timeout = '30s'");
            connection.Run($"SELECT pg_advisory_lock({Locks.Tables})");
            MakeTable(connection, nodeKey);
            RequireKey(connection, nodeKey, isMember);
            connection.Run($"SELECT pg_advisory_unlock({Locks.Tables})");
            var claim = new DatabaseClaim(server, connection, isMember);
            connection.Run("SET lock_timeout = '10s'");
            // Waits for what the former holder is writing; whatever he begins after this is refused.
            connection.Run("UPDATE growr_node SET holder = @p1 WHERE holder IS DISTINCT FROM @p1", claim.Holder);
            if (!isMember) HomeFence.EndAll(connection);
            _ = Task.Run(claim.KeepAsync);
            return claim;
        }
        catch (NpgsqlException fault)
        {
            connection?.Dispose();
            throw Unusable(fault);
        }
        catch
        {
            connection?.Dispose();
            throw;
        }
    }

    /// <summary>Makes the table that says whose the database is, where there is none.</summary>
    public static void MakeTable(DbConnection connection, string nodeKey)
    {
        connection.Run(
            "CREATE TABLE IF NOT EXISTS growr_node (id integer PRIMARY KEY CHECK (id = 1), key text NOT NULL)");
        // Only where it is missing: altering waits for everybody who reads the table, such as a backup.
        if (connection.Scalar(HolderColumn) is null)
            connection.Run("ALTER TABLE growr_node ADD COLUMN holder text");
        connection.Run("INSERT INTO growr_node (id, key) SELECT 1, @p1 WHERE NOT EXISTS (TABLE growr_node)", nodeKey);
    }

    internal static UserError Unusable(NpgsqlException fault) =>
        new(DatabaseAdvice.Of(fault)) { MayPass = StorageFaults.Of(fault) is StorageFault.Gap or StorageFault.Failure };

    /// <summary>Lets others in.</summary>
    public void Dispose() => _stopping.Cancel();

    /// <summary>
    /// Whether a session lasts as long as its connection. A pool tells process numbers of its own, and one that mixes
    /// sessions answers two connections from one process.
    /// </summary>
    private static bool KeepsSessions(NpgsqlConnection connection, PostgresDatabase database)
    {
        if (Process(connection) == connection.ProcessID) return true;
        using var other = database.Open();
        var first = Process(connection);
        for (var i = 0; i < Probes; i++)
            if (Process(other) == first || Process(connection) != first) return false;
        return true;
    }

    private static int Process(NpgsqlConnection connection) => (int)connection.Scalar("SELECT pg_backend_pid()")!;

    /// <summary>Takes the lock, which a process that was just killed may hold for a moment.</summary>
    private static bool TryLock(NpgsqlConnection connection, bool isMember)
    {
        connection.Run("SET lock_timeout = '3s'");
        try
        {
            connection.Run($"SELECT {(isMember ? "pg_advisory_lock_shared" : "pg_advisory_lock")}({Locks.Claim})");
            return true;
        }
        catch (PostgresException busy) when (busy.SqlState == PostgresErrorCodes.LockNotAvailable) { return false; }
    }

    /// <summary>Takes the lock again whenever the session was lost, mostly because the server was restarted.</summary>
    private async Task KeepAsync()
    {
        try
        {
            while (await IsOursAsync())
                // Nobody notifies this session: waiting ends when the session does.
                try { while (true) await _connection.WaitAsync(_stopping.Token); }
                catch (NpgsqlException) { await _connection.DisposeAsync(); }
            _lost.SetResult();
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested) { }
        finally { await _connection.DisposeAsync(); }
    }

    /// <summary>Waits until the server is there and this process has the lock.</summary>
    /// <returns>False when another process has taken the database meanwhile.</returns>
    private async Task<bool> IsOursAsync()
    {
        while (_connection.State != ConnectionState.Open)
        {
            try
            {
                _connection = (NpgsqlConnection)await _database.OpenAsync(_stopping.Token);
                var isLocked = TryLock(_connection, _isMember);
                if (_connection.Scalar("SELECT holder FROM growr_node") as string != Holder) return false;
                if (isLocked) break;
            }
            catch (NpgsqlException) { }     // still away; until it is back nobody writes
            await _connection.DisposeAsync();
            await Task.Delay(AgainAfter, _stopping.Token);
        }
        return true;
    }

    private const string HolderColumn = """
        SELECT attnum FROM pg_attribute
        WHERE attrelid = 'growr_node'::regclass AND attname = 'holder' AND NOT attisdropped
        """;

    private const string Cluster = "cluster";
    private const int Probes = 5;
    private static readonly TimeSpan AgainAfter = TimeSpan.FromMilliseconds(200);
}
