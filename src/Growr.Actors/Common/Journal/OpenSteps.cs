using System.Data.Common;

namespace Growr.Actors.Common;

/// <summary>
/// Knows which entities have a process step open, without reading the whole journal each time: a table beside it has those that were found, and how far it was
/// read. The newest event of an entity with an open step carries <see cref="EventTagger.OpenStep"/>; any other newest event says that it has none.
/// </summary>
internal sealed class OpenSteps(Database database)
{
    /// <summary>Reads what was stored since the last time.</summary>
    /// <returns>The persistence ids of entities with an open step.</returns>
    public IReadOnlyList<string> Find(CancellationToken stop)
    {
        if (database.NewestOffset() == 0)
            return [];
        using var connection = database.OpenForWriting();
        MakeTable(connection);
        var readTo = connection
            .Rows("SELECT ordering FROM open_steps WHERE persistence_id = @p1", row => row.GetInt64(0), ReadTo)
            .FirstOrDefault();
        for (var from = readTo - LateMax; ;)
        {
            stop.ThrowIfCancellationRequested();
            var events = connection.Rows(
                "SELECT ordering, persistence_id, tags FROM journal WHERE ordering > @p1 ORDER BY ordering LIMIT @p2",
                row =>
                    (
                        Ordering: row.GetInt64(0),
                        Entity: row.GetString(1),
                        IsOpen: !row.IsDBNull(2) && row.GetString(2).Contains(Tag, StringComparison.Ordinal)
                    ),
                from,
                EventsPerReadMax
            );
            if (events.Count == 0)
                break;
            from = events[^1].Ordering;
            Remember(
                connection,
                events.GroupBy(one => one.Entity).Select(entity => entity.Last()),
                Math.Max(from, readTo)
            );
        }
        return connection.Rows(
            "SELECT persistence_id FROM open_steps WHERE persistence_id <> @p1 ORDER BY ordering",
            row => row.GetString(0),
            ReadTo
        );
    }

    /// <summary>Notes entities whose step is open at an offset.</summary>
    public static void Add(DbConnection connection, IEnumerable<string> entities, long offset)
    {
        MakeTable(connection);
        foreach (var entity in entities) connection.Run(Note, entity, offset);
    }

    private static void MakeTable(DbConnection connection) => connection.Run("""
        CREATE TABLE IF NOT EXISTS open_steps
            (persistence_id VARCHAR(255) NOT NULL PRIMARY KEY, ordering BIGINT NOT NULL)
        """);

    // Short, because the journal waits meanwhile.
    private static void Remember(
        DbConnection connection,
        IEnumerable<(long Ordering, string Entity, bool IsOpen)> newest,
        long readTo
    )
    {
        var known = connection.Rows("SELECT persistence_id FROM open_steps", row => row.GetString(0)).ToHashSet();
        var changed = newest.Where(one => one.IsOpen || known.Contains(one.Entity));
        using var transaction = connection.BeginTransaction();
        // Another member of a cluster may have read further meanwhile. The first row makes members take turns.
        foreach (var (ordering, entity, isOpen) in changed.Prepend((readTo, ReadTo, true)))
            connection.Run(
                isOpen ? Note : "DELETE FROM open_steps WHERE persistence_id = @p1 AND ordering <= @p2",
                entity,
                ordering
            );
        transaction.Commit();
    }

    private const string Note = """
        INSERT INTO open_steps (persistence_id, ordering) VALUES (@p1, @p2)
        ON CONFLICT (persistence_id) DO UPDATE SET ordering = excluded.ordering
        WHERE open_steps.ordering < excluded.ordering
        """;

    // No entity is called so.
    private const string ReadTo = "";
    public const string Tag = $";{EventTagger.OpenStep};";
    private const int EventsPerReadMax = 10_000;

    // PostgreSQL numbers events before they are committed: one may appear behind those that were read.
    private const int LateMax = 1_000;
}
