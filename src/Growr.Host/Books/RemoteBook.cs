using System.Diagnostics;
using System.Threading.Channels;
using Akka.Actor;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Host.Cli;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>A book of others, copied into memory block by verified block, as long as this object lives.</summary>
public sealed class RemoteBook : IAsyncDisposable
{
    private readonly ActorSystem _system;
    private readonly KeyStore _keys;
    private readonly ICoreStorage _storage;
    private readonly BookSource _source;
    private readonly BookTrack _track;
    private readonly Channel<object> _news = Channel.CreateUnbounded<object>();
    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("growr-read-");
    private readonly bool _isSparse;
    private IActorRef _swarm = ActorRefs.Nobody;
    private ulong _expectedBlocks;
    private long? _emptySince;
    private int _fetches;
    private string _told = "";
    private long _searchedAt = Stopwatch.GetTimestamp();
    private TimeSpan _searchPause = SearchPauseMin;

    private RemoteBook(CoreKey key, BookSource source, bool isSparse)
    {
        (Key, _source, _isSparse) = (key, source, isSparse);
        _track = source switch
        {
            BookSource.Peer peer => new PeerTrack(key, peer.Address),
            BookSource.Dht dht => new BookSearch(key, dht.Bootstrap),
            _ => throw new UnreachableException(source.ToString()),
        };
        _keys = KeyStore.Ephemeral();
        _storage = new MemoryCoreStorage();
        _system = ActorSystem.Create("growr-reader", FeedDispatcher.Hocon + "\nakka { loglevel = WARNING, stdout-loglevel = OFF, loggers = [] }");
    }

    public CoreKey Key { get; }

    public ICoreReader Core { get; private set; } = null!;

    /// <summary>How long to wait for anything new before giving up.</summary>
    public TimeSpan Patience => _source.Patience;

    /// <summary>How often the writer cut the book, as peers without a block of it claim. No signature proves it.</summary>
    public ulong ClaimedFork { get; private set; }

    /// <summary>Starts copying; <see cref="CatchUpAsync"/> waits until there is something to read.</summary>
    /// <param name="key">The book.</param>
    /// <param name="source">Who offers it, or where to look for that.</param>
    /// <param name="isSparse">Copy nothing but what <see cref="FetchAsync"/> names.</param>
    /// <exception cref="UserError">The DHT cannot be used from this machine.</exception>
    public static async Task<RemoteBook> OpenAsync(CoreKey key, BookSource source, bool isSparse = false)
    {
        var book = new RemoteBook(key, source, isSparse);
        try
        {
            await book.StartAsync();
            return book;
        }
        catch
        {
            await book.DisposeAsync();
            throw;
        }
    }

    private async Task StartAsync()
    {
        var shared = new SharedCores();
        var feeds = _system.ActorOf(FeedCatalogActor.Props(_storage, _keys, shared, new FeedQuarantine(_scratch.FullName)), "feeds");
        var settings = new SwarmSettings
        {
            Identity = _keys.Writer("identity").KeyPair, Published = shared, ListenOn = null,
            Subscriber = _system.ActorOf(Props.Create(() => new BookNewsActor(Key, _news.Writer)), "news"),
            Discovery = _source is BookSource.Dht dht
                ? new DiscoverySettings { Bootstrap = dht.Bootstrap, Listen = BootstrapOption.PlaceFor(dht.Bootstrap), RelayThrough = dht.RelayThrough }
                : null,
        };
        _swarm = _system.ActorOf(SwarmActor.Props(settings, feeds), "swarm");
        Core = await _swarm.Ask<object>(new SwarmCommands.Follow(Key, IsShared: false, _isSparse)) switch
        {
            SwarmReplies.Following following => following.Core,
            var other => throw new InvalidOperationException($"Following was answered with {other}."),
        };
        if (_source is BookSource.Peer peer) _swarm.Tell(new SwarmCommands.Dial(peer.Address));
    }

