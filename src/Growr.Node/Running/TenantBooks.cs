using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Node.Clustering;

namespace Growr.Node.Running;

/// <summary>The books of one organization, open and following its journal.</summary>
public sealed class TenantBooks
{
    // After a crash, the books lack fewer events than this. After an interrupted rebuild, they lack more.
    private const int BacklogEvents = 100;

    private readonly TenantId _tenant;

    // Nobody while another member of a cluster writes them.
    private volatile IActorRef _writer = ActorRefs.Nobody;

    // A new book must see the whole journal. It has another writer, so that lists do not wait for it.
    private IActorRef? _furtherWriter;
    private Func<IReadOnlyList<BookHandle>, IActorRef>? _newFurtherWriter;
    private readonly Lock _further = new();
    private readonly Signal _writerEnded = new();
    private volatile bool _isRebuilt;
    private Func<bool> _hadBacklog = () => false;
    private Task _takingOver = Task.CompletedTask;

    private TenantBooks(TenantId tenant, OpenedBooks opened) =>
        (_tenant, Handles, OutOfService) = (tenant, opened.Handles, opened.OutOfService);

    /// <summary>The journal's offset up to which its books were written when they were opened.</summary>
    public long WrittenTo { get; private init; }

    public IReadOnlyList<BookHandle> Handles { get; }

    /// <summary>Whether another member has written them before, and made promises that are not known here.</summary>
    internal bool IsTakenOver { get; set; }

    /// <summary>Whether their organization has arrived while this process ran.</summary>
    internal bool IsTakenIn { get; set; }

    /// <summary>Books that are neither read nor written until somebody mends them.</summary>
    public IReadOnlyList<BookOutOfService> OutOfService { get; }

    /// <summary>
    /// Opens the books of an organization, to be read. A sandbox has no public ones, and shares none.
    /// </summary>
    /// <exception cref="IOException">A core cannot be opened; the message says how to mend it.</exception>
    public static async Task<TenantBooks> OpenAsync(IActorRef feeds, Organization organization, bool sharesFull)
    {
        var (tenant, isSandbox) = (organization.Id, organization.IsSandbox);
        var kinds = AllBooks.Kinds.Where(kind => !(kind.IsPublic && isSandbox));
        var opened = await BookCores.OpenAsync(feeds, tenant, kinds, sharesFull && !isSandbox, organization.BookEdition);
        var writtenTo = opened.Handles.Select(book => BookWriter.OffsetOf(book.Core)).DefaultIfEmpty().Max();
        return new TenantBooks(tenant, opened) { WrittenTo = writtenTo };
    }

    /// <summary>From now on they follow the organization's journal, until <see cref="OnlyRead"/>.</summary>
    public TenantBooks Write(
        IActorRefFactory place, IActorRef feeds, JournalReader journal, IJournalTables? tables, PublicationPause? pause)
    {
        // In a cluster the previous writer may still be ending.
        var name = IsTakenOver ? null : $"books-{_tenant}";
        var memory = BooksMemory.Plain with { Tables = tables };
        _newFurtherWriter = books => place.ActorOf(
            BooksActor.Supervised(_tenant, books, AllBooks.Fold, feeds, journal, null, new("further", null)));
        _writer = place.ActorOf(
            BooksActor.Supervised(_tenant, Handles, AllBooks.Fold, feeds, journal, pause, memory), name);
        if (IsTakenOver) _takingOver = AskAsync(new BooksQueries.AwaitEarlier(), TakeOverTimeMax);
        else _hadBacklog = () => journal.Read(_tenant, WrittenTo, BacklogEvents).Count == BacklogEvents;
        return this;
    }

    /// <summary>Whether they are written here.</summary>
    internal bool IsWritten => !_writer.IsNobody();

    /// <summary>Ends their writer. Those who wait for it are told to ask again.</summary>
    internal void OnlyRead()
    {
        _writer.Tell(PoisonPill.Instance);
        _writer = ActorRefs.Nobody;
        lock (_further)
        {
            _furtherWriter?.Tell(PoisonPill.Instance);
            (_furtherWriter, _newFurtherWriter) = (null, null);
        }
        _writerEnded.Raise();
    }

    /// <summary>Reads a book by its name, the full one or the public one.</summary>
    /// <exception cref="CoreOutOfServiceException">The book is out of service.</exception>
    public BookReader Read(string name, bool isPublic = false)
    {
        var stopped = OutOfService.FirstOrDefault(book => book.Kind.Name == name && book.Kind.IsPublic == isPublic);
        if (stopped is not null) throw new CoreOutOfServiceException(stopped.Message);
        return Handles.First(handle => handle.Kind.Name == name && handle.Kind.IsPublic == isPublic).Read();
    }

    /// <summary>
    /// What a book says, or nothing while it is out of service: for who looks through the books of all organizations,
    /// whom one must not keep from the others.
    /// </summary>
    public IReadOnlyList<T> ReadIfSound<T>(string name, Func<BookReader, IEnumerable<T>> read, bool isPublic = false)
    {
        try { return [.. read(Read(name, isPublic))]; }
        catch (CoreOutOfServiceException) { return []; }
    }

