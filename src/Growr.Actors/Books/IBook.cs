using Growr.Actors.Common;

namespace Growr.Actors.Books;

/// <summary>
/// What one book says about the journal. Pure: the same entries in the same order always give the same rows, so that a book
/// can be rebuilt byte for byte. Its fields go into checkpoints, so it keeps in <c>Items</c> what grows with the loans.
/// </summary>
public interface IBook
{
    /// <summary>Rows to write because of one event. The rows of one event become visible together.</summary>
    IEnumerable<BookRow> Project(JournalEntry entry);

    /// <summary>
    /// Sees an event whose rows are written already. The book remembers the same as after <see cref="Project"/>.
    /// </summary>
    void Replay(JournalEntry entry) => _ = Project(entry).ToList();
}

/// <summary>One of the books of a tenant.</summary>
/// <param name="Name">The domain: projects, loans, funding or payments.</param>
/// <param name="IsPublic">Whether strangers may replicate it. A public book is built from allow-lists only.</param>
/// <param name="Open">Makes the book that has seen nothing yet.</param>
public sealed record BookKind(string Name, bool IsPublic, Func<IBook> Open)
{
    /// <summary>The name of its core, where that does not follow from the organization. The core stores it.</summary>
    public string? CoreName { get; init; }
}

/// <summary>One event of a tenant's journal with the state it led to.</summary>
/// <param name="EntityId">Whose event.</param>
/// <param name="Seq">Its number within the entity, from 1.</param>
/// <param name="Event">What happened.</param>
/// <param name="State">The entity's state after the event, as its own rules fold it.</param>
/// <param name="Offset">Place in the whole journal; grows, with gaps.</param>
public sealed record JournalEntry(EntityId EntityId, long Seq, IDomainEvent Event, object State, long Offset)
{
    /// <summary>What the entity shows of this state, once a book has asked: several books need the same.</summary>
    internal object? View { get; set; }
}
