using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Event;
using Akka.Pattern;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Books;

/// <summary>
/// Owns all books of one tenant: follows the tenant's journal, lets every book say its rows, and has the feeds append
/// them. Talks to the journal and to the catalog of feeds. A restart loses nothing: see <see cref="OpenBooks"/>. While
/// the journal or the feeds fail, whoever waits is told so at once, and what was promised is remembered.
/// </summary>
public sealed class BooksActor : ReceiveActor, IWithTimers
{
    private const int EventsPerReadMax = 500;
    private const int UnlistedMax = 10_000;
    private const int UnsavedMax = 20_000;

    private readonly TenantId _tenant;
    private readonly List<BookHandle> _handles;
    private readonly List<BookHandle> _added = [];
    private readonly Func<JournalFold> _newFold;
    private readonly JournalReader _journal;
    private readonly IActorRef _feeds;
    private readonly PublicationPause? _pause;
    private readonly BooksMemory _memory;
    private readonly CheckpointStore? _checkpoints = CheckpointStore.In(Context.System);
    private readonly Dictionary<EntityId, long> _promised = [];
    private readonly List<Waiting> _waiting = [];
    private readonly StateReaders _readers = new();
    private readonly BookProgress _progress = new();
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private OpenBooks? _open;
    private Task<IReadOnlyList<StoredEvent>>? _ahead;
    private Dictionary<EntityId, long> _lookedUp = [];
    private long _drainedAt;
    private bool _hasReadAll;
    private bool _isUsed;
    private bool _isAsleep;
    private int _failedTries;
    private bool _isDraining;
    private bool _isWoken;
    private bool _isSoon;
    private bool _isMending;
    private bool _isUnstored;

