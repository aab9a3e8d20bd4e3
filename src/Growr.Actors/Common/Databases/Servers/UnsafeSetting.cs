using System.Collections.Immutable;
using System.Data.Common;

namespace Growr.Actors.Common;

/// <summary>A setting under which a server can lose what it has confirmed, and which no session can change.</summary>
public sealed record UnsafeSetting(string Name, string SafeValue)
{
    internal static ImmutableArray<UnsafeSetting> Read(DbConnection connection) =>
        [.. connection.Rows(Query, row => new UnsafeSetting(row.GetString(0), row.GetString(1)))];

    // Without the first two, a power cut damages pages. The others pass over a failed write or a damaged page.
    private const string Query = """
        SELECT name, safe FROM (VALUES ('fsync', 'on'), ('full_page_writes', 'on'), ('data_sync_retry', 'off'),
            ('zero_damaged_pages', 'off'), ('ignore_checksum_failure', 'off')) setting (name, safe)
        WHERE current_setting(name, true) <> safe
        """;
}
