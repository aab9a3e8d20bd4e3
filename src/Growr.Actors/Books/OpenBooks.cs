using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Books;

/// <summary>
/// Books and tables that have seen the journal up to one offset. They go on from their checkpoint if all of them are
/// written at least so far. Otherwise they see the journal from its start, and each skips what it has.
/// </summary>
internal sealed class OpenBooks
{
    public const int EventsPerCheckpoint = 500;

    private readonly CheckpointStore? _store;
    private readonly Checkpoint? _checkpoint;
    private readonly IJournalTables? _tables;
    private readonly int? _generation;
    private long _listed;

    /// <param name="owner">Names the checkpoint.</param>
    /// <param name="handles">The books.</param>
    /// <param name="fold">Has seen nothing.</param>
    /// <param name="store">Null for neither checkpoints nor tables.</param>
    /// <param name="tables">Written beside the books.</param>
    public OpenBooks(
        EntityId owner, IEnumerable<BookHandle> handles, JournalFold fold, CheckpointStore? store,
        IJournalTables? tables = null)
    {
        (Fold, _store, _tables) = (fold, store, tables);
        if (tables?.Open() is { } mark)
            if (mark.Fits(store!.Database.Journal)) _listed = mark.Offset;
            else tables.Clear();
        _generation = store?.Database.Generation;
        foreach (var handle in handles) UnlessOutOfService(() => Books.Add(Open(handle, null)));
        _checkpoint = store?.Find(owner) is { } found && TryResume(found) ? found : store?.Begin(owner);
        Offset = _checkpoint?.Mark.Offset ?? 0;
    }

    public JournalFold Fold { get; }

    /// <summary>Those in service.</summary>
    public List<(BookHandle Handle, BookWriter Writer)> Books { get; private set; } = [];

    public long Offset { get; private set; }

    /// <summary>Events since the last checkpoint. A closed day counts as many, since it publishes many loans.</summary>
    public int Unsaved { get; private set; }

    /// <summary>Events since the tables were written.</summary>
    public int Unlisted { get; private set; }

    /// <summary>Whether the file with the checkpoint and the tables was replaced by an empty one.</summary>
    public bool IsOutdated => _generation != _store?.Database.Generation;

    public void Take(IReadOnlyList<StoredEvent> events)
    {
        foreach (var entry in Fold.Next(events))
        {
            Books.RemoveAll(book => !UnlessOutOfService(() => book.Writer.Add(entry)));
            if (entry.Offset > _listed) _tables?.Take(entry);
        }
        // No book follows credit records, but the tables must hear of one that is erased.
        foreach (var one in events.Where(one => one.Offset > _listed && one.Entity.Kind == EntityKinds.Records))
            _tables?.Take(new(one.Entity, one.Seq, one.Event, State: one.Event, one.Offset));
        Unsaved += events.Sum(one => one.Event is BusinessDayEvents.DayClosed ? EventsPerCheckpoint : 1);
        Unlisted += events.Count;
        if (events is [.., var last]) Offset = last.Offset;
    }

    /// <summary>Writes the tables.</summary>
    public void List()
    {
        if (Offset > _listed) _tables?.Store(Mark());
        (_listed, Unlisted) = (Math.Max(_listed, Offset), 0);
    }

    /// <summary>Stores a checkpoint, unless a book has rows that its core lacks.</summary>
    public void Save()
    {
        if (Books.Exists(book => book.Writer.HasPendingBlocks)) return;
        List();
        var values = new Dictionary<string, object>();
        Fold.Save(values);
        foreach (var (handle, writer) in Books)
            (values[$"{handle.Key}"], values[LengthName(handle)]) = (writer.Book, writer.Expected.LengthBlocks);
        _checkpoint?.Store(Mark(), values);
        Unsaved = 0;
    }

    /// <inheritdoc cref="Checkpoint.GiveUp"/>
    public void GiveUp(CheckpointException fault) => _checkpoint?.GiveUp(fault);

    private bool TryResume(Checkpoint checkpoint)
    {
        if (_tables is not null && _listed < checkpoint.Mark.Offset) return false;
        var resumed = new List<(BookHandle, BookWriter)>();
        foreach (var (handle, writer) in Books)
            if (checkpoint.Read(LengthName(handle), typeof(ulong)) as ulong? <= writer.Expected.LengthBlocks
                && checkpoint.Read($"{handle.Key}", writer.Book.GetType()) is IBook book)
                resumed.Add(Open(handle, book));
        if (resumed.Count < Books.Count || !Fold.TryResume(checkpoint)) return false;
        Books = resumed;
        return true;
    }

    private JournalMark Mark() => JournalMark.At(_store!.Database.Journal, Offset);

    private static (BookHandle, BookWriter) Open(BookHandle handle, IBook? book) =>
        (handle, new BookWriter(handle.Kind, handle.Core, handle.Encryption, book));

    private static string LengthName(BookHandle book) => $"{book.Key} length";

    // One book out of service must not keep the others from being written; the feeds have told why it is not.
    private static bool UnlessOutOfService(Action use)
    {
        try { use(); }
        catch (CoreOutOfServiceException) { return false; }
        return true;
    }
}
