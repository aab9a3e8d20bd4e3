using System.Data.Common;
using System.Text.Json;

namespace Growr.Actors.Common;

/// <summary>Reads the new events of some types: one statement for any number of entities.</summary>
public sealed class JournalTails(Database database, WireSerializer wire, Type[] types)
{
    private volatile bool _hasTable;

    /// <param name="known">For each entity, the number of its last event that need not be read.</param>
    /// <returns>
    /// In the order of each entity. Its last row has no event, but the number from which to go on the next time.
    /// </returns>
    /// <exception cref="StorageException">The database is away.</exception>
    public List<(EntityId Entity, long Seq, object? Event)> Read(Dictionary<string, long> known) =>
        database.Use(connection => Read(connection, known));

    private List<(EntityId, long, object?)> Read(DbConnection connection, Dictionary<string, long> known)
    {
        // The journal makes its table when it is first used.
        if (!_hasTable && !(_hasTable = connection.Has("journal")))
            return [];
        var manifests = string.Join(", ", types.Select(type => $"'{wire.Types.Of(type).Manifest}'"));
        return connection.Rows<(EntityId, long, object?)>(
            $"""
            WITH known (id, seq) AS ({KnownQuery})
            SELECT id, sequence_number, 0, manifest, message FROM known CROSS JOIN journal
            WHERE persistence_id = id AND sequence_number > seq AND manifest IN ({manifests})
            UNION ALL
            SELECT id, coalesce((SELECT max(sequence_number) FROM journal WHERE persistence_id = id), 0), 1, NULL, NULL
            FROM known
            ORDER BY 2, 3
            """,
            row =>
                (
                    EntityId.Parse(row.GetString(0)),
                    row.GetInt64(1),
                    row.IsDBNull(3) ? null : wire.FromBinary((byte[])row.GetValue(4), row.GetString(3))
                ),
            database.IsFile ? [JsonSerializer.Serialize(known)] : [known.Keys.ToArray(), known.Values.ToArray()]
        );
    }

    private string KnownQuery =>
        database.IsFile ? "SELECT key, value FROM json_each(@p1)" : "SELECT * FROM unnest(@p1, @p2)";
}
