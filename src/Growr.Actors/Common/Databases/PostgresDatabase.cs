using System.Collections.Concurrent;
using System.Data;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>
/// A database of PostgreSQL, which other processes may use at the same time. Its <see cref="Primary"/> chooses the
/// server.
/// </summary>
public sealed class PostgresDatabase : Database
{
    /// <summary>
    /// The options of a session that holds locks while its process runs. The session of a computer that has lost power
    /// would last for two hours, so the process gives a sign of life every few seconds, and the server ends a session
    /// without one. Unlike the probes of TCP, which older servers rely on, that also works through a proxy.
    /// </summary>
    public static readonly DatabaseOptions Session = DatabaseOptions.Unpooled with
    {
        Parameters = "Keepalive=5",
        Setup = """
            SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3;
            SELECT set_config(name, '25s', false) FROM pg_settings WHERE name = 'idle_session_timeout'
            """,
    };

    /// <summary>Reads which process holds the database. No other can take it until the transaction ends.</summary>
    public const string HolderQuery = "SELECT holder AS \"Value\" FROM growr_node FOR SHARE";

    /// <summary>
    /// Makes commits wait for the disks of the server and its synchronous standby, and lets <see cref="StandbyWait"/>
    /// hear warnings. Values that are right are set too, or the session would follow a later change of the server's.
    /// </summary>
    public const string DurableCommits = """
        SELECT set_config('client_min_messages', 'warning', false), set_config('synchronous_commit',
            CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)
        """;

    /// <summary>Turns off those of the server's time limits that its version has, as <c>pg_dump</c> does.</summary>
    public const string NoTimeLimits = """
        SET statement_timeout = 0;
        SELECT set_config(name, '0', false) FROM pg_settings WHERE name IN
            ('lock_timeout', 'idle_in_transaction_session_timeout', 'idle_session_timeout', 'transaction_timeout')
        """;

    /// <summary>The options of a session that reads whole tables, which may take any time.</summary>
    public static readonly DatabaseOptions Unlimited =
        DatabaseOptions.Unpooled with { TimeoutSeconds = 0, Setup = NoTimeLimits };

    private static readonly ConcurrentDictionary<string, string> Positional = [];
    private static readonly string RaiseReceipt = Receipts.Raising("@p1", "@p2");
    private readonly ConnectionKind _readers, _writers, _batches;

    public PostgresDatabase(string connectionString, DatabaseOptions? options = null) : base(options ?? new())
    {
        ConnectionString = connectionString;
        Primary = PostgresPrimary.Of(connectionString);
        var parameters = Join(
            Options.Parameters, Options.Pooling == Pooling.Driver ? "" : "Pooling=false",
            Options.TimeoutSeconds == 0 ? "Command Timeout=0" : "");
        _readers = new(parameters);
        _writers = new(Join(parameters, KeepAlive));
        _batches = new(Join(parameters, BatchPool), Join(ByIndex, ReadCommitted, Durability, Setup));
    }

    public override string ConnectionString { get; }

    public PostgresPrimary Primary { get; }

    public override bool AwaitsStandby => Primary.AwaitsStandby;

    private protected override string Setup =>
        Join(Options.TimeoutSeconds is > 0 and var seconds ? TimeLimit(seconds) : "", Options.Setup);

    private string Durability => Options.IsDurable ? DurableCommits : "SET synchronous_commit = off";

    /// <summary>
    /// Lets the server end a session's slow statements. A short limit in the driver would pass before the link to a
    /// silent server is cut, and <see cref="DriverSockets"/> could then not free the thread.
    /// </summary>
    public static string TimeLimit(int seconds) => $"SET statement_timeout = '{seconds}s'";

    public override PostgresDatabase With(DatabaseOptions others) => new(ConnectionString, others);

    public override NpgsqlConnection Open() => (NpgsqlConnection)Open(Connect(_readers), Setup);

    public override DbConnection OpenForWriting() =>
        Open(Connect(_writers), Join($"SET {IdleLimit}", Durability, Setup));

    /// <summary>A connection to the server in use, for a library that opens it by itself.</summary>
    public DbConnection NewClosedConnection() => NewConnection();

    /// <summary>Opens such a connection in a way that a change of server can end.</summary>
    public async Task OpenAsync(DbConnection closed, CancellationToken stop) =>
        await (await Primary.LinkAsync(failed: null, stop)).OpenAsync(closed, stop);

    public override Receipt? BeginReceipt(DbConnection connection) =>
        Options.IsDurable ? Primary.BeginReceipt((NpgsqlConnection)connection) : null;

    public override async Task RequireWritableAsync()
    {
        var link = await Primary.LinkAsync(failed: null, default);
        if (Primary.Report.InUse is not { IsWritable: true, KeepsCommits: true } server || AwaitsStandby)
            throw new NoPrimaryException(Primary.Report);
        if (server.Standby.IsSynchronous) await link.CommitNothingAsync();
    }

    public override T ChangeNow<T>(DatabaseLock? turn, Func<DbConnection, T> change)
    {
        // Changes that are not durable are frequent, so their settings share the round trip of the lock.
        using var connection = Options.IsDurable ? OpenForWriting() : Open();
        using var receipt = BeginReceipt(connection);
        var first = Join(
            Options.IsDurable ? "" : $"SET LOCAL {IdleLimit}; SET LOCAL synchronous_commit = off",
            turn?.Statement ?? "", receipt?.Statement ?? "");
        using var transaction = connection.BeginTransaction();
        if (first != "") connection.Run(first, turn?.Key ?? "");
        var done = change(connection);
        StandbyWait.Commit(transaction, Options.TimeoutSeconds);
        receipt?.Confirm();
        return done;
    }