    /// <summary>
    /// Who reads after <see cref="CaughtUpAsync"/> from now on sees an entity's events up to a version.
    /// </summary>
    public void Promise(EntityId entity, long version) => _writer.Tell(new BooksCommands.Promise(entity, version));

    /// <summary>Waits until the books show everything that was promised.</summary>
    /// <exception cref="AskTimeoutException">They cannot yet, or are written elsewhere now; ask again.</exception>
    public Task CaughtUpAsync() => IsTakenOver ? WholeAsync() : AwaitAsync(new BooksQueries.AwaitPromised());

    /// <summary>The same for somebody of no organization, who reads copies of books that others write.</summary>
    internal Task CaughtUpIfHereAsync() => IsWritten ? CaughtUpAsync() : Task.CompletedTask;

    /// <summary>Waits until they show an entity's events up to a version.</summary>
    /// <inheritdoc cref="CaughtUpAsync"/>
    internal Task RequireShownAsync(EntityId entity, long version) =>
        AwaitAsync(new BooksQueries.AwaitEntry(entity, version));

    /// <summary>Waits until they also show everything that was stored before their writer started.</summary>
    /// <inheritdoc cref="CaughtUpAsync"/>
    internal Task WholeAsync() => AwaitAsync(new BooksQueries.AwaitEarlier());

    /// <summary>Waits while books that were opened empty or far behind catch up, unless they cannot.</summary>
    /// <exception cref="AskTimeoutException">That takes longer; ask again.</exception>
    internal async Task RebuiltAsync()
    {
        if (_isRebuilt) return;
        var isBehind = WrittenTo == 0 || _hadBacklog();
        _isRebuilt = !isBehind || await AskAsync(new BooksQueries.AwaitEarlier(), Deadline) is not BooksReplies.Failing;
    }

    /// <summary>Has further books written for as long as these are, and waits until they have caught up.</summary>
    /// <inheritdoc cref="CaughtUpAsync"/>
    internal async Task WriteAlsoAsync(IReadOnlyList<BookHandle> books)
    {
        IActorRef writer;
        lock (_further) writer = (_furtherWriter ??= _newFurtherWriter?.Invoke(books)) ?? ActorRefs.Nobody;
        await AwaitAsync(new BooksCommands.WriteAlso(books), writer);
        await AwaitAsync(new BooksQueries.GetStates(WaitsForBacklog: true), writer);
    }

    /// <summary>Waits until books and tables show everything that was stored before.</summary>
    /// <inheritdoc cref="CaughtUpAsync"/>
    internal Task ListedAsync() => AwaitAsync(new BooksQueries.GetStates(WaitsForBacklog: true));

    /// <summary>The states of the organization's entities, with everything that was stored before.</summary>
    /// <returns>Null while the books are far behind the journal, fail, or are written elsewhere.</returns>
    internal async Task<JournalFold?> StatesAsync() =>
        (await AskAsync(new BooksQueries.GetStates(WaitsForBacklog: false), Deadline) as BooksReplies.States)?.Fold;

    private async Task AwaitAsync(object query, IActorRef? of = null)
    {
        if (await AskAsync(query, Deadline, of) is BooksReplies.Failing)
            throw new AskTimeoutException("The books cannot be brought up to date at the moment.");
    }

    private async Task<object> AskAsync(object query, TimeSpan deadline, IActorRef? of = null)
    {
        var (ended, writer) = (_writerEnded.Next, of ?? _writer);
        if (writer.IsNobody()) return new BooksReplies.Failing();
        var answer = writer.Ask<object>(query, deadline);
        return await Task.WhenAny(answer, ended) == answer ? await answer : new BooksReplies.Failing();
    }

    /// <summary>Ends when whoever writes the books has answered, however much there is left to write.</summary>
    /// <exception cref="AskTimeoutException">There is no answer.</exception>
    internal Task AnswerAsync() => AskAsync(new BooksQueries.GetBooks(), Deadline);

    /// <summary>
    /// Waits until the books show what a command's answer promised. It is stored, so nobody waits for long: where they
    /// are late, the next <see cref="CaughtUpAsync"/> waits for it.
    /// </summary>
    public async Task ShowAsync(EntityId entity, long version)
    {
        if (!IsWritten) return;
        try
        {
            // A new home reads a long journal for seconds. Lists wait for that; the answer to a command need not.
            var time = _takingOver.IsCompleted ? ShowTime : ShowTimeInTakeOver;
            if (await AskAsync(new BooksQueries.AwaitEntry(entity, version), time) is BooksReplies.CaughtUp) return;
        }
        catch (AskTimeoutException) { }     // they are late
        Promise(entity, version);
    }

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ShowTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ShowTimeInTakeOver = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan TakeOverTimeMax = TimeSpan.FromMinutes(10);
}
