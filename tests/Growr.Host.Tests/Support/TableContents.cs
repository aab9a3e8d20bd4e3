using Growr.Actors.Common;
using Npgsql;

namespace Growr.Host.Tests.Support;

/// <summary>Everything in a PostgreSQL database, for comparing.</summary>
internal static class TableContents
{
    /// <returns>For each table its name, the number of its rows and their digest.</returns>
    public static List<string> Of(string database, params string[] except)
    {
        using var connection = new NpgsqlConnection($"{database};Pooling=false");
        connection.Open();
        var tables = connection.Rows(
            "SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = 'public' ORDER BY 1",
            row => row.GetString(0));
        // Receipts belong to processes, and are not data.
        tables.Remove(Receipts.Table);
        return [.. tables.Except(except).SelectMany(table => connection.Rows(
            $"SELECT concat(count(*), ' ', md5(string_agg(t::text, ',' ORDER BY t::text))) FROM {table} t",
            row => $"{table} {row.GetString(0)}"))];
    }
}
