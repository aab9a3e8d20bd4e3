using System.Globalization;
using Growr.Actors.Common;
using Growr.Node.Custody;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Benchmarks.Fills;

/// <summary>
/// Moves a fill from its files into the tables that a node has made in a PostgreSQL. Events keep their offsets, so
/// books and checkpoints still fit, and need not be built a second time.
/// </summary>
internal static class PostgresTables
{
    /// <summary>If an earlier release has made the tables, what it does not know is left out.</summary>
    public static void CopyRows(string folder, string database, bool isOfEarlierRelease)
    {
        using var to = Open(database);
        foreach (var file in Directory.GetFiles(folder, "*.db"))
        {
            using var from = new SqliteConnection($"Data Source={file};Pooling=false");
            from.Open();
            foreach (var table in from.Rows(OwnTables, row => row.GetString(0)))
            {
                var columns = isOfEarlierRelease ? to.Rows(ColumnsOf(table), row => row.GetString(0)) : ["*"];
                if (columns is not []) Copy(from, to, table, string.Join(", ", columns));
            }
        }
        to.Run("SELECT setval(pg_get_serial_sequence('journal', 'ordering'), max(ordering)) FROM journal");
    }

    /// <summary>A first member would do the same, but then overwrite and sync each file.</summary>
    public static void CopyPersonKeys(string custody, string database)
    {
        using var to = Open(database);
        using var rows = to.BeginTextImport($"COPY {CustodyRows.TableName} (name, version, content) FROM STDIN");
        foreach (var file in Directory.GetDirectories(custody).SelectMany(Directory.EnumerateFiles))
            rows.Write($"{Path.GetRelativePath(custody, file)}\t1\t{Text(File.ReadAllBytes(file))}\n");
    }

    /// <summary>Does now what the server would do in the middle of a measurement.</summary>
    public static void Settle(string database)
    {
        using var connection = Open(database);
        connection.Run("VACUUM ANALYZE");
    }

    private static void Copy(SqliteConnection from, NpgsqlConnection to, string table, string selected)
    {
        using var select = PlainSql.Command(from, $"SELECT {selected} FROM {table}", []);
        using var row = select.ExecuteReader();
        if (!row.HasRows && !to.Has(table)) return;
        var columns = Enumerable.Range(0, row.FieldCount).ToList();
        to.Run($"DELETE FROM {table}");
        using var rows = to.BeginTextImport(
            $"COPY {table} ({string.Join(", ", columns.Select(one => $"\"{row.GetName(one)}\""))}) FROM STDIN");
        while (row.Read()) rows.Write($"{string.Join('\t', columns.Select(one => Text(row.GetValue(one))))}\n");
    }

    private static string Text(object value) => value switch
    {
        DBNull => @"\N",
        byte[] bytes => $@"\\x{Convert.ToHexString(bytes)}",
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!
            .Replace(@"\", @"\\").Replace("\t", @"\t").Replace("\n", @"\n").Replace("\r", @"\r"),
    };

    private static NpgsqlConnection Open(string database)
    {
        var connection = new NpgsqlConnection($"{database};Pooling=false;Command Timeout=0");
        connection.Open();
        // Tables come in any order, so foreign keys are not checked.
        connection.Run("SET session_replication_role = replica");
        return connection;
    }

    private static string ColumnsOf(string table) => $"""
        SELECT quote_ident(attname) FROM pg_attribute
        WHERE attrelid = to_regclass('{table}') AND attnum > 0 AND NOT attisdropped
        """;

    private const string OwnTables =
        "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name NOT GLOB '__EF*'";
}
