using System.Collections.Immutable;
using System.Data.Common;

namespace Growr.Actors.Common;

/// <summary>A setting under which a server can lose what it has confirmed, and which Growr cannot change.</summary>
public sealed record UnsafeSetting(string Name, string SafeValue)
{
    /// <summary>
    /// The search path, if it leads to another schema before that of the node's tables. Each table that is made "if it
    /// does not exist" would then hide the real one.
    /// </summary>
    public static UnsafeSetting? OfSearchPath(DbConnection connection) => Rows(connection, SearchPath).FirstOrDefault();

    internal static ImmutableArray<UnsafeSetting> Read(DbConnection connection) =>
        [.. Rows(connection, $"{Switches} UNION ALL {SearchPath}")];

    private static List<UnsafeSetting> Rows(DbConnection connection, string query) =>
        connection.Rows(query, row => new UnsafeSetting(row.GetString(0), row.GetString(1)));

    // Without the first two, a power cut damages pages. The next four pass over a failed write or a damaged page.
    // "replica" turns off the triggers that refuse the writes of an organization that was moved or deleted.
    private const string Switches = """
        SELECT name, safe FROM (VALUES ('fsync', 'on', 'off'), ('full_page_writes', 'on', 'off'),
            ('data_sync_retry', 'off', 'on'), ('zero_damaged_pages', 'off', 'on'),
            ('ignore_checksum_failure', 'off', 'on'), ('ignore_invalid_pages', 'off', 'on'),
            ('session_replication_role', 'origin', 'replica')) setting (name, safe, wrong)
        WHERE current_setting(name, true) = wrong
        """;

    // The first release has no receipts, and a database for keys has no journal.
    private const string SearchPath = $"""
        SELECT DISTINCT 'search_path', quote_ident(nspname)
        FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
        WHERE pg_class.oid IN (to_regclass('journal'), to_regclass('{Receipts.Table}'))
            AND nspname <> current_schema()
        """;
}
