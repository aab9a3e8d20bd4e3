using System.Data.Common;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>
/// Listens while a connection commits. If the wait for the synchronous standby is cancelled, PostgreSQL still reports
/// success, and adds only a warning. Such a commit must not be acknowledged, because a failover would lose it.
/// </summary>
public sealed class StandbyWait : IDisposable
{
    /// <summary>It writes to the log, without which a commit waits for nobody, and waits as the node's writers do.
    /// Its row is the session's own, so it waits for no lock.</summary>
    public const string EmptyCommit = $"""
        BEGIN ISOLATION LEVEL READ COMMITTED; {PostgresDatabase.DurableCommits};
        INSERT INTO {Receipts.Table} VALUES (pg_backend_pid()::text, 0, now());
        DELETE FROM {Receipts.Table} WHERE lane = pg_backend_pid()::text; COMMIT
        """;

    private readonly NpgsqlConnection _connection;

    public StandbyWait(NpgsqlConnection connection)
    {
        _connection = connection;
        connection.Notice += Hear;
    }

    public bool WasCancelled { get; private set; }

    /// <summary>
    /// Commits, and cuts the connection if that takes longer than a statement may. The driver would cancel the wait
    /// instead. The server then shows the transaction, and books would be built on what a failover loses.
    /// </summary>
    /// <param name="transaction">Of a connection to PostgreSQL.</param>
    /// <param name="timeoutSeconds">As in <see cref="DatabaseOptions.TimeoutSeconds"/>.</param>
    /// <exception cref="NpgsqlException">Nobody knows whether it is stored.</exception>
    public static void Commit(DbTransaction transaction, int? timeoutSeconds = null)
    {
        var connection = (NpgsqlConnection)transaction.Connection!;
        var seconds = timeoutSeconds ?? connection.CommandTimeout;
        var limit = seconds == 0 ? Timeout.InfiniteTimeSpan : TimeSpan.FromSeconds(seconds);
        using var wait = new StandbyWait(connection);
        using var late = DriverSockets.CutAfter(connection, limit);
        using var commit = new NpgsqlCommand("COMMIT", connection) { CommandTimeout = 0 };
        commit.ExecuteNonQuery();
        wait.RequireConfirmed();
    }

    /// <exception cref="NpgsqlException">The wait was cancelled.</exception>
    public void RequireConfirmed()
    {
        if (WasCancelled) throw new NpgsqlException("The synchronous standby has not confirmed the commit.");
    }

    public void Dispose() => _connection.Notice -= Hear;

    // The warning has no code of its own, and its text is translated.
    private void Hear(object sender, NpgsqlNoticeEventArgs said) =>
        WasCancelled |= said.Notice.Routine == "SyncRepWaitForLSN";
}
