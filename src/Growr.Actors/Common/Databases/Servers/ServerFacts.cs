using System.Collections.Immutable;
using System.Data.Common;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>What a server of PostgreSQL says about itself.</summary>
public sealed record ServerFacts
{
    /// <summary>Names one start of one server, and the database on it. Data goes back only between two runs.</summary>
    public required string Run { get; init; }

    /// <summary>The database's OID, which its standbys share and a restored dump does not.</summary>
    public long DatabaseNumber { get; init; }

    public bool IsStandby { get; init; }

    public bool IsWritable { get; init; }

    /// <summary>Whether a node has ever run on this database, or on the one that it was copied from.</summary>
    public bool HasReceiptTable { get; init; }

    /// <summary>Whether it lacks a change that this process has stored.</summary>
    public bool LacksReceipts { get; init; }

    public ServerHistory History { get; init; } = ServerHistory.Hidden;

    public StandbyFacts Standby { get; init; } = new();

    public ImmutableArray<UnsafeSetting> UnsafeSettings { get; init; } = [];

    /// <summary>Whether a commit that the server confirms survives a crash and a failover.</summary>
    public bool KeepsCommits => UnsafeSettings.IsEmpty && Standby.Impostors.IsEmpty;

    /// <summary>Reads all but <see cref="History"/>, <see cref="Standby"/> and <see cref="UnsafeSettings"/>.</summary>
    internal static ServerFacts Read(DbConnection connection, Receipts? receipts)
    {
        var facts = connection.Rows(Query, row => new ServerFacts
        {
            Run = $"{row.GetString(0)}/{row.GetInt64(1)}",
            DatabaseNumber = row.GetInt64(1),
            IsStandby = row.GetBoolean(2),
            IsWritable = !row.GetBoolean(2) && row.GetBoolean(3),
            HasReceiptTable = row.GetBoolean(4),
        })[0];
        return facts.IsWritable && receipts?.Confirmed() is { Count: > 0 } confirmed
            ? facts with { LacksReceipts = !facts.HasReceiptTable || !Receipts.AreIn(connection, confirmed) }
            : facts;
    }

    private const string Query = $"""
        SELECT extract(epoch FROM pg_postmaster_start_time())::text, oid::bigint, pg_is_in_recovery(),
            current_setting('transaction_read_only') = 'off', to_regclass('{Receipts.Table}') IS NOT NULL
        FROM pg_database WHERE datname = current_database()
        """;
}

/// <summary>Where a server stands in the line of primaries that have followed each other.</summary>
/// <param name="Installation">The system identifier. Standbys share it; <c>pg_upgrade</c> makes a new one.</param>
/// <param name="Timeline">Each promotion raises it. It is 0 for a standby.</param>
public sealed record ServerHistory(string Installation, long Timeline)
{
    /// <summary>Some managed services show neither. Then only the receipts tell an earlier server.</summary>
    public static readonly ServerHistory Hidden = new("", 0);

    public bool Continues(ServerHistory other) => Installation == other.Installation && Timeline >= other.Timeline;

    public bool Follows(ServerHistory other) => Installation == other.Installation && Timeline > other.Timeline;

    internal static ServerHistory Read(DbConnection connection)
    {
        try { return connection.Rows(Query, row => new ServerHistory(row.GetString(0), row.GetInt64(1)))[0]; }
        catch (PostgresException refused) when (refused.SqlState[..2] is "42" or "0A" or "55") { return Hidden; }
    }

    // The control file has the new timeline only after the next checkpoint, but the name of the log has it at once.
    private const string Query = """
        SELECT system_identifier::text, CASE WHEN pg_is_in_recovery() THEN 0
            ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint END
        FROM pg_control_system()
        """;
}