    public BooksActor(
        TenantId tenant, IReadOnlyList<BookHandle> books, Func<JournalFold> fold, IActorRef feeds,
        JournalReader journal, PublicationPause? pause, BooksMemory memory)
    {
        _memory = memory;
        (_tenant, _handles, _newFold, _feeds, _journal, _pause) = (tenant, [.. books], fold, feeds, journal, pause);

        Receive<JournalWatch.Grew>(_ =>
        {
            _isUsed = true;
            DrainSoon();
        });
        Receive<Idle>(_ =>
        {
            // A checkpoint that was put off during a rush is stored before the books sleep.
            if (!_isUsed && !_isDraining && _open is { IsCheckpointDue: true }) Drain();
            else RestIfIdle();
        });
        Receive<Poll>(_ => Drain());
        Receive<Soon>(_ =>
        {
            _isSoon = false;
            if (!IsFailing && _isWoken) Drain();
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
        JournalReader journal, PublicationPause? pause = null, BooksMemory? memory = null) =>
        BackoffSupervisor.Props(Backoff.OnFailure(
            Props.Create(() => new BooksActor(tenant, books, fold, feeds, journal, pause, memory ?? BooksMemory.Plain)),
            "books",
            minBackoff: BackoffMin, maxBackoff: BackoffMax, randomFactor: 0.2, maxNrOfRetries: -1));

    protected override void PreStart()
    {
        _journal.Watch.Tell(new JournalWatch.Follow(_tenant), Self);
        // What had to wait is written then, also when nothing new happens.
        _ = _pause?.Over.PipeTo(Self, success: () => new Poll());
        Drain();
    }

    protected override void PostStop() => _progress.End();

    /// <summary>Forgets the states; the next drain begins at the checkpoint.</summary>
    private void Close() => (_open, _ahead) = (null, null);

    /// <summary>A book must see every event, so all begin again.</summary>
    private void TakeAdded()
    {
        _handles.AddRange(_added);
        _added.Clear();
        _hasReadAll = false;
        Close();
    }

    /// <summary>An idle tenant takes no memory.</summary>
    private void RestLater()
    {
        if (Timers.IsTimerActive(nameof(Idle))) return;
        if (_isUsed) Timers.StartSingleTimer(nameof(Idle), new Idle(), _memory.SleepAfter);
        else RestIfIdle();
    }

    private void RestIfIdle()
    {
        if (_isUsed) RestLater();
        else if (!_isDraining && !_isSoon && _waiting.Count == 0) FallAsleep();
        _isUsed = false;
    }

    private void FallAsleep()
    {
        if (_open is not null) Sleeps.Add(1);
        _isAsleep = true;
        Close();
    }

    /// <summary>Rounds that nobody waits for keep a distance, so that one read and one append take much.</summary>
    private void DrainSoon()
    {
        _isWoken = true;
        if (_isDraining || IsFailing || _isSoon) return;
        _isSoon = true;
        var left = (_waiting.Count > 0 ? Moment : BetweenRounds) - Stopwatch.GetElapsedTime(_drainedAt);
        // Finer than the actors' timers.
        _ = Task.Delay(left > TimeSpan.Zero ? left : TimeSpan.Zero).PipeTo(Self, success: () => new Soon());
    }

    private void Drain()
    {
        _isWoken = true;
        if (_isDraining) return;
        if (_isAsleep) Wakes.Add(1);
        _isAsleep = false;
        if (_added.Count > 0) TakeAdded();
        if (_open is { IsOutdated: true }) Close();
        // What was read ahead may lack the event that woke it.
        (_isDraining, _isWoken) = (true, _ahead is not null);
        if (_ahead is null) _readers.BeginRead();
        _progress.Begin();
        _drainedAt = Stopwatch.GetTimestamp();
        var awaited = _waiting.SelectMany(one => one.Entries).Concat(_promised).Select(one => one.Key).ToHashSet();
        var areRead = _readers.AreWaiting;
        _ = Task.Run(() => DrainOnceAsync(awaited, areRead)).PipeTo(Self);
    }

    private void Continue(Drained drained)
    {
        _isDraining = false;
        if (drained.Unread is { } cause)
        {
            TryAgain(cause);
            return;
        }
        (_failedTries, _isMending) = (0, _isMending && drained.HasMore);
        _hasReadAll |= !drained.HasMore;
        AnswerWaiting();
        if (!_open!.IsOutdated) AnswerReaders(_open, drained);
        if (drained.HasMore || _readers.AreWaiting) Drain();
        // The journal shows an event a moment after it is stored. Callers should not wait for the slow look.
        else if (_isWoken || _waiting.Count > 0) DrainSoon();
        else RestLater();
    }

    private void AnswerReaders(OpenBooks open, Drained drained)
    {
        if (open.Fault is { } fault && !_isUnstored)
            _log.Error(fault, "The checkpoints of {Tenant} could not be written and will be tried again", _tenant);
        _isUnstored = open.Fault is not null;
        _readers.EndRead(_isUnstored && _memory.Tables is not null ? null : open.Fold, drained.HasMore);
    }

    /// <summary>
    /// Reads the next events, has every book take them, and appends. Runs alone: nothing else touches the writers.
    /// </summary>
    private async Task<Drained> DrainOnceAsync(HashSet<EntityId> awaited, bool areRead)
    {
        var open = _open ??= new OpenBooks(
            _memory.OwnerIn(_tenant), _handles, _newFold().Following(_journal), _checkpoints, _memory.Tables);
        IReadOnlyList<StoredEvent> events;
        (var reading, _ahead) = (_ahead ?? ReadAsync(open.Offset), null);
        try { events = await reading; }
        catch (System.Data.Common.DbException away) { return new Drained(HasMore: false, away); }
        var hasMore = events.Count == EventsPerReadMax;
        // Public books are written up to what was restored, without anything that has to wait.
        var free = _pause is null ? events : [.. events.TakeWhile(stored => !_pause.Holds(stored.Offset))];
        if (free.Count > 0 && free.Count < events.Count) (events, hasMore) = (free, true);
        // Reading takes about as long as folding, so a long journal does both at once.
        if (hasMore) _ahead = ReadAsync(events[^1].Offset);
        open.Take(events);
        var due = open.Books.Where(book => book.Writer.HasPendingBlocks && !IsHeld(book));
        var stopped = await Task.WhenAll(due.Select(AppendAsync));
        open.Books.RemoveAll(book => stopped.Contains(book.Handle.Key));
        if ((areRead && !hasMore) || open.Unlisted >= UnlistedMax) open.List();
        if (hasMore ? open.Unsaved >= UnsavedMax : open.IsCheckpointDue) open.Save();
        if (!hasMore) _lookedUp = awaited.ToDictionary(id => id, open.Fold.SeqOf);
        _progress.Written(events, hasMore);
        return new Drained(hasMore, null);
    }

    private Task<IReadOnlyList<StoredEvent>> ReadAsync(long from) =>
        Task.Run(() => _journal.Read(_tenant, from, EventsPerReadMax));

    private bool IsHeld((BookHandle Handle, BookWriter Writer) book) =>
        book.Handle.Kind.IsPublic && _pause?.Holds(book.Writer.PendingOffset) == true;

    /// <summary>Nobody knows what the books hold now: they are opened again.</summary>
    private void TryLater(Exception cause)
    {
        _isDraining = false;
        var (open, damage) = (_open, cause as CheckpointException);
        if (damage is not null) open?.GiveUp(damage);
        if (cause is SerializationException) _journal.Unreadable(_tenant, cause);
        Close();
        // The journal has all that the checkpoint had, so callers notice only the delay.
        if (damage is not null && !_isMending) Drain();
        else TryAgain(cause);
        _isMending = true;
    }

    /// <summary>Tells everybody who waits. What was promised is kept once it works again.</summary>
    private void TryAgain(Exception cause)
    {
        if (!IsFailing)
            _log.Error(cause, "The books of {Tenant} could not be written and will be tried again", _tenant);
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
        if (reply is not FeedReplies.Appended) throw new IOException($"book {handle.Kind.Name}: {reply}");
        writer.Committed();
        return null;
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

    private bool IsReached(KeyValuePair<EntityId, long> entry) =>
        _open is not null && Math.Max(_open.Fold.KnownSeqOf(entry.Key), _lookedUp.GetValueOrDefault(entry.Key))
            >= entry.Value;

    private sealed record Waiting(IActorRef Asker, IReadOnlyList<KeyValuePair<EntityId, long>> Entries, object Answer)
    {
        public bool NeedsEarlier { get; init; }
    }

    private sealed record Idle;

    private sealed record Poll;

    private sealed record Soon;

    /// <param name="HasMore">Whether there may be more.</param>
    /// <param name="Unread">Why none could be.</param>
    private sealed record Drained(bool HasMore, Exception? Unread);

    private static readonly Meter Meter = new("Growr.Books");
    private static readonly Counter<long> Sleeps = Meter.CreateCounter<long>(
        "growr.books.sleeps", description: "Times that the books of an idle organization have left memory.");
    private static readonly Counter<long> Wakes = Meter.CreateCounter<long>(
        "growr.books.wakes", description: "Times that the sleeping books of an organization were needed again.");
    private static readonly TimeSpan BackoffMin = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan BackoffMax = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan BetweenRounds = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan AppendDeadline = TimeSpan.FromSeconds(30);
}
