using System.Data.Common;
using Akka.Persistence.Sql.Journal.Types;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>An open connection to the journal's database, with the statements that write events.</summary>
internal abstract class JournalSession(DbConnection connection) : IDisposable
{
    protected const string Insert = """
        INSERT INTO journal
            (deleted, created, persistence_id, sequence_number, message, tags, manifest, identifier, writer_uuid)
        """;

    // Sooner than those who wait for the journal give it up.
    protected const int TimeoutSeconds = 8;

    protected DbConnection Connection => connection;

    /// <param name="connection">Open.</param>
    /// <param name="server">Its database, unless that is a file.</param>
    /// <param name="homes">For a member of a cluster: whose events it may store.</param>
    public static JournalSession On(DbConnection connection, PostgresDatabase? server, HomeFence? homes) =>
        server is null ? new OnFile(connection) : new ServerSession(connection, server, homes);

    /// <summary>Stores rows, all or none.</summary>
    /// <param name="rows">Events in their order.</param>
    /// <param name="persistenceIds">Whose newest events are asked for.</param>
    /// <returns>Their numbers, with these rows; 0 where there is none.</returns>
    /// <exception cref="FencedException">An organization among them lives on another member.</exception>
    public abstract Dictionary<string, long> Do(JournalRow[] rows, string[] persistenceIds);

    public virtual void Dispose() => connection.Dispose();

    private sealed class OnFile(DbConnection connection) : JournalSession(connection)
    {
        private bool _isReady;

        private SqliteConnection File => (SqliteConnection)Connection;

        public override Dictionary<string, long> Do(JournalRow[] rows, string[] persistenceIds)
        {
            if (!_isReady) GetReady();
            Connection.Run("BEGIN IMMEDIATE");
            try
            {
                foreach (var row in rows)
                    Connection.Run($"{Insert} VALUES (FALSE, @p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8)", row.Timestamp,
                        row.PersistenceId, row.SequenceNumber, row.Message, OrNull(row.Tags), OrNull(row.Manifest),
                        OrNull(row.Identifier), OrNull(row.WriterUuid));
                var numbers = persistenceIds.ToDictionary(id => id, id => Connection.Rows(
                    "SELECT coalesce(max(sequence_number), 0) FROM journal WHERE persistence_id = @p1",
                    row => row.GetInt64(0), id)[0]);
                Connection.Run("COMMIT");
                return numbers;
            }
            // After some faults SQLite has done it already.
            catch when (SQLitePCL.raw.sqlite3_get_autocommit(File.Handle) == 0)
            {
                Connection.Run("ROLLBACK");
                throw;
            }
        }

        private void GetReady()
        {
            File.DefaultTimeout = TimeoutSeconds;
            // No query uses these indexes of the plugin, and each would add pages to every commit.
            Connection.Run("""
                PRAGMA cache_size = -16000; PRAGMA wal_autocheckpoint = 4000;
                DROP INDEX IF EXISTS journal_created_idx; DROP INDEX IF EXISTS journal_sequence_number_idx
                """);
            Connection.KeepStatements();
            _isReady = true;
        }

        private static object OrNull(object? value) => value ?? DBNull.Value;
    }
}
