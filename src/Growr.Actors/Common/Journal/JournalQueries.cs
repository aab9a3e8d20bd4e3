using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>The SQL with which other modules use the journal's table, which is made when it is first used.</summary>
public static class JournalQueries
{
    /// <summary>The offset of the newest event of all; 0 where there is none.</summary>
    public static long NewestOffset(this Database journal) => journal.UseNow(connection => connection.NewestOffset());

    /// <inheritdoc cref="NewestOffset(Database)"/>
    public static long NewestOffset(this DbConnection connection) =>
        connection.Has("journal") && connection.Scalar("SELECT MAX(ordering) FROM journal") is long last ? last : 0;

    /// <summary>Whether the bytes of any event contain these. It can read the whole journal.</summary>
    public static bool HasEventWith(this DbConnection connection, byte[] bytes)
    {
        var place = connection is SqliteConnection ? "instr(message, @p1)" : "position(@p1 in message)";
        return connection.Rows($"SELECT 1 FROM journal WHERE {place} > 0 LIMIT 1", _ => true, bytes) is not [];
    }

    /// <summary>The offset of an organization's newest event; 0 where there is none.</summary>
    public static long NewestOffsetOf(this DbConnection connection, TenantId tenant) => connection.Has("journal")
        ? connection.Rows(NewestOffsetQuery(IsOwn(connection)), row => row.GetInt64(0), tenant.Value)[0]
        : 0;

    /// <inheritdoc cref="NewestOffset(Database)"/>
    public static string NewestOffsetQuery(string where) =>
        $"SELECT COALESCE(MAX(ordering), 0) FROM journal WHERE {where}";

    /// <summary>The newest event of all; its offset is 0 where there is none.</summary>
    public static (long Offset, TenantId Owner) NewestEvent(this DbConnection connection) => connection.Has("journal")
        ? connection.Rows($"SELECT ordering, {OwnerIn(connection)} FROM journal ORDER BY ordering DESC LIMIT 1",
            row => (row.GetInt64(0), new TenantId(row.GetString(1)))).FirstOrDefault()
        : default;

    /// <summary>
    /// For PostgreSQL: the newest offset of each entity of some kinds that has events after an offset. All other kinds
    /// make one row without an entity, which shows how far the journal goes.
    /// </summary>
    public static List<(string? Entity, long Offset)> GrownAfter(
        this DbConnection connection, long offset, string[] kinds) => connection.Rows(
        """
        SELECT CASE WHEN split_part(persistence_id, '/', 2) = ANY (@p2) THEN persistence_id END, max(ordering)
        FROM journal WHERE ordering > @p1 GROUP BY 1
        """,
        row => (row.IsDBNull(0) ? null : row.GetString(0), row.GetInt64(1)), offset, kinds);

    public static bool HasEventAt(this DbConnection connection, long offset) =>
        connection.Rows("SELECT 1 FROM journal WHERE ordering = @p1", _ => true, offset) is not [];

    /// <summary>The size of an organization's events after an offset, and the offset from which to go on.</summary>
    public static (long Bytes, long Offset) SizeAfter(this DbConnection connection, TenantId tenant, long offset) =>
        connection.Rows(
            $"""
            SELECT COALESCE(SUM(length(message)), 0), COALESCE(MAX(ordering), @p2)
            FROM journal WHERE {IsOwn(connection)} AND ordering > @p2
            """,
            row => (row.GetInt64(0), row.GetInt64(1)), tenant.Value, offset)[0];

    /// <summary>The next events of an organization as they are stored, oldest first.</summary>
    public static List<(long Offset, EntityId Entity, long Seq, string Manifest, byte[] Json)> RawEventsOf(
        this DbConnection connection, TenantId tenant, long after, long upTo, int max) => connection.Rows(
        $"""
        SELECT ordering, persistence_id, sequence_number, manifest, message FROM journal
        WHERE {IsOwn(connection)} AND ordering > @p2 AND ordering <= @p3 ORDER BY ordering LIMIT {max}
        """,
        row => (row.GetInt64(0), EntityId.Parse(row.GetString(1)), row.GetInt64(2), row.GetString(3),
            (byte[])row.GetValue(4)),
        tenant.Value, after, upTo);

    /// <summary>The stored JSON of the events that meet an SQL condition.</summary>
    public static List<(long Offset, byte[] Json)> MessagesWhere(
        this DbConnection connection, string where, params ReadOnlySpan<object> values) => connection.Rows(
        $"SELECT ordering, message FROM journal WHERE {where}",
        row => (row.GetInt64(0), (byte[])row.GetValue(1)), values);

