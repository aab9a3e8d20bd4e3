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
}
