using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Books;

/// <summary>Tables that follow the journal of one organization beside its books. One thread at a time calls.</summary>
public interface IJournalTables
{
    /// <summary>Forgets what was taken and not stored.</summary>
    /// <returns>How far they are written.</returns>
    JournalMark Open();

    /// <summary>Empties them, because they were made from another journal.</summary>
    void Clear();

    /// <summary>Sees the next event.</summary>
    void Take(JournalEntry entry);

    /// <summary>Writes all that was taken, and the mark, in one transaction. It can be tried again.</summary>
    /// <param name="mark">Null if they have seen no new event.</param>
    /// <returns>False if they are not as this writer left them, and must be opened again.</returns>
    bool TryStore(JournalMark? mark);
}
