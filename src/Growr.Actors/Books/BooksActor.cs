using Akka.Actor;
using Akka.Event;
using Akka.Pattern;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Books;

/// <summary>
/// Owns all books of one tenant: follows the tenant's journal, lets every book say its rows, and has the feeds append
/// them. Talks to the journal and to the catalog of feeds. A restart loses nothing: it reads the journal from the start
/// to know the states again, and every book skips what its core has already committed. While the journal or the feeds
/// fail, whoever waits is told so at once, and what was promised is remembered.
/// </summary>
/// <remarks>
/// LIMIT: every entity's state is held in memory while the tenant works. Its whole journal is read at start, and
/// again after it was idle.
/// </remarks>
public sealed class BooksActor : ReceiveActor, IWithTimers
{
    private const int EventsPerReadMax = 500;

    private readonly TenantId _tenant;
    private readonly List<BookHandle> _handles;
    private readonly List<BookHandle> _added = [];
    private readonly Func<JournalFold> _newFold;
    private readonly JournalReader _journal;
    private readonly IActorRef _feeds;
    private readonly PublicationPause? _pause;
    private readonly List<(BookHandle Handle, BookWriter Writer)> _books = [];
    private readonly Dictionary<EntityId, long> _promised = [];
    private readonly List<Waiting> _waiting = [];
    private readonly StateReaders _readers = new();
    private readonly BookProgress _progress = new();
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private JournalFold? _fold;
    private Task<IReadOnlyList<StoredEvent>>? _ahead;
    private long _events;
    private bool _hasReadAll;
    private bool _isUsed;
    private long _offset;
    private int _failedTries;
    private bool _isDraining;
    private bool _isWoken;
    private bool _isSoon;

