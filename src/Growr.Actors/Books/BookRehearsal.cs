using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Hypercore.Log;

namespace Growr.Actors.Books;

/// <summary>Does a little of what the writer of an organization's books does, and stores nothing.</summary>
public static class BookRehearsal
{
    private const int EventsMax = 200;

    /// <summary>Opens the checkpoint, replays the newest entities, and makes rows of the first events.</summary>
    public static void Run(ActorSystem system, JournalReader journal, TenantId tenant, IReadOnlyList<BookHandle> books)
    {
        var open = new OpenBooks(
            BooksMemory.Plain.OwnerIn(tenant), books, AllBooks.Fold().Following(journal),
            CheckpointStore.In(system));
        var newest = journal.Read(tenant, open.Offset - EventsMax, EventsMax);
        open.Fold.StatesOf([.. newest.Select(one => one.Entity).Distinct()]);

        var first = journal.Read(tenant, 0, EventsMax);
        foreach (var stored in first.Concat(newest)) WireSerializer.In(system).Digest(stored.Event);
        var entries = AllBooks.Fold().PassingHoles(journal.IsHoleAccepted).Next(first);
        using var memory = new MemoryCoreStorage();
        foreach (var book in books) entries.ForEach(new BookWriter(book.Kind, memory.Open(book.Key)).Add);
    }
}
