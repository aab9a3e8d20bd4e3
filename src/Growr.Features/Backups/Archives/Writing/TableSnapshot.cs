using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Reads a database as it was at one moment, and keeps no writer waiting. Of a damaged file it reads what it can.
/// </summary>
internal sealed class TableSnapshot(DbConnection connection, Findings findings) : IDisposable
{
    /// <summary>Reading or writing a table may take any time.</summary>
    public static readonly DatabaseOptions Patient = DatabaseOptions.Unpooled with { TimeoutSeconds = 0 };

    public DbConnection Connection => connection;

    public bool IsFile => connection is SqliteConnection;

    /// <summary>All tables. Its first use is the moment of the snapshot.</summary>
    public IReadOnlyList<string> Tables => field ??= Texts(IsFile
        ? "SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY 1"
        : "SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema() ORDER BY 1");

    /// <summary>A missing file is read as an empty one.</summary>
    public static TableSnapshot OfFile(string path, Findings findings) => new(new SqliteDatabase(
        File.Exists(path) ? path : ":memory:", DatabaseOptions.Unpooled with { Setup = "BEGIN" }).Open(), findings);

    // The pauses between statements are as long as the archive's target is slow.
    public static TableSnapshot OfServer(string database, Findings findings) => new(new PostgresDatabase(database,
        Patient with
        {
            Setup = $"BEGIN; {PostgresDatabase.NoTimeLimits}; COMMIT; BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY",
        }).Open(), findings);

    public static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    public static string Literal(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>The first column of a query, as texts; none if the table is missing.</summary>
    public List<string> Texts(string table, string query) => Tables.Contains(table) ? Texts(query) : [];

    /// <summary>Lets SQLite compare its pages, and its indexes with their tables.</summary>
    public void CheckFile(Progress progress)
    {
        if (!IsFile || Tables is []) return;
        if (new FileInfo(connection.DataSource).Length > Progress.BytesPerLine) progress.Tell($"Checking {FileName}.");
        if (Texts("PRAGMA integrity_check(1)") is [not "ok" and var fault]) Note(fault);
    }

    /// <param name="table">Gives nothing if it is missing.</param>
    /// <param name="ownerOf">
    /// SQL for the owner of the row <c>t</c>, or for a text that begins with it and a slash.
    /// </param>
    /// <param name="conditions">SQL conditions, each of which selects some rows; null for all rows.</param>
    public IEnumerable<ArchivePart> Parts(string table, string ownerOf, IEnumerable<string>? conditions = null)
    {
        if (!Tables.Contains(table)) return [];
        var columns = connection.Rows(IsFile ? "SELECT name FROM pragma_table_info(@p1)" : """
            SELECT attname::text FROM pg_attribute
            WHERE attrelid = quote_ident(@p1)::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum
            """, row => row.GetString(0), table);
        var what = $"{ownerOf}, {string.Join(", ", columns.Select(Quoted))} FROM {Quoted(table)} t";
        var order = table == RowBatch.Events ? "ORDER BY ordering" : "";
        var rows = conditions?.SelectMany(condition => Rows($"SELECT {what} WHERE {condition} {order}"))
            ?? (IsFile ? Salvage(what) : Rows($"SELECT {what} {order}"));
        return RowBatch.Parts(table, [.. columns], rows.Select(row => (Owner(row[0]), row[1..])));
    }

    public IEnumerable<object?[]> Rows(string query)
    {
        using var command = connection.CreateCommand();
        command.CommandText = query;
        using var reader = command.ExecuteReader();
        while (reader.Read())
        {
            var row = new object[reader.FieldCount];
            reader.GetValues(row);
            yield return row;
        }
    }

    public void Dispose() => connection.Dispose();

    private string FileName => Path.GetFileName(connection.DataSource);

    private static string Owner(object? value) =>
        (value as string)?.Split('/')[0] is { } id && Ids.IsValid(id) && ArchivePart.IsInside(id) ? id : RowBatch.Node;

    /// <summary>
    /// Reads a table without its indexes. At a damaged page it looks ever further for the next sound one.
    /// </summary>
    private IEnumerable<object?[]> Salvage(string what)
    {
        for (var (next, skip) = (long.MinValue, 0L); skip < int.MaxValue; skip += 1 + skip / 256)
        {
            var from = skip == 0 ? next : Math.Max(next, 0) + skip;
            using var rows = Rows($"SELECT t.rowid, {what} WHERE t.rowid >= {from} ORDER BY 1").GetEnumerator();
            bool? hasRow;
            while ((hasRow = Unless<bool?>(() => rows.MoveNext(), damaged: null, isNews: skip == 0)) == true)
            {
                if ((long)rows.Current[0]! + 1 is var after && after > next) (next, skip) = (after, 0);
                yield return rows.Current[1..];
            }
            if (hasRow == false) yield break;
        }
    }

    private List<string> Texts(string query) => Unless(() => connection.Rows(query, row => $"{row[0]}"), damaged: []);

    private T Unless<T>(Func<T> read, T damaged, bool isNews = true)
    {
        try { return read(); }
        catch (SqliteException fault) when (SqliteDatabase.IsDamage(fault))
        {
            if (isNews) Note(fault.Message);
            return damaged;
        }
    }

    private void Note(string fault) => findings.Add(RowBatch.Node, $"{FileName} is damaged", fault);
}
