using System.Data;
using System.Globalization;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Host.Run;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Backup;

/// <summary>
/// The tables of a PostgreSQL as text that psql reads, too: statements that make them, a file of COPY for each, and
/// statements for when they are filled. This takes no program whose version must fit the server's.
/// </summary>
internal static class PostgresCopy
{
    /// <summary>The folder in a backup that they are in.</summary>
    public const string FolderName = "database";

    /// <summary>Copies all tables as they are at one moment.</summary>
    /// <param name="database">Connection string; a node may be using it.</param>
    /// <param name="node">Public key of the node whose database it must be.</param>
    /// <param name="folder">A folder that does not exist yet.</param>
    /// <param name="stop">Ends it between two rows.</param>
    /// <returns>Offset of the newest event.</returns>
    /// <exception cref="UserError">It is another node's, or being upgraded.</exception>
    /// <exception cref="NpgsqlException">The database cannot be read.</exception>
    public static long Save(string database, string node, string folder, CancellationToken stop)
    {
        Directory.CreateDirectory(folder);
        using var connection = Open(database);
        var tables = List(connection, Tables);
        if (!tables.Contains("growr_node") || !tables.Contains("journal"))
            throw new UserError("The database does not contain the data of a node. Name the database that the node "
                + "uses.");
        using var moment = connection.BeginTransaction(IsolationLevel.RepeatableRead);
        connection.Run("SET TRANSACTION READ ONLY");
        // Before anything is read, so that no upgrade changes a table between its form and its rows.
        connection.Run($"LOCK TABLE {string.Join(", ", tables.Select(Quoted))} IN ACCESS SHARE MODE");
        if (!List(connection, Tables).SequenceEqual(tables))
            throw new UserError("The database is being upgraded. Make the backup again in a minute.");
        if (List(connection, "SELECT key FROM growr_node").FirstOrDefault() != node)
            throw new UserError("The database belongs to a node with another key. Name its data folder with --data, "
                + "in a cluster its key with --key-file, or another database.");
        File.WriteAllLines(Path.Combine(folder, BeforeName), List(connection, Definitions));
        foreach (var table in tables)
        {
            using var rows = connection.BeginTextExport($"COPY {Quoted(table)} TO STDOUT");
            using var file = new StreamWriter(Path.Combine(folder, table + RowsSuffix));
            Copy(rows, file, stop);
        }
        // Numbers are given out without regard to transactions: read last, none that is in a row is given out again.
        var numbers = List(connection, Sequences).Select(sequence => NextNumber(connection, sequence));
        string[] after = [.. List(connection, Constraints), .. List(connection, Indexes), .. numbers];
        File.WriteAllLines(Path.Combine(folder, AfterName), after);
        var newest = List(connection, "SELECT COALESCE(MAX(ordering), 0)::text FROM journal");
        return long.Parse(newest[0], CultureInfo.InvariantCulture);
    }

    /// <exception cref="UserError">There are tables, or the database cannot be used.</exception>
    public static void RequireEmpty(string database)
    {
        try
        {
            using var connection = Open(database);
            if (List(connection, Tables) is [var first, ..])
                throw new UserError($"The database is not empty: it has a table {first}. Make a new one with createdb, "
                    + "and name it with --database.");
        }
        catch (NpgsqlException fault) { throw DatabaseClaim.Unusable(fault); }
    }

    /// <summary>Fills an empty database, with everything or nothing, and removes the folder.</summary>
    /// <exception cref="NpgsqlException">The server refuses.</exception>
    public static void Load(string database, string folder, long events, CancellationToken stop)
    {
        using var connection = Open(database);
        using var whole = connection.BeginTransaction();
        connection.Run(File.ReadAllText(Path.Combine(folder, BeforeName)));
        foreach (var path in Directory.GetFiles(folder, $"*{RowsSuffix}"))
        {
            var table = Quoted(Path.GetFileName(path)[..^RowsSuffix.Length]);
            using (var file = new StreamReader(path))
            using (var rows = connection.BeginTextImport($"COPY {table} FROM STDIN"))
                Copy(file, rows, stop);
            connection.Run($"ANALYZE {table}");
        }
        connection.Run(File.ReadAllText(Path.Combine(folder, AfterName)));
        // A release before 1.2.0 copies them, too, but without the order of their texts.
        foreach (var table in CheckpointTables.TablesIn(connection)) connection.Run($"DROP TABLE {Quoted(table)}");
        RestoredTables.Prepare(Composition.Features, connection, events);
        Directory.Delete(folder, recursive: true);
        whole.Commit();
    }

