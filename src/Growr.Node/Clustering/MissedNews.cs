using System.Data.Common;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// Finds in the journal what <see cref="MemberNews"/> should have reported: one statement for all organizations.
/// PostgreSQL numbers events before they are committed, so each look covers the last minute again.
/// </summary>
/// <param name="database">Has the journal.</param>
/// <param name="newest">The journal's newest offset before the member read anything.</param>
/// <param name="clock">Measures the minute.</param>
internal sealed class MissedNews(Database database, long newest, TimeProvider clock)
{
    private readonly Queue<(long Offset, long Seen)> _ends = [];
    private long _from = newest - UnderWayMax;
    private HashSet<(string? Entity, long Offset)> _reported = [];
    private bool _hasTable;

    /// <returns>The entities that stored events since the last look.</returns>
    /// <exception cref="StorageException">The database is away; the next look misses nothing.</exception>
    public List<EntityId> Look()
    {
        var began = clock.GetTimestamp();
        var rows = database.Use(Read);
        var fresh = rows.Except(_reported).Select(row => row.Entity).OfType<string>().Select(EntityId.Parse).ToList();
        _reported = [.. rows];
        while (_ends.TryPeek(out var end) && clock.GetElapsedTime(end.Seen, began) > LateMax)
            _from = _ends.Dequeue().Offset;
        if (rows.Count > 0)
            _ends.Enqueue((rows.Max(row => row.Offset), clock.GetTimestamp()));
        return fresh;
    }

    private List<(string? Entity, long Offset)> Read(DbConnection connection)
    {
        _hasTable = _hasTable || connection.Has("journal");
        return _hasTable ? connection.GrownAfter(_from, MemberNews.Kinds) : [];
    }

    // The server ends a transaction whose writer is silent for some seconds.
    private static readonly TimeSpan LateMax = TimeSpan.FromMinutes(1);

    // How many later events can be visible while one is not committed yet.
    private const int UnderWayMax = 20_000;
}
