using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>Makes the journal's table as the plugin does, for events that already have their offsets.</summary>
public static class JournalTable
{
    /// <summary>SQL for the sequence from which PostgreSQL takes offsets.</summary>
    public const string Sequence = "pg_get_serial_sequence('journal', 'ordering')::regclass";

    public static void Make(DbConnection connection) => connection.Run(connection is SqliteConnection
        ? """
            CREATE TABLE journal (
                ordering INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT, created INTEGER NOT NULL, deleted Bit NOT NULL,
                persistence_id NVarChar(255) NOT NULL, sequence_number INTEGER NOT NULL, message VarBinary NOT NULL,
                tags NVarChar(100), manifest NVarChar(500), identifier INTEGER, writer_uuid NVarChar(128));
            CREATE UNIQUE INDEX journal_uq ON journal (persistence_id, sequence_number)
            """
        : """
            CREATE TABLE journal (
                ordering bigint GENERATED ALWAYS AS IDENTITY CONSTRAINT "PK_journal" PRIMARY KEY,
                created bigint NOT NULL, deleted boolean NOT NULL, persistence_id text NOT NULL,
                sequence_number bigint NOT NULL, message bytea NOT NULL, tags text, manifest text, identifier integer,
                writer_uuid text, CONSTRAINT journal_uq UNIQUE (persistence_id, sequence_number));
            CREATE INDEX journal_created_idx ON journal (created);
            CREATE INDEX journal_sequence_number_idx ON journal (sequence_number)
            """);

    /// <summary>The highest offset that was given out. After a deletion it is above that of the newest event.</summary>
    public static long OffsetsUsed(DbConnection connection) => connection.Scalar(connection is SqliteConnection
        ? "SELECT seq FROM sqlite_sequence WHERE name = 'journal'"
        : $"SELECT pg_sequence_last_value({Sequence})") as long? ?? 0;

    /// <summary>Lets new events follow all that are in the table, and all offsets that were given out before.</summary>
    public static void Finish(DbConnection connection, long offsetsUsed)
    {
        var last = Math.Max(offsetsUsed, connection.NewestOffset());
        if (last == 0) return;
        connection.Run(connection is SqliteConnection
            ? "DELETE FROM sqlite_sequence; INSERT INTO sqlite_sequence VALUES ('journal', @p1)"
            : $"SELECT setval({Sequence}, @p1)", last);
    }

    public static int Count(DbConnection connection) =>
        connection.Rows("SELECT count(*) FROM journal", row => (int)row.GetInt64(0))[0];

    /// <summary>Takes rising offsets that no writer will get, for events that are added while the node runs.</summary>
    /// <param name="connection">For a file, in a transaction that has its lock.</param>
    /// <param name="count">How many.</param>
    public static List<long> Reserve(DbConnection connection, int count)
    {
        if (connection is not SqliteConnection)
            return connection.Rows(
                $"SELECT nextval({Sequence}) FROM generate_series(1, @p1) ORDER BY 1", row => row.GetInt64(0), count);
        var used = OffsetsUsed(connection);
        Finish(connection, used + count);
        return [.. Enumerable.Range(1, count).Select(place => used + place)];
    }

    /// <summary>The entities whose newest event leaves a step open. It reads the whole table.</summary>
    public static List<string> WithOpenStep(DbConnection connection) => connection.Rows(
        $"""
        SELECT persistence_id FROM journal AS one WHERE tags LIKE '%{OpenSteps.Tag}%' AND NOT EXISTS (
            SELECT 1 FROM journal WHERE persistence_id = one.persistence_id AND sequence_number > one.sequence_number)
        """,
        row => row.GetString(0));

    /// <summary>Call it after the last event with an offset from <see cref="Reserve"/>.</summary>
    /// <param name="connection">In a transaction.</param>
    /// <param name="offsets">Those of the events.</param>
    /// <param name="open">Their entities with an open step. The search for those may have passed the offsets.</param>
    /// <param name="now">A start takes its date from the newest row, and old events must not put it in doubt.</param>
    public static void NoteAdded(
        DbConnection connection, IReadOnlyList<long> offsets, IEnumerable<string> open, DateTimeOffset now)
    {
        if (offsets is not [.., var last]) return;
        connection.Run("UPDATE journal SET created = @p1 WHERE ordering = @p2", now.UtcTicks, last);
        OpenSteps.Add(connection, open, last);
    }
}