    private static void Copy(TextReader from, TextWriter to, CancellationToken stop)
    {
        var buffer = new char[BufferChars];
        for (int read; (read = from.Read(buffer)) > 0;)
        {
            stop.ThrowIfCancellationRequested();
            to.Write(buffer.AsSpan(0, read));
        }
    }

    /// <summary>The statement that lets a sequence go on where it is.</summary>
    private static string NextNumber(NpgsqlConnection connection, string sequence)
    {
        var name = sequence.Replace("'", "''", StringComparison.Ordinal);
        var statement = $"format('SELECT setval(%L, %s, %L);', '{name}', last_value, is_called)";
        return List(connection, $"SELECT {statement} FROM {sequence}")[0];
    }

    // A table may take any time.
    private static NpgsqlConnection Open(string database) =>
        new PostgresDatabase(database, DatabaseOptions.Unpooled with { TimeoutSeconds = 0 }).Open();

    private static List<string> List(NpgsqlConnection connection, string text) =>
        connection.Rows(text, row => row.GetString(0));

    private static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    private const string BeforeName = "1-tables.sql";
    private const string AfterName = "2-indexes.sql";
    private const string RowsSuffix = ".copy";
    private const int BufferChars = 1 << 16;

    // Keys have backups of their own, which do not live as long. Checkpoints are made again.
    private const string IsData =
        $"!~ '^({CustodyRows.TableName}|{SharedTables.PairTable}|{CheckpointTables.Prefix}.*)$'";

    private const string Tables = $"""
        SELECT relname::text FROM pg_class
        WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace AND relname {IsData}
        ORDER BY relname
        """;

    private const string Sequences = """
        SELECT quote_ident(relname) FROM pg_class
        WHERE relkind = 'S' AND relnamespace = current_schema()::regnamespace ORDER BY relname
        """;

    private const string Definitions = $"""
        SELECT format('CREATE TABLE %I (%s);', t.relname, string_agg(
            format('%I %s%s%s', c.attname,
                CASE WHEN c.attidentity <> '' OR s.name IS NULL THEN format_type(c.atttypid, c.atttypmod)
                    WHEN c.atttypid = 'int8'::regtype THEN 'bigserial'
                    WHEN c.atttypid = 'int4'::regtype THEN 'serial'
                    ELSE 'smallserial' END,
                CASE WHEN c.attnotnull THEN ' NOT NULL' END,
                CASE WHEN c.attgenerated = 's' THEN format(' GENERATED ALWAYS AS (%s) STORED', d.value)
                    WHEN c.attidentity = 'd' THEN ' GENERATED BY DEFAULT AS IDENTITY'
                    WHEN c.attidentity = 'a' THEN ' GENERATED ALWAYS AS IDENTITY'
                    WHEN s.name IS NULL THEN ' DEFAULT ' || d.value END),
            ', ' ORDER BY c.attnum))
        FROM pg_class t
            JOIN pg_attribute c ON c.attrelid = t.oid AND c.attnum > 0 AND NOT c.attisdropped
            LEFT JOIN LATERAL (SELECT pg_get_expr(adbin, adrelid) AS value FROM pg_attrdef
                WHERE adrelid = t.oid AND adnum = c.attnum) d ON true,
            LATERAL (SELECT pg_get_serial_sequence(quote_ident(t.relname), c.attname) AS name) s
        WHERE t.relkind = 'r' AND t.relnamespace = current_schema()::regnamespace AND t.relname {IsData}
        GROUP BY t.relname ORDER BY t.relname
        """;

    // Keys before what refers to them.
    private const string Constraints = $"""
        SELECT format('ALTER TABLE %I ADD CONSTRAINT %I %s;', t.relname, k.conname, pg_get_constraintdef(k.oid))
        FROM pg_constraint k JOIN pg_class t ON t.oid = k.conrelid
        WHERE k.contype IN ('p', 'u', 'c', 'x', 'f')
            AND t.relkind = 'r' AND t.relnamespace = current_schema()::regnamespace AND t.relname {IsData}
        ORDER BY array_position(ARRAY['p', 'u', 'c', 'x', 'f'], k.contype::text), t.relname, k.conname
        """;

    private const string Indexes = $"""
        SELECT pg_get_indexdef(i.indexrelid, 0, true) || ';'
        FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid
        WHERE t.relkind = 'r' AND t.relnamespace = current_schema()::regnamespace AND t.relname {IsData}
            AND NOT EXISTS (SELECT FROM pg_constraint WHERE conindid = i.indexrelid AND contype IN ('p', 'u', 'x'))
        ORDER BY 1
        """;
}
