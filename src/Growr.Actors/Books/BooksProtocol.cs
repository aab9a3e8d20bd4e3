using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Books;

/// <summary>What a tenant's books are told.</summary>
public static class BooksCommands
{
    /// <summary>
    /// Somebody was answered that an entity has this version: lists read from now on show it. No answer.
    /// </summary>
    public sealed record Promise(EntityId EntityId, long Version);

    /// <summary>
    /// These books are written too, until the writer ends. For one that is new to it, the journal is read from its
    /// start. Answers <see cref="BooksReplies.Kept"/> once they have caught up.
    /// </summary>
    public sealed record WriteAlso(IReadOnlyList<BookHandle> Books);
}

/// <summary>What a tenant's books are asked.</summary>
public static class BooksQueries
{
    /// <summary>Which books there are. Answer: <see cref="BooksReplies.Books"/>.</summary>
    public sealed record GetBooks;

    /// <summary>
    /// Answers <see cref="BooksReplies.CaughtUp"/> once the books hold an entity's events up to a version.
    /// </summary>
    public sealed record AwaitEntry(EntityId EntityId, long Version);

    /// <summary>
    /// Answers <see cref="BooksReplies.Kept"/> once the books hold everything that was promised before.
    /// </summary>
    public sealed record AwaitPromised;

    /// <summary>
    /// Answers <see cref="BooksReplies.Kept"/> once the books also hold what was stored before their writer started.
    /// </summary>
    public sealed record AwaitEarlier;

    /// <summary>Answers <see cref="BooksReplies.States"/> once they and the tables show all that is stored.</summary>
    /// <param name="WaitsForBacklog">False to hear of none while the books are far behind the journal.</param>
    public sealed record GetStates(bool WaitsForBacklog);
}

/// <summary>What a tenant's books answer.</summary>
public static class BooksReplies
{
    public sealed record Books(IReadOnlyList<BookHandle> Handles);

    public sealed record CaughtUp(EntityId EntityId, long Version);

    public sealed record Kept;

    /// <summary>An actor remembers who asked it last, with the answer. That must not keep the states awake.</summary>
    public sealed class States(JournalFold? fold)
    {
        private readonly WeakReference _fold = new(fold);

        /// <summary>It goes on following the journal. Null while that is read from its start, or asleep.</summary>
        public JournalFold? Fold => (JournalFold?)_fold.Target;
    }

    /// <summary>
    /// The journal or the feeds fail at the moment, and nobody should wait. What was promised will be kept.
    /// </summary>
    public sealed record Failing;
}

/// <summary>What a writer of books keeps beside them.</summary>
/// <param name="Name">Tells its checkpoint from those of the tenant's other writers.</param>
/// <param name="Tables">Null for none.</param>
public sealed record BooksMemory(string Name, IJournalTables? Tables)
{
    public static readonly BooksMemory Plain = new("all", null);

    /// <inheritdoc cref="Sleep.After"/>
    public TimeSpan SleepAfter { get; init; } = Sleep.After;

    internal EntityId OwnerIn(TenantId tenant) => new(tenant, "books", Name);
}

/// <summary>The books of a tenant, as far as their cores are in service.</summary>
public sealed record OpenedBooks(IReadOnlyList<BookHandle> Handles, IReadOnlyList<BookOutOfService> OutOfService);

/// <summary>A book that is neither read nor written until somebody mends it.</summary>
/// <param name="Kind">What it says.</param>
/// <param name="Key">The core it stands in.</param>
/// <param name="Message">What happened and how to mend it.</param>
public sealed record BookOutOfService(BookKind Kind, CoreKey Key, string Message);

/// <summary>One open book of a tenant.</summary>
/// <param name="Kind">What it says.</param>
/// <param name="Key">The core it stands in; who has the key may read it.</param>
/// <param name="Core">Its committed blocks, readable from any thread; of a full book encrypted.</param>
/// <param name="Encryption">What hides the blocks of a full book; null for a public one.</param>
/// <param name="IsShared">Whether peers who know its key are given it.</param>
public sealed record BookHandle(
    BookKind Kind, CoreKey Key, ICoreReader Core, BlockEncryption? Encryption, bool IsShared)
{
    public BookReader Read() => new(Core, Encryption);
}