    /// <summary>Fetches one block of a sparse copy; blocks the peer advises meanwhile are fetched, too.</summary>
    /// <param name="block">The block that is missing.</param>
    /// <param name="patience">How long to wait for it.</param>
    /// <param name="stop">Ends the wait.</param>
    /// <exception cref="UserError">No peer gives it.</exception>
    public async Task FetchAsync(ulong block, TimeSpan patience, CancellationToken stop)
    {
        while (_news.Reader.TryRead(out var news)) TakeAdvice(news);
        if (!await TryFetchAsync(block, patience, stop)) throw _track.NotGiven(block, patience);
    }

    private async Task<bool> TryFetchAsync(ulong block, TimeSpan patience, CancellationToken stop)
    {
        var id = NextFetch();
        try
        {
            await _swarm.Ask<SwarmReplies.BlockFetched>(new SwarmCommands.FetchBlock(Key, id, block), patience, stop);
            return true;
        }
        catch (AskTimeoutException)
        {
            _swarm.Tell(new SwarmCommands.CancelFetch(Key, id));
            return false;
        }
    }

    /// <summary>Asks the peer which blocks a range takes, so that they need not be found out one by one.</summary>
    public void AskAdvice(BeeRange range)
    {
        var question = new BeeHints { Range = new BeeRangeHint(Core.Head.LengthBlocks, range) };
        _swarm.Tell(new SwarmCommands.SendExtension(Key, BeeHints.ExtensionName, question.Encode()));
    }

    private Guid NextFetch() => new(++_fetches, 0, 0, new byte[8]);

    private void TakeAdvice(object news)
    {
        if (news is not SwarmEvents.ExtensionReceived heard || !BeeHints.TryDecode(heard.Body.Span, out var advice)) return;
        foreach (var block in advice.Blocks.Where(block => block < Core.Head.LengthBlocks && !Core.HasBlock(block)))
            _swarm.Tell(new SwarmCommands.FetchRange(Key, NextFetch(), block, block + 1, DownloadOrder.Linear));
    }

