using System.Collections.Immutable;
using System.Data.Common;
using System.Text.RegularExpressions;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>What a primary says about its standbys.</summary>
public sealed partial record StandbyFacts
{
    /// <summary>Whether its commits wait for a standby.</summary>
    public bool IsSynchronous { get; init; }

    /// <summary>The application names of those that are connected.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The names of clients that may confirm commits in a standby's place, and cannot be promoted.</summary>
    public ImmutableArray<string> Impostors { get; init; } = [];

    /// <summary>Whether one of our commits has waited for seconds.</summary>
    public bool IsStalled { get; init; }

    /// <param name="awaited">The value of <c>synchronous_standby_names</c>.</param>
    /// <param name="clients">Those that receive the server's log.</param>
    public static StandbyFacts Of(string awaited, IReadOnlyList<ReplicationClient> clients)
    {
        var names = NameIn().Matches(awaited).Select(name => name.Groups["name"].Value)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var tools = clients.Where(client => !client.IsStandby).Select(client => client.Name);
        return new StandbyFacts
        {
            IsSynchronous = awaited != "",
            Names = [.. clients.Where(client => client.IsStandby).Select(client => client.Name)],
            Impostors = [.. tools.Where(name => names.Contains(name) || names.Contains("*"))],
        };
    }

    internal static StandbyFacts Read(DbConnection connection)
    {
        try
        {
            var clients = connection.Rows(Clients, row => new ReplicationClient(row.GetString(0), row.GetBoolean(1)));
            var (awaited, isStalled) = connection.Rows(Waits, row => (row.GetString(0), row.GetBoolean(1)))[0];
            return Of(awaited, clients) with { IsStalled = isStalled };
        }
        catch (PostgresException hidden) when (hidden.SqlState == PostgresErrorCodes.InsufficientPrivilege)
        {
            return new();
        }
    }

    [GeneratedRegex("\"(?<name>[^\"]*)\"|(?<name>[^\\s,()\"]+)")]
    private static partial Regex NameIn();

    // An ordinary role sees the names of clients, but not their states. A logical one is connected to a database.
    private const string Clients = """
        SELECT sender.application_name, session.datname IS NULL AND (flush_lsn IS NULL OR replay_lsn IS NOT NULL)
        FROM pg_stat_replication sender JOIN pg_stat_activity session USING (pid)
        WHERE coalesce(sender.state, 'streaming') = 'streaming' AND sender.application_name <> 'pg_basebackup'
        ORDER BY 1
        """;

    private const string Waits = """
        SELECT awaited, awaited <> '' AND EXISTS (
            SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'SyncRep'
            AND query_start < clock_timestamp() - interval '3s' AND usename = current_user)
        FROM current_setting('synchronous_standby_names') awaited
        """;
}

/// <summary>A program that receives a server's log: a standby, an archiver or a logical subscriber.</summary>
/// <param name="Name">Its <c>application_name</c>.</param>
/// <param name="MayReplay">False if the server shows that it is logical, or that it only stores the log.</param>
public sealed record ReplicationClient(string Name, bool MayReplay)
{
    public bool IsStandby => MayReplay && Name is not ("pg_receivewal" or "barman_receive_wal");
}
