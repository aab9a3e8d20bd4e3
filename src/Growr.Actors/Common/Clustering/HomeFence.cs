using System.Collections.Concurrent;
using System.Data.Common;

namespace Growr.Actors.Common;

/// <summary>
/// For which organizations a member of a cluster may store something. They are divided into slots
/// (<see cref="EntityExtractor.ShardOf"/>), and each slot has one home. Its row in PostgreSQL has an epoch, which grows
/// with each new home. Whoever stores something shares the slot's lock with others, and looks whether the epoch is
/// still its own. Whoever takes a slot over needs the lock alone. So the new home reads everything that the former one
/// stored, and the former one can store nothing more.
/// </summary>
/// <param name="member">Name of this member.</param>
/// <param name="mayTake">
/// Whether this member reaches the majority. One that is cut off must leave its slots to the others.
/// </param>
public sealed class HomeFence(string member, Func<bool> mayTake)
{
    private readonly ConcurrentDictionary<int, long> _epochs = [];
    private readonly Lock[] _taking = [.. Enumerable.Range(0, EntityExtractor.ShardsMax).Select(_ => new Lock())];

    /// <summary>Hears of a slot that another member has taken: what is in memory of it here may be old.</summary>
    public Action<int> WhenLost { get; set; } = _ => { };

    /// <summary>Set while the database may be an old copy, because it was away. Nothing is stored meanwhile.</summary>
    public bool IsInDoubt { get; set; }

    /// <summary>Why nothing may be stored for an organization although it lives here; null for one that is in order.</summary>
    public Func<TenantId, string?> WhyNotStored { get; set; } = _ => null;

    /// <summary>Makes the table where there is none.</summary>
    public static void MakeTable(DbConnection connection) =>
        connection.Run(
            "CREATE TABLE IF NOT EXISTS growr_home (slot integer PRIMARY KEY, epoch bigint NOT NULL, member text NOT NULL)"
        );

    /// <summary>Ends all homes, for a process that runs without a cluster from now on: no member stores anything more.</summary>
    public static void EndAll(DbConnection connection)
    {
        if (!connection.Has("growr_home"))
            return;
        using var transaction = connection.BeginTransaction();
        for (var slot = 0; slot < EntityExtractor.ShardsMax; slot++)
            connection.Run($"SELECT pg_advisory_xact_lock({Locks.Homes}, {slot})");
        connection.Run("UPDATE growr_home SET epoch = epoch + 1, member = ''");
        transaction.Commit();
    }

    /// <summary>
    /// To be run once for a connection that stores something: a member that freezes in the middle of a write keeps
    /// the next home waiting for this long, and has stored nothing.
    /// </summary>
    public const string Guard = "SET idle_in_transaction_session_timeout = '2s'";

    /// <summary>Whether this member was the home of a slot when it last looked.</summary>
    public bool Holds(int slot) => _epochs.ContainsKey(slot);

    /// <exception cref="FencedException">Nothing may be stored for one of them.</exception>
    internal void EnsureStored(IEnumerable<TenantId> tenants)
    {
        foreach (var tenant in tenants.Distinct())
            if (WhyNotStored(tenant) is { } why)
                throw new FencedException(why);
    }

    /// <summary>
    /// Makes this member the home of slots, where it is not. Call it outside a transaction, and before anything of
    /// theirs is read.
    /// </summary>
    /// <exception cref="FencedException">This member is cut off from the others.</exception>
    public void Take(DbConnection connection, IEnumerable<int> slots)
    {
        var wanted = slots.Distinct().Order().ToArray();
        // A slot may have been elsewhere since, without a word.
        foreach (var slot in Lost(connection, wanted))
            lock (_taking[slot])
                if (!Holds(slot))
                    Take(connection, slot);
    }

    /// <summary>Finds out which of its slots this member has lost.</summary>
    public void Check(DbConnection connection) => Lost(connection, [.. _epochs.Keys]);

    /// <summary>
    /// Call it first in each transaction that stores something: until its end nobody takes these slots over.
    /// </summary>
    /// <exception cref="FencedException">Another member has taken one over. Nothing may be stored.</exception>
    public void Enter(DbConnection connection, IEnumerable<int> slots)
    {
        var entered = slots.Distinct().Order().ToArray();
        RequireChecked();
        // Statements of their own, because the look must see what was stored while the lock was waited for.
        foreach (var slot in entered)
            connection.Run($"SELECT pg_advisory_xact_lock_shared({Locks.Homes}, {slot})");
        if (Lost(connection, entered) is [var lost, ..])
            throw new FencedException($"Another member of the cluster is the home of slot {lost} now.");
    }

    /// <summary>
    /// <see cref="Enter"/> within a batch, for ordered slots in @p1 and <see cref="EpochsOf"/> them in @p2. It divides
    /// by zero if one is lost.
    /// </summary>
    internal static readonly string EnterStatements = $"""
        SELECT pg_advisory_xact_lock_shared({Locks.Homes}, slot) FROM unnest(@p1) slot;
        SELECT 1 / (count(*) = cardinality(@p1))::int
        FROM unnest(@p1, @p2) own (slot, epoch) JOIN growr_home USING (slot, epoch);
        """;

    internal long[] EpochsOf(int[] slots)
    {
        RequireChecked();
        return Array.ConvertAll(slots, slot => _epochs.GetValueOrDefault(slot));
    }

    private void RequireChecked()
    {
        if (IsInDoubt) throw new FencedException("The database was away, and has not been checked yet.");
    }

    /// <summary>Those among some slots whose home is not this member.</summary>
    private int[] Lost(DbConnection connection, int[] slots)
    {
        if (slots.Length == 0)
            return [];
        // Before the look: an epoch that another thread takes meanwhile is newer than what the look sees.
        var own = slots.Select(slot => KeyValuePair.Create(slot, _epochs.GetValueOrDefault(slot))).ToList();
        var known = connection
            .Rows(
                $"SELECT slot, epoch FROM growr_home WHERE slot IN ({string.Join(',', slots)})",
                row => (row.GetInt32(0), row.GetInt64(1))
            )
            .ToDictionary();
        var lost = own.FindAll(slot => !known.Contains(slot));
        foreach (var slot in lost)
            if (_epochs.TryRemove(slot))
                WhenLost(slot.Key);
        return [.. lost.Select(slot => slot.Key)];
    }

    private void Take(DbConnection connection, int slot)
    {
        if (IsInDoubt || !mayTake())
            throw new FencedException(
                $"{member} does not reach the majority of the cluster, and leaves slot {slot} to the others."
            );
        using var transaction = connection.BeginTransaction();
        connection.Run($"SELECT pg_advisory_xact_lock({Locks.Homes}, {slot})");
        var epoch = connection.Rows(
            """
            INSERT INTO growr_home (slot, epoch, member) VALUES (@p1, 1, @p2)
            ON CONFLICT (slot) DO UPDATE SET epoch = growr_home.epoch + 1, member = excluded.member
            RETURNING epoch
            """,
            row => row.GetInt64(0),
            slot,
            member
        )[0];
        StandbyWait.Commit(transaction);
        _epochs[slot] = epoch;
    }
}

/// <summary>Something was not stored, because the organization lives on another member of the cluster.</summary>
public sealed class FencedException(string message) : Exception(message);