    /// <summary>When the newest event of all was stored; null where there is none.</summary>
    public static DateTimeOffset? NewestInstant(this Database journal) => journal.UseNow<DateTimeOffset?>(connection =>
        connection.Has("journal")
        && connection.Scalar("SELECT created FROM journal ORDER BY ordering DESC LIMIT 1") is long ticks and > 0
            ? new(ticks, TimeSpan.Zero)
            : null);

    /// <summary>Changes what <see cref="NewestInstant"/> returns.</summary>
    public static void SetNewestInstant(this DbConnection connection, DateTimeOffset at) => connection.Run(
        "UPDATE journal SET created = @p1 WHERE ordering = (SELECT MAX(ordering) FROM journal)", at.UtcTicks);

    /// <summary>Entities that lack an event before their newest one. It reads the whole index.</summary>
    public static List<string> Incomplete(this Database journal) => journal.UseNow(connection =>
        !connection.Has("journal") ? [] : connection.Rows(IncompleteQuery("true"), row => row.GetString(0)));

    /// <summary>The same for one organization, at the cost of its own events.</summary>
    public static List<string> IncompleteOf(this Database journal, TenantId tenant) => journal.UseNow(connection =>
        connection.Rows(IncompleteQuery(IsOwn(connection)), row => row.GetString(0), tenant.Value));

    /// <inheritdoc cref="Incomplete"/>
    public static string IncompleteQuery(string where) => $"SELECT persistence_id FROM journal WHERE {where} "
        + "GROUP BY 1 HAVING count(*) <> max(sequence_number) ORDER BY 1";

    /// <summary>The organization in a persistence ID, written as the journal's index has it.</summary>
    public static string OwnerOf(this Database journal, string column = "persistence_id") =>
        OwnerOf(journal.IsFile, column);

    /// <summary>The same for a file of SQLite, or else for PostgreSQL.</summary>
    public static string OwnerOf(bool isFile, string column = "persistence_id") =>
        isFile ? $"substr({column}, 1, instr({column}, '/') - 1)" : $"split_part({column}, '/', 1)";

    /// <summary>For SQLite: an organization's entities of one kind.</summary>
    public static List<EntityId> EntitiesOf(this DbConnection connection, TenantId tenant, string kind) =>
        connection.Rows("SELECT DISTINCT persistence_id FROM journal WHERE persistence_id GLOB @p1",
            row => EntityId.Parse(row.GetString(0)), $"{tenant}/{kind}/*");

    /// <summary>The events of one kind of entity in all organizations, oldest first and not decoded.</summary>
    internal static IEnumerable<(long Offset, EntityId Entity, string Manifest, byte[] Json)> EventsOfKind(
        this Database journal, string kind)
    {
        for (var page = After(0); page is [.., var last]; page = After(last.Offset))
            foreach (var row in page) yield return row;

        List<(long Offset, EntityId, string, byte[])> After(long offset) => journal.Use(connection => connection.Rows(
            $"""
            SELECT ordering, persistence_id, manifest, message FROM journal
            WHERE ordering > @p1 AND persistence_id LIKE '%/{kind}/%' ORDER BY ordering LIMIT 1000
            """,
            row => (row.GetInt64(0), EntityId.Parse(row.GetString(1)), row.GetString(2), (byte[])row.GetValue(3)),
            offset));
    }

    /// <summary>Those of some entities that have events. Much cheaper than starting each to ask it.</summary>
    internal static List<EntityId> Existing(this Database journal, IReadOnlyList<EntityId> entities)
    {
        using var connection = journal.Open();
        return connection.Existing(entities);
    }

    /// <inheritdoc cref="Existing(Database, IReadOnlyList{EntityId})"/>
    public static List<EntityId> Existing(this DbConnection connection, IReadOnlyList<EntityId> entities)
    {
        if (entities is []) return [];
        var names = string.Join(", ", entities.Select((_, place) => $"@p{place + 1}"));
        return connection.Rows($"SELECT DISTINCT persistence_id FROM journal WHERE persistence_id IN ({names})",
            row => EntityId.Parse(row.GetString(0)), [.. entities.Select(id => $"{id}")]);
    }

    /// <summary>
    /// Whether the plugin must make its table. In PostgreSQL it would also alter a table that is there, which waits for
    /// every reader, such as a backup, while every writer of every member waits behind it.
    /// </summary>
    internal static bool NeedsTable(this Database journal) =>
        // In a file the table and its index are not made in one transaction.
        !journal.UseNow(connection => connection.Has(journal.IsFile ? "journal_uq" : "journal"));

    private static string OwnerIn(DbConnection connection) => OwnerOf(connection is SqliteConnection);

    private static string IsOwn(DbConnection connection) => $"{OwnerIn(connection)} = @p1";
}