    public BooksActor(
        TenantId tenant, IReadOnlyList<BookHandle> books, Func<JournalFold> fold, IActorRef feeds,
        JournalReader journal, PublicationPause? pause)
    {
        (_tenant, _handles, _newFold, _feeds, _journal, _pause) = (tenant, [.. books], fold, feeds, journal, pause);

        Receive<JournalWatch.Grew>(_ =>
        {
            _isUsed = true;
            DrainSoon();
        });
        Receive<Idle>(_ => RestIfIdle());
        Receive<Poll>(_ => Drain());
        Receive<Soon>(_ =>
        {
            _isSoon = false;
            if (!IsFailing) Drain();
        });
        Receive<Drained>(Continue);
        Receive<Status.Failure>(failure => TryLater(failure.Cause));
        Receive<BooksQueries.GetBooks>(_ => Sender.Tell(new BooksReplies.Books(books)));
        Receive<BooksCommands.Promise>(promise =>
            _promised[promise.EntityId] = Math.Max(promise.Version, _promised.GetValueOrDefault(promise.EntityId)));
        Receive<BooksQueries.AwaitEntry>(query => Await(new Waiting(
            Sender, [new(query.EntityId, query.Version)], new BooksReplies.CaughtUp(query.EntityId, query.Version))));
        Receive<BooksQueries.AwaitPromised>(_ => Await(new Waiting(Sender, [.. _promised], new BooksReplies.Kept())));
        Receive<BooksQueries.GetStates>(query =>
        {
            _isUsed = true;
            if (IsFailing) Sender.Tell(new BooksReplies.Failing());
            else _readers.Add(Sender, query);
            if (!IsFailing && !_isDraining) Drain();
        });
        Receive<BooksQueries.AwaitEarlier>(_ =>
            Await(new Waiting(Sender, [.. _promised], new BooksReplies.Kept()) { NeedsEarlier = true }));
        Receive<BooksCommands.WriteAlso>(also =>
        {
            _added.AddRange([.. also.Books.ExceptBy(_handles.Concat(_added).Select(one => one.Key), one => one.Key)]);
            Await(new Waiting(Sender, [.. _promised], new BooksReplies.Kept()) { NeedsEarlier = true });
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The books under a supervisor that starts them again, with backoff, from what the cores hold.</summary>
    public static Props Supervised(
        TenantId tenant, IReadOnlyList<BookHandle> books, Func<JournalFold> fold, IActorRef feeds,
        JournalReader journal, PublicationPause? pause = null) =>
        BackoffSupervisor.Props(Backoff.OnFailure(
            Props.Create(() => new BooksActor(tenant, books, fold, feeds, journal, pause)), "books",
            minBackoff: BackoffMin, maxBackoff: BackoffMax, randomFactor: 0.2, maxNrOfRetries: -1));

    protected override void PreStart()
    {
        _journal.Watch.Tell(new JournalWatch.Follow(_tenant), Self);
        // What had to wait is written then, also when nothing new happens.
        _ = _pause?.Over.PipeTo(Self, success: () => new Poll());
        Drain();
    }

    protected override void PostStop() => _progress.End();

    /// <summary>Begins with what the cores hold, and with the journal's first event.</summary>
    private void Open()
    {
        (_fold, _offset, _events) = (_newFold(), 0, 0);
        foreach (var handle in _handles)
            UnlessOutOfService(() => _books.Add((handle, new BookWriter(handle.Kind, handle.Core, handle.Encryption))));
    }

    /// <summary>Forgets the states; the next drain reads the journal from its start.</summary>
    private void Close()
    {
        (_fold, _ahead) = (null, null);
        _books.Clear();
    }

    /// <summary>A book must see every event, so all begin again.</summary>
    private void TakeAdded()
    {
        _handles.AddRange(_added);
        _added.Clear();
        _hasReadAll = false;
        Close();
    }

    /// <summary>An idle tenant takes no memory. The longer its journal takes to read, the longer it is kept.</summary>
    private void RestLater()
    {
        if (Timers.IsTimerActive(nameof(Idle))) return;
        if (!_isUsed && _events <= EventsPerReadMax) RestIfIdle();
        else Timers.StartSingleTimer(nameof(Idle), new Idle(), IdleMin + IdlePerEvent * Math.Min(_events, 100_000));
    }

    private void RestIfIdle()
    {
        if (_isUsed) RestLater();
        else if (!_isDraining && !_isSoon && _waiting.Count == 0) Close();
        _isUsed = false;
    }

    /// <summary>A moment later more events are there, and one read and one append take them all.</summary>
    private void DrainSoon()
    {
        _isWoken = true;
        if (_isDraining || IsFailing || _isSoon) return;
        _isSoon = true;
        _ = Task.Delay(Moment).PipeTo(Self, success: () => new Soon());     // finer than the actors' timers
    }

    private void Drain()
    {
        _isWoken = true;
        if (_isDraining) return;
        if (_added.Count > 0) TakeAdded();
        if (_fold is null) Open();
        // What was read ahead may lack the event that woke it.
        (_isDraining, _isWoken) = (true, _ahead is not null);
        if (_ahead is null) _readers.BeginRead();
        _progress.Begin();
        _ = DrainOnceAsync(_offset).PipeTo(Self);
    }

    private void Continue(Drained drained)
    {
        _isDraining = false;
        if (drained.Unread is { } cause)
        {
            TryAgain(cause);
            return;
        }
        (_offset, _failedTries) = (drained.Offset, 0);
        _hasReadAll |= !drained.HasMore;
        AnswerWaiting();
        _readers.EndRead(_fold!, drained.HasMore);
        if (drained.HasMore || _readers.AreWaiting) Drain();
        // The journal shows an event a moment after it is stored. Callers should not wait for the slow look.
        else if (_isWoken || _waiting.Count > 0) DrainSoon();
        else RestLater();
    }

    /// <summary>
    /// Reads the next events, has every book take them, and appends. Runs alone: nothing else touches the writers.
    /// </summary>
    private async Task<Drained> DrainOnceAsync(long from)
    {
        IReadOnlyList<StoredEvent> events;
        (var reading, _ahead) = (_ahead ?? ReadAsync(from), null);
        try { events = await reading; }
        catch (System.Data.Common.DbException away) { return new Drained(from, HasMore: false, away); }
        var hasMore = events.Count == EventsPerReadMax;
        // Public books are written up to what was restored, without anything that has to wait.
        var free = _pause is null ? events : [.. events.TakeWhile(stored => !_pause.Holds(stored.Offset))];
        if (free.Count > 0 && free.Count < events.Count) (events, hasMore) = (free, true);
        // Reading takes about as long as folding, so a long journal does both at once.
        if (hasMore) _ahead = ReadAsync(events[^1].Offset);
        _events += events.Count;
        foreach (var stored in events)
        {
            if (_fold!.Next(stored.Entity, stored.Seq, stored.Event, stored.Offset) is not { } entry) continue;
            _books.RemoveAll(book => !UnlessOutOfService(() => book.Writer.Add(entry)));
        }
        var due = _books.Where(book => book.Writer.HasPendingBlocks && !IsHeld(book));
        var stopped = await Task.WhenAll(due.Select(AppendAsync));
        _books.RemoveAll(book => stopped.Contains(book.Handle.Key));
        _progress.Written(events, hasMore);
        return new Drained(events.Count == 0 ? from : events[^1].Offset, hasMore, null);
    }

    private Task<IReadOnlyList<StoredEvent>> ReadAsync(long from) =>
        Task.Run(() => _journal.Read(_tenant, from, EventsPerReadMax));

    private bool IsHeld((BookHandle Handle, BookWriter Writer) book) =>
        book.Handle.Kind.IsPublic && _pause?.Holds(book.Writer.PendingOffset) == true;

    /// <summary>Nobody knows what the books hold now: they are opened again.</summary>
    private void TryLater(Exception cause)
    {
        _isDraining = false;
        Close();
        TryAgain(cause);
    }

    /// <summary>Tells everybody who waits. What was promised is kept once it works again.</summary>
    private void TryAgain(Exception cause)
    {
        if (!IsFailing)
            _log.Error(cause, "The books of {Tenant} could not be written and will be tried again: "
                + "{Cause}", _tenant, cause.Message);
        Timers.StartSingleTimer(nameof(Poll), new Poll(),
            TimeSpan.FromTicks(Math.Min(BackoffMax.Ticks, BackoffMin.Ticks << Math.Min(_failedTries++, 10))));
        AnswerWaiting();
        _readers.Fail();
    }

    /// <returns>The book's key when its core is out of service, and not to be written any more.</returns>
    private async Task<CoreKey?> AppendAsync((BookHandle Handle, BookWriter Writer) book)
    {
        var (handle, writer) = book;
        var append = new FeedCommands.Append(handle.Key, writer.PendingBlocks, writer.UserData, writer.Expected);
        var reply = await _feeds.Ask<object>(append, AppendDeadline);
        if (reply is FeedReplies.InQuarantine
            or FeedReplies.AppendRefused { Reason: AppendRefusal.InConflict or AppendRefusal.AnotherHeadExists })
            return handle.Key;
        if (reply is not FeedReplies.Appended) throw new InvalidOperationException($"book {handle.Kind.Name}: {reply}");
        writer.Committed();
        return null;
    }

    // One book out of service must not keep the others from being written; the feeds have told why it is not.
    private static bool UnlessOutOfService(Action use)
    {
        try { use(); }
        catch (CoreOutOfServiceException) { return false; }
        return true;
    }

    private void Await(Waiting waiting)
    {
        _waiting.Add(waiting);
        AnswerWaiting();
        if (_waiting.Count > 0) Drain();
    }

    private void AnswerWaiting()
    {
        if (_isDraining) return;
        foreach (var (entity, _) in _promised.Where(IsReached).ToList()) _promised.Remove(entity);
        foreach (var waiting in _waiting.Where(IsReached).ToList()) waiting.Asker.Tell(waiting.Answer);
        _waiting.RemoveAll(IsReached);
        if (!IsFailing) return;
        foreach (var waiting in _waiting) waiting.Asker.Tell(new BooksReplies.Failing());
        _waiting.Clear();
    }

    private bool IsFailing => _failedTries > 0;

    private bool IsReached(Waiting waiting) =>
        ((_hasReadAll && _added.Count == 0) || !waiting.NeedsEarlier) && waiting.Entries.All(IsReached);

    private bool IsReached(KeyValuePair<EntityId, long> entry) => (_fold?.SeqOf(entry.Key) ?? 0) >= entry.Value;

    private sealed record Waiting(IActorRef Asker, IReadOnlyList<KeyValuePair<EntityId, long>> Entries, object Answer)
    {
        public bool NeedsEarlier { get; init; }
    }

    private sealed record Idle;

    private sealed record Poll;

    private sealed record Soon;

    /// <param name="Offset">Up to which the events were read.</param>
    /// <param name="HasMore">Whether there may be more.</param>
    /// <param name="Unread">Why none could be.</param>
    private sealed record Drained(long Offset, bool HasMore, Exception? Unread);

    private static readonly TimeSpan BackoffMin = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan BackoffMax = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan IdleMin = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan IdlePerEvent = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan AppendDeadline = TimeSpan.FromSeconds(30);
}
