using System.Data;
using System.Data.Common;
using System.Diagnostics;
using System.Text;
using Growr.Actors.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>Searches all tables and files of a node, without knowing which there are.</summary>
internal sealed class Remains(string folder, string? database)
{
    /// <summary>The tables in which a row contains one of some texts, plainly or in hex.</summary>
    public string[] Tables(params string[] texts) =>
    [
        .. (database is null ? Directory.GetFiles(folder, "*.db") : [""])
            .SelectMany(file => TablesIn(file, texts)).Distinct().Order(StringComparer.Ordinal),
    ];

    /// <summary>The files that contain one of some texts, or have it in their path.</summary>
    public string[] Files(params string[] texts)
    {
        // By another process: closing a file here would drop the locks that SQLite has on it.
        var search = new ProcessStartInfo("grep", ["-rlsF", string.Join('\n', texts), folder])
        {
            RedirectStandardOutput = true,
        };
        using var grep = Process.Start(search)!;
        return
        [
            .. grep.StandardOutput.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Union(Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Where(one => Has(one, texts)))
                .Select(path => Path.GetRelativePath(folder, path)),
        ];
    }

    /// <summary>The database, or one of the files instead.</summary>
    public DbConnection Open(string file = "journal.db")
    {
        DbConnection connection = database is null
            ? new SqliteConnection($"Data Source={Path.Combine(folder, file)};Pooling=False")
            : new NpgsqlConnection($"{database};Pooling=False");
        connection.Open();
        return connection;
    }

    private List<string> TablesIn(string file, string[] texts)
    {
        using var connection = Open(file);
        var names = database is null
            ? "SELECT name FROM sqlite_master WHERE type = 'table'"
            : "SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()";
        return connection.Rows(names, row => row.GetString(0))
            .FindAll(table => connection.Rows($"SELECT * FROM \"{table}\"", TextOf).Any(row => Has(row, texts)));
    }

    public static string TextOf(object value) => value switch
    {
        IDataRecord row => TextOf(Enumerable.Range(0, row.FieldCount).Select(row.GetValue).ToArray()),
        byte[] bytes => $"{Encoding.Latin1.GetString(bytes)} {Convert.ToHexStringLower(bytes)}",
        object[] values => string.Join(' ', values.Select(TextOf)),
        _ => $"{value}",
    };

    private static bool Has(string text, string[] parts) =>
        parts.Any(part => text.Contains(part, StringComparison.Ordinal));
}
