using System.Data.Common;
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
    private const int EventsPerCheckpoint = 500;

    private readonly CheckpointPace _pace = new(EventsPerCheckpoint, TimeProvider.System);
    private readonly CheckpointStore? _store;
    private readonly Checkpoint? _checkpoint;
    private readonly IJournalTables? _tables;
    private readonly int? _generation;
    private bool _areTablesLost;

    // Null if the tables could not be opened.
    private long? _listed;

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
        // Where the journal is in the same database, books cannot go on without it either.
        if (store is { Database.IsFile: true }) UnlessFailing(() => _listed = OpenTables());
        else _listed = OpenTables();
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

    public bool IsCheckpointDue => _pace.IsDue(Unsaved);

    /// <summary>Events since the tables were written.</summary>
    public int Unlisted { get; private set; }

    /// <summary>Whether the tables were changed under it, or their file was replaced by an empty one.</summary>
    public bool IsOutdated => _areTablesLost || _generation != _store?.Database.Generation;

    /// <summary>Why the tables or the checkpoint were not written the last time. The books go on.</summary>
    public DbException? Fault { get; private set; }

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
        Unlisted = 0;
        UnlessFailing(() =>
        {
            if (_listed is null) OpenTables();
            if (_listed is { } listed && _tables?.TryStore(Offset > listed ? Mark() : null) != false)
                _listed = Math.Max(listed, Offset);
            else _areTablesLost = true;
        });
    }

    /// <summary>Stores a checkpoint, unless a book has rows that its core lacks, or the tables are behind.</summary>
    public void Save()
    {
        if (Books.Exists(book => book.Writer.HasPendingBlocks)) return;
        Unsaved = 0;
        _pace.NoteSaved();
        List();
        if (Fault is not null || IsOutdated) return;
        var values = new Dictionary<string, object>();
        Fold.Save(values);
        foreach (var (handle, writer) in Books)
            (values[$"{handle.Key}"], values[LengthName(handle)]) = (writer.Book, writer.Expected.LengthBlocks);
        UnlessFailing(() => _checkpoint?.Store(Mark(), values));
    }

    /// <inheritdoc cref="Checkpoint.GiveUp"/>
    public void GiveUp(CheckpointException fault) => _checkpoint?.GiveUp(fault);

    /// <returns>How far they are written.</returns>
    private long OpenTables()
    {
        var mark = _tables?.Open() ?? JournalMark.Start;
        if (_tables is null || mark.Fits(_store!.Database.Journal)) return mark.Offset;
        _tables.Clear();
        return 0;
    }

    private void UnlessFailing(Action write)
    {
        Fault = null;
        try { write(); }
        catch (DbException fault) { Fault = fault; }
    }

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
