using System.Data;
using System.Data.Common;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>A member as the database knows it, running or not.</summary>
internal sealed record MemberRow
{
    public required string Name { get; init; }

    /// <summary>Where the others reach it, as HOST:PORT.</summary>
    public required string Address { get; init; }

    public required Version Release { get; init; }

    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>Tells its process from earlier ones of the same name.</summary>
    public long Process { get; init; }

    /// <summary>When it joined.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>When it last wrote here.</summary>
    public DateTimeOffset Seen { get; init; }

    /// <summary>Addresses of members that it does not reach.</summary>
    public IReadOnlyList<string> Unreachable { get; init; } = [];

    /// <summary>Whether its process holds its name: whoever ends lets go of it.</summary>
    public bool IsRunning { get; init; }
}

/// <summary>The table of members, by which they find each other.</summary>
internal static class MemberRows
{
    public static void MakeTable(DbConnection connection)
    {
        connection.Run(
            """
            CREATE TABLE IF NOT EXISTS growr_member (
                name text PRIMARY KEY,
                address text NOT NULL,
                release text NOT NULL,
                oldest text NOT NULL,
                roles text[] NOT NULL,
                since timestamptz NOT NULL,
                seen timestamptz NOT NULL,
                unreachable text[] NOT NULL,
                leaves boolean NOT NULL)
            """
        );
        // Only where it is missing: altering waits for everybody who reads the table, such as a backup.
        var column = "SELECT FROM pg_attribute WHERE attrelid = 'growr_member'::regclass AND attname = 'process'";
        if (connection.Rows(column, _ => true) is [])
            connection.Run("ALTER TABLE growr_member ADD COLUMN process bigint");
    }

    /// <summary>Whether there ever was a member.</summary>
    public static bool HasTable(DbConnection connection) => connection.Has("growr_member");

    /// <summary>All members, by name.</summary>
    public static List<MemberRow> Read(DbConnection connection) =>
        connection.Rows(
            $"""
            SELECT name, address, release, roles, since, seen, unreachable, EXISTS (
                SELECT FROM pg_locks
                WHERE locktype = 'advisory' AND granted AND classid::bigint = {Locks.MemberNames} AND objsubid = 2
                AND objid::bigint = hashtext(name)::bigint & 4294967295
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database()))
            FROM growr_member ORDER BY name
            """,
            row => new MemberRow
            {
                Name = row.GetString(0),
                Address = row.GetString(1),
                Release = Version.Parse(row.GetString(2)),
                Roles = (string[])row.GetValue(3),
                Since = Time(row, 4),
                Seen = Time(row, 5),
                Unreachable = (string[])row.GetValue(6),
                IsRunning = row.GetBoolean(7),
            }
        );

    /// <summary>Tells the others that a member has joined.</summary>
    public static void Add(DbConnection connection, MemberRow member) =>
        connection.Run(
            """
            INSERT INTO growr_member VALUES (@p1, @p2, @p3, @p4, @p5, now(), now(), '{}', false, @p6)
            ON CONFLICT (name) DO UPDATE SET address = excluded.address, release = excluded.release,
                oldest = excluded.oldest, roles = excluded.roles, since = excluded.since, seen = excluded.seen,
                unreachable = excluded.unreachable, leaves = excluded.leaves, process = excluded.process
            """,
            member.Name,
            member.Address,
            member.Release.ToString(),
            Releases.FormatOf(member.Release).ToString(),
            member.Roles.ToArray(),
            member.Process
        );

    /// <summary>Tells that a member is still there, and whom it does not reach.</summary>
    /// <returns>Whether it has been asked to leave.</returns>
    public static bool Renew(DbConnection connection, string name, string[] unreachable) =>
        connection.Rows(
            "UPDATE growr_member SET seen = now(), unreachable = @p2 WHERE name = @p1 RETURNING leaves",
            row => row.GetBoolean(0),
            name,
            unreachable
        ) is [true];

    /// <summary>Whether the cluster has gone on without a process.</summary>
    public static bool IsExpelled(DbConnection connection, long process) =>
        connection.Rows("SELECT FROM growr_member WHERE process = @p1", _ => true, process) is [];

    /// <summary>Records that one process goes on without another. False if it was expelled itself.</summary>
    public static bool TryExpel(DbConnection connection, long own, long other)
    {
        if (IsExpelled(connection, own))
            return false;
        connection.Run("UPDATE growr_member SET process = NULL WHERE process = @p1", other);
        return true;
    }

    /// <inheritdoc cref="TryExpel"/>
    public static Task<bool> TryExpelAsync(Database database, long own, long other) =>
        Task.Run(() => database.Change(Locks.Members, connection => TryExpel(connection, own, other)));

    /// <summary>For the member that begins a cluster: any process that it has not found must end.</summary>
    public static void ExpelAll(DbConnection connection) => connection.Run("UPDATE growr_member SET process = NULL");

    public static void AskToLeave(DbConnection connection, string name) =>
        connection.Run("UPDATE growr_member SET leaves = true WHERE name = @p1", name);

    public static void Remove(DbConnection connection, string name) =>
        connection.Run("DELETE FROM growr_member WHERE name = @p1", name);

    /// <summary>Takes a member's name for as long as this connection lasts. False while another process has it.</summary>
    public static bool TryTakeName(DbConnection connection, string name) => connection.Rows(
        $"SELECT pg_try_advisory_lock({Locks.MemberNames}, hashtext(@p1))", row => row.GetBoolean(0), name)[0];

    /// <summary>Shows the hash of an option's value as a lock, which ends with the member's connection.</summary>
    public static void Show(DbConnection connection, string option, string value) =>
        connection.Run("SELECT pg_advisory_lock_shared(hashtext(@p1), hashtext(@p2))", option, value);

    /// <summary>Whether a running member shows another value.</summary>
    public static bool IsOtherShown(DbConnection connection, string option, string value) => connection.Rows(
        """
        SELECT FROM pg_locks
        WHERE locktype = 'advisory' AND objsubid = 2 AND classid::bigint = hashtext(@p1)::bigint & 4294967295
        AND objid::bigint <> hashtext(@p2)::bigint & 4294967295
        AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
        """, _ => true, option, value) is not [];

    /// <summary>Whether this connection is the only one that joins now, until <see cref="EndJoining"/>.</summary>
    public static bool TryBeginJoining(DbConnection connection) =>
        connection.Rows($"SELECT pg_try_advisory_lock({Locks.Joining}, 0)", row => row.GetBoolean(0))[0];

    public static void EndJoining(DbConnection connection) =>
        connection.Run($"SELECT pg_advisory_unlock({Locks.Joining}, 0)");

    private static DateTimeOffset Time(IDataRecord row, int column) => new(row.GetDateTime(column), TimeSpan.Zero);
}