    /// <summary>
    /// Waits until everything the peers have is here, at the first time or once they have more; of a sparse copy, until its length is known.
    /// </summary>
    /// <param name="patience">How long to wait for anything new; null for ever, through lost connections.</param>
    /// <param name="tell">Hears how far it is, when it takes longer than a second.</param>
    /// <param name="stop">Ends the wait.</param>
    /// <returns>The head that is here now; an empty one when no peer has a block.</returns>
    /// <exception cref="UserError">No peer can be reached, none has the book, all broke the protocol, or are silent for too long.</exception>
    public async Task<LogHead> CatchUpAsync(TimeSpan? patience, Action<string> tell, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(patience ?? Timeout.InfiniteTimeSpan);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        long? hereSince = null;
        try
        {
            while (await NextAsync(timeout, patience, hereSince, tell, either.Token) is { } news)
            {
                _track.Hear(news, isPatient: patience is null, tell);
                if (news is SwarmEvents.CoreSeen seenCore) Expect(seenCore);
                if (_emptySince is not null && _source is BookSource.Peer && patience is not null) break;
                var isHere = news switch
                {
                    SwarmEvents.CoreDownloaded { LengthBlocks: > 0 } => true,
                    SwarmEvents.CoreSeen { LengthBlocks: > 0 } seen when _isSparse => await TakeLengthAsync(seen, patience, either.Token),
                    _ => CheckStands(news),
                };
                if (isHere) hereSince ??= Stopwatch.GetTimestamp();
                if (hereSince is not null && (patience is null || _track.IsSettled)) break;
            }
            return Core.Head;
        }
        catch (OperationCanceledException) when ((hereSince ?? _emptySince) is not null && !stop.IsCancellationRequested)
        {
            return Core.Head;
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested && !stop.IsCancellationRequested)
        {
            throw _track.Silence(patience!.Value, Core.ContiguousLengthBlocks, _expectedBlocks);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _system.Terminate();
        _storage.Dispose();
        _keys.Dispose();
        _scratch.Delete(recursive: true);
    }

    private void Expect(SwarmEvents.CoreSeen seen)
    {
        _expectedBlocks = Math.Max(_expectedBlocks, seen.LengthBlocks);
        if (_expectedBlocks > 0)
        {
            _emptySince = null;
            return;
        }
        _emptySince ??= Stopwatch.GetTimestamp();
        ClaimedFork = Math.Max(ClaimedFork, seen.Fork);
    }

    /// <exception cref="UserError">What was read before may be wrong.</exception>
    /// <returns>False: nothing has come.</returns>
    private bool CheckStands(object news) => news switch
    {
        SwarmEvents.CoreReorganized { LeftBlocks: > 0 } cut => throw new UserError(
            $"The writer of book {Key} has cut it back to {cut.AncestorBlocks} blocks and continued it differently "
                + $"(fork {cut.Fork}). What you read before may no longer be valid; read the book again."),
        SwarmEvents.CoreInConflict contradicted => throw new UserError(
            $"Book {Key} is in conflict: {contradicted.Conflict}. Its writer's key signed both; do not rely on either."),
        _ => false,
    };

    /// <summary>Fetches the last block of the length that a peer claims, which proves it.</summary>
    private async Task<bool> TakeLengthAsync(SwarmEvents.CoreSeen seen, TimeSpan? patience, CancellationToken stop)
    {
        if (seen.LengthBlocks <= Core.Head.LengthBlocks) return true;
        if (_source is BookSource.Peer) await FetchAsync(seen.LengthBlocks - 1, patience ?? Timeout.InfiniteTimeSpan, stop);
        else await TryFetchAsync(seen.LengthBlocks - 1, ClaimTime, stop);      // one of several may claim what it does not have
        return Core.Head.LengthBlocks > 0;
    }

    /// <summary>The next news. Every second without any, the state is told; while the copy grows, patience starts anew.</summary>
    /// <returns>Null, when what is here since then has waited long enough for other peers.</returns>
    private async Task<object?> NextAsync(
        CancellationTokenSource timeout, TimeSpan? patience, long? hereSince, Action<string> tell, CancellationToken stop)
    {
        var held = Core.ContiguousLengthBlocks;
        var next = _news.Reader.WaitToReadAsync(stop).AsTask();
        while (await Task.WhenAny(next, Task.Delay(ProgressStep, stop)) != next)
        {
            if (hereSince is { } since && Stopwatch.GetElapsedTime(since) >= SettleTime) return null;
            if (patience is not null && _track.IsSettled && _emptySince is { } empty && Stopwatch.GetElapsedTime(empty) >= SettleTime) return null;
            if (_expectedBlocks == 0 && _track.Progress is { Length: > 0 } progress && progress != _told) tell(_told = progress);
            if (_track.WantsPeers) SearchAgain();
            if (Core.ContiguousLengthBlocks == held) continue;
            held = Core.ContiguousLengthBlocks;
            tell($"{held} of {_expectedBlocks} blocks");
            if (patience is { } time) timeout.CancelAfter(time);
        }
        await next;
        return _news.Reader.TryRead(out var news) ? news : null;
    }

    /// <summary>A search is repeated every ten minutes, which is long for who waits: whoever has the book may just be starting.</summary>
    private void SearchAgain()
    {
        if (Stopwatch.GetElapsedTime(_searchedAt) < _searchPause) return;
        _swarm.Tell(new SwarmCommands.RefreshDiscovery());
        _searchedAt = Stopwatch.GetTimestamp();
        _searchPause = TimeSpan.FromTicks(Math.Min(2 * _searchPause.Ticks, SearchPauseMax.Ticks));
    }

    private static readonly TimeSpan SearchPauseMin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SearchPauseMax = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan ProgressStep = TimeSpan.FromSeconds(1);

    // Another peer may have more than the one that was quickest.
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan ClaimTime = TimeSpan.FromSeconds(10);
}
