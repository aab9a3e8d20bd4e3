using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Clustering;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Node.Running;

/// <summary>
/// The books of one organization, following its journal. They can be read at any time. A large node starts with them
/// closed, which means that their writer starts when it is first needed.
/// </summary>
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
    private readonly Lock _turn = new();

    // Null unless they are closed.
    private volatile Action? _startWriter;
    private Task? _opening;
    private readonly Signal _writerEnded = new();
    private volatile bool _isRebuilt;
    private bool _wereClosed;
    private Func<bool> _hadBacklog = () => false;
    private Task _takingOver = Task.CompletedTask;

    internal TenantBooks(TenantId tenant, TenantCores cores) => (_tenant, Cores) = (tenant, cores);

    internal TenantCores Cores { get; }

    /// <inheritdoc cref="TenantCores.WrittenTo"/>
    public long WrittenTo => Cores.WrittenTo;

    /// <summary>The books in service that this process keeps.</summary>
    public IReadOnlyList<BookHandle> Handles => Cores.Here.Handles;

    internal bool IsClosed => _startWriter is not null;

    /// <summary>Whether <see cref="RebuiltAsync"/> is known to have nothing to wait for.</summary>
    internal bool IsRebuilt => _isRebuilt;

    /// <summary>Whether another member has written them before, and made promises that are not known here.</summary>
    internal bool IsTakenOver { get; set; }

    /// <summary>Whether their organization has arrived while this process ran.</summary>
    internal bool IsTakenIn { get; set; }

    /// <summary>Books that are neither read nor written until somebody mends them.</summary>
    public IReadOnlyList<BookOutOfService> OutOfService => Cores.Here.OutOfService;

    /// <summary>From now on they follow the organization's journal, until <see cref="OnlyRead"/>.</summary>
    /// <param name="node">Has the actors and the journal.</param>
    /// <param name="isClosed">Whether that begins only with <see cref="OpenAsync"/>.</param>
    internal TenantBooks Write(GrowrNode node, bool isClosed = false)
    {
        // Books that are being closed must not take the events of a backup.
        if (IsWritten || node.Guard.IsGoingBack(_tenant)) return this;
        if (!IsTakenOver)
            _hadBacklog = () => node.Journal.Read(_tenant, WrittenTo, BacklogEvents).Count == BacklogEvents;
        if (isClosed) _startWriter = () => StartWriter(node);
        else StartWriter(node);
        _wereClosed = isClosed;
        return this;
    }

    /// <summary>
    /// Starts the writer of closed books, and waits until it has read the journal. A crash may have left them without
    /// the last events, and reading on finds an event that is damaged. After a fault, the next call tries again.
    /// </summary>
    /// <exception cref="IOException">A core cannot be opened.</exception>
    internal Task OpenAsync()
    {
        if (!IsClosed) return Task.CompletedTask;
        lock (_turn)
            return _opening is { IsFaulted: false } ? _opening : _opening = Task.Run(OpenOnceAsync);
    }

    /// <summary>Whether they are written here.</summary>
    internal bool IsWritten => IsClosed || !_writer.IsNobody();

    /// <summary>Ends their writer. Those who wait for it are told to ask again.</summary>
    internal void OnlyRead()
    {
        lock (_turn)
        {
            _startWriter = null;
            _writer.Tell(PoisonPill.Instance);
            _writer = ActorRefs.Nobody;
            _furtherWriter?.Tell(PoisonPill.Instance);
            (_furtherWriter, _newFurtherWriter) = (null, null);
        }
        _writerEnded.Raise();
    }

    /// <summary>Reads a book by its name, the full one or the public one.</summary>
    /// <exception cref="CoreOutOfServiceException">The book is out of service.</exception>
    public BookReader Read(string name, bool isPublic = false)
    {
        var (handles, outOfService) = Cores.With(name, isPublic, IsWritten ? TimeSpan.Zero : KeptForReaders);
        if (handles.FirstOrDefault(book => IsWanted(book.Kind)) is { } found) return found.Read();
        throw new CoreOutOfServiceException(
            outOfService.FirstOrDefault(book => IsWanted(book.Kind))?.Message ?? $"{_tenant} has no book {name} here.");

        bool IsWanted(BookKind kind) => kind.Name == name && kind.IsPublic == isPublic;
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
    public Task CaughtUpAsync() =>
        IsTakenOver || _wereClosed ? WholeAsync() : AwaitAsync(new BooksQueries.AwaitPromised());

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
        await Cores.OpenAsync();
        var isBehind = WrittenTo == 0 || _hadBacklog();
        _isRebuilt = !isBehind || await AskAsync(new BooksQueries.AwaitEarlier(), Deadline) is not BooksReplies.Failing;
    }

    /// <summary>Has further books written for as long as these are, and waits until they have caught up.</summary>
    /// <inheritdoc cref="CaughtUpAsync"/>
    internal async Task WriteAlsoAsync(IReadOnlyList<BookHandle> books)
    {
        await OpenAsync();
        IActorRef writer;
        lock (_turn) writer = (_furtherWriter ??= _newFurtherWriter?.Invoke(books)) ?? ActorRefs.Nobody;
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

    private void StartWriter(GrowrNode node)
    {
        // In a cluster the previous writer may still be ending.
        var name = IsTakenOver ? null : $"books-{_tenant}";
        var tables = node.Services.GetService<Func<TenantId, IJournalTables>>()?.Invoke(_tenant);
        _newFurtherWriter = books => node.Actors.ActorOf(WriterOf(books, pause: null, new("further", null)));
        _writer = node.Actors.ActorOf(
            WriterOf(Handles, node.Folder.Pause, BooksMemory.Plain with { Tables = tables }), name);
        if (IsTakenOver) _takingOver = AskAsync(new BooksQueries.AwaitEarlier(), TakeOverTimeMax);

        Props WriterOf(IReadOnlyList<BookHandle> books, PublicationPause? pause, BooksMemory memory) =>
            BooksActor.Supervised(_tenant, books, AllBooks.Fold, node.Feeds, node.Journal, pause,
                memory with { SleepAfter = node.Settings.SleepAfter });
    }

    private async Task OpenOnceAsync()
    {
        await Cores.OpenAsync();
        lock (_turn) _startWriter?.Invoke();
        try
        {
            if (await AskWriterAsync(new BooksQueries.AwaitEarlier(), ShowTime) is not BooksReplies.Failing)
                _isRebuilt = true;
        }
        catch (AskTimeoutException) { }     // they are being rebuilt, and RebuiltAsync waits for that
        _startWriter = null;
    }

    private async Task AwaitAsync(object query, IActorRef? of = null)
    {
        if (await AskAsync(query, Deadline, of) is BooksReplies.Failing)
            throw new AskTimeoutException("The books cannot be brought up to date at the moment.");
    }

    private async Task<object> AskAsync(object query, TimeSpan deadline, IActorRef? of = null)
    {
        await OpenAsync();
        return await AskWriterAsync(query, deadline, of);
    }

    private async Task<object> AskWriterAsync(object query, TimeSpan deadline, IActorRef? of = null)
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
    private static readonly TimeSpan KeptForReaders = TimeSpan.FromHours(1);
    private static readonly TimeSpan ShowTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ShowTimeInTakeOver = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan TakeOverTimeMax = TimeSpan.FromMinutes(10);
}