    /// <summary>Waits for a numbered lock without a limit, and holds it until the result is disposed.</summary>
    public Task<DbConnection> HoldAsync(DatabaseLock turn) => With(
        Session with { TimeoutSeconds = 0, Setup = Join(Session.Setup, $"SELECT pg_advisory_lock({turn})") })
        .OpenAsync();

    /// <summary>Holds a numbered lock until the result is disposed, but for a minute at most.</summary>
    /// <exception cref="StorageException">The database is away, or another process takes too long.</exception>
    public async Task<DbConnection> HoldBrieflyAsync(DatabaseLock turn)
    {
        var take = Join("BEGIN", "SET LOCAL lock_timeout = '15s'",
            "SET LOCAL idle_in_transaction_session_timeout = '60s'", turn.Statement);
        try { return await With(DatabaseOptions.Unpooled with { Setup = take }).OpenAsync(); }
        catch (NpgsqlException fault) { throw new StorageException(fault); }
    }

    public override async Task<List<T>> ReadAsync<T>(Sql query, Func<IDataRecord, T> read)
    {
        await using var connection = await ConnectAsync(_batches, default);
        await using var batch = BatchOf(connection, [query]);
        await using var reader = await batch.ExecuteReaderAsync();
        var rows = new List<T>();
        while (await reader.ReadAsync()) rows.Add(read(reader));
        return rows;
    }

    public override List<T> Read<T>(Sql query, Func<IDataRecord, T> read)
    {
        using var connection = Connect(_batches);
        using var batch = BatchOf(connection, [query]);
        using var reader = batch.ExecuteReader();
        var rows = new List<T>();
        while (reader.Read()) rows.Add(read(reader));
        return rows;
    }

    public override async Task WriteAsync(IEnumerable<Sql> statements)
    {
        await using var connection = await ConnectAsync(_batches, default);
        using var receipt = BeginReceipt(connection);
        if (Holder is not null) statements = statements.Prepend(new Sql(RequireHolder, Holder));
        if (receipt is not null) statements = statements.Append(new Sql(RaiseReceipt, receipt.Lane, receipt.Number));
        // PostgreSQL runs a batch as one transaction.
        await using var batch = BatchOf(connection, statements);
        try { await batch.ExecuteNonQueryAsync(); }
        catch (PostgresException taken) when (taken.SqlState == PostgresErrorCodes.DivisionByZero)
        {
            throw new StorageException(new InvalidOperationException("Another process has taken the database."));
        }
        receipt?.Confirm();
    }

    public override void Dispose()
    {
        base.Dispose();
        Primary.Clear(_readers, _writers, _batches);
    }

    private protected override NpgsqlConnection NewConnection() =>
        Finish(Primary.LinkAsync(failed: null, default)).NewConnection(_readers);

    private protected override async Task<DbConnection> ConnectAsync(CancellationToken stop) =>
        await ConnectAsync(_readers, stop);

    // Only an asynchronous attempt can be ended when the server changes. One that finds an idle connection never waits.
    private NpgsqlConnection Connect(ConnectionKind kind) => Finish(ConnectAsync(kind, default));

    private async ValueTask<NpgsqlConnection> ConnectAsync(ConnectionKind kind, CancellationToken stop)
    {
        var link = await Primary.LinkAsync(failed: null, stop).ConfigureAwait(false);
        try { return await link.ConnectAsync(kind, stop).ConfigureAwait(false); }
        catch (WrongServerException) { link = await Primary.LinkAsync(failed: link, stop).ConfigureAwait(false); }
        return await link.ConnectAsync(kind, stop).ConfigureAwait(false);
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "The callers block anyway, and the work needs no context.")]
    private static T Finish<T>(ValueTask<T> work) =>
        work.IsCompletedSuccessfully ? work.Result : work.AsTask().GetAwaiter().GetResult();

    private static NpgsqlBatch BatchOf(NpgsqlConnection connection, IEnumerable<Sql> statements)
    {
        var batch = connection.CreateBatch();
        foreach (var statement in statements)
        {
            // With named parameters Npgsql would parse the text each time.
            var command = new NpgsqlBatchCommand(
                Positional.GetOrAdd(statement.Text, text => text.Replace("@p", "$", StringComparison.Ordinal)));
            foreach (var value in statement.Values) command.Parameters.Add(ParameterOf(value));
            batch.BatchCommands.Add(command);
        }
        return batch;
    }

    // A null without a type would not fit the statement that was prepared with a text.
    private static NpgsqlParameter ParameterOf(object value) =>
        value is DBNull ? new() { Value = value, DbType = DbType.String } : new() { Value = value };

    // A server that has vanished is noticed while nobody waits for it.
    private const string KeepAlive = "Keepalive=30";

    // A writer that is frozen or cut off would keep its rows locked for hours.
    private const string IdleLimit = "idle_in_transaction_session_timeout = '5s'";

    private const string BatchPool = "Minimum Pool Size=0;Maximum Pool Size=8;No Reset On Close=true;Enlist=false;"
        + "Max Auto Prepare=64;Auto Prepare Min Usages=1";

    // A plan that was made for a small table is kept while the table grows. A scan that is still needed then
    // counts as so costly that the server would compile it at each run.
    private const string ByIndex = "SET enable_seqscan = off; SET jit = off";

    // A batch has no BEGIN that could name its isolation, and under a stricter one writers would fail each other.
    private const string ReadCommitted = "SET default_transaction_isolation = 'read committed'";

    // Only an error keeps the rest of a batch from being stored.
    private const string RequireHolder = $"""SELECT 1 / count(*) FROM ({HolderQuery}) node WHERE "Value" = @p1""";
}
