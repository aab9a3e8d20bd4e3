using System.Security.Cryptography;

namespace Growr.Actors.Common.Checkpoints;

/// <summary>The last event that a checkpoint includes. Its hash tells one journal from another.</summary>
/// <param name="Offset">Place in the whole journal.</param>
/// <param name="Hash">Of the event as it is stored.</param>
public sealed record JournalMark(long Offset, string Hash)
{
    /// <summary>Before the first event.</summary>
    public static readonly JournalMark Start = new(0, "");

    /// <summary>The event at an offset; <see cref="Start"/> if there is none.</summary>
    public static JournalMark At(Database journal, long offset) =>
        offset == 0 ? Start : Find(journal, "ordering = @p1", offset);

    /// <summary>An event of an entity; <see cref="Start"/> if there is none.</summary>
    public static JournalMark Of(Database journal, string entity, long seq) =>
        Find(journal, "persistence_id = @p1 AND sequence_number = @p2", entity, seq);

    public bool Fits(Database journal) => At(journal, Offset) == this;

    private static JournalMark Find(Database journal, string condition, params ReadOnlySpan<object> values)
    {
        using var connection = journal.Open();
        return connection.Has("journal") && connection.MessagesWhere(condition, values) is [var found]
            ? new(found.Offset, Convert.ToHexStringLower(SHA256.HashData(found.Json)))
            : Start;
    }
}
