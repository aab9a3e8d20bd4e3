using System.Net;
using Akka.Actor;
using Akka.Event;
using Akka.Streams;
using Akka.Streams.Dsl;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>
/// One connection to one peer. Runs one graph, link to session to link, and carries messages between it and the feeds.
/// What it holds is lost when it stops, and nothing that matters: the peer is asked again on the next connection.
/// </summary>
internal sealed class PeerConnectionActor : ReceiveActor, IWithUnboundedStash
{
    /// <summary>Data that waits to be stored, beyond which no more is read from this peer.</summary>
    public const long UnstoredBytesMax = 8 * 1024 * 1024;

    private readonly IPeerLink _link;
    private readonly PeerLine? _line;
    private readonly IPEndPoint _peer;
    private readonly SwarmSettings _settings;
    private readonly IActorRef _feeds;
    private readonly Dictionary<CoreKey, StoreQueue> _stores = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private IActorRef _stage = ActorRefs.Nobody;

    /// <summary>Tells the swarm that a peer's data of a core was stored, or that others may be asked for what this peer was.</summary>
    public sealed record CoreFed(CoreKey CoreKey);

    private sealed record Ended(PeerEnding Ending);

    public PeerConnectionActor(IPeerLink ownedLink, ConnectedPeer peer, SwarmSettings settings, IActorRef feeds)
    {
        (_link, _peer, _settings, _feeds) = (ownedLink, peer.Endpoint, settings, feeds);
        _line = peer.Visit ?? (settings.Network is { } network ? new PeerLine(network, isVisit: false) : null);
        if (_line is not null) (_line.Endpoint, _settings) = (_peer, settings with { Published = _line.Books });
        Receive<PeerStageEvents.Started>(Start);
        Receive<Ended>(ended => End(ended.Ending));
        // Only the swarm speaks before the stage does; it follows a bounded number of cores.
        ReceiveAny(_ => Stash.Stash());
    }

    public IStash Stash { get; set; } = null!;

    public static Props Props(IPeerLink ownedLink, ConnectedPeer peer, SwarmSettings settings, IActorRef feeds) =>
        Akka.Actor.Props.Create(() => new PeerConnectionActor(ownedLink, peer, settings, feeds));

    protected override void PreStart() => _ = RunGraph().PipeTo(Self, success: ending => new Ended(ending));

    protected override void PostStop()
    {
        _line?.Dispose();
        _link.Close();
    }

    private void Running()
    {
        Receive<PeerStageEvents.Connected>(connected => Context.Parent.Tell(new SwarmEvents.PeerConnected(_peer, connected.PeerKey)));
        Receive<PeerStageEvents.CoreOpened>(Opened);
        Receive<PeerStageEvents.CoreClosed>(Closed);
        Receive<PeerStageEvents.DataArrived>(Store);
        Receive<PeerStageEvents.CoreNews>(Tell);
        Receive<FeedReplies.Stored>(Stored);
        Receive<FeedReplies.DataRejected>(rejected =>
            _stage.Tell(new PeerStageCommands.DataRejected(rejected.CoreKey, rejected.RequestId, rejected.Violation)));
        Receive<FeedReplies.WriteFailed>(failed => Finish(failed.CoreKey));
        Receive<FeedReplies.NotOpen>(notOpen => Finish(notOpen.CoreKey));
        Receive<FeedReplies.InQuarantine>(quarantined => Finish(quarantined.CoreKey));
        Receive<FeedEvents.FeedQuarantined>(Quarantined);
        Receive<FeedEvents.FeedInConflict>(InConflict);
        Receive<FeedEvents.FeedForked>(Forked);
        Receive<FeedEvents.BlocksCleared>(cleared => _stage.Tell(new PeerStageCommands.BlocksCleared(cleared.CoreKey, cleared.Blocks)));
        Receive<FeedEvents.FeedGrew>(grew => _stage.Tell(new PeerStageCommands.CoreChanged(grew.CoreKey)));
        Receive<PeerStageCommands.Open>(open => _stage.Tell(open));
        Receive<PeerStageCommands.CoreChanged>(changed => _stage.Tell(changed));
        Receive<PeerStageCommands.SendExtension>(send => _stage.Tell(send));
        Receive<PeerStageCommands.PushBlocks>(push => _stage.Tell(push));
        Receive<PeerStageEvents.CoreAsked>(asked => Context.Parent.Tell(new SwarmEvents.CoreAsked(_peer, asked.DiscoveryKey)));
        Receive<PeerStageEvents.MuchTold>(told => Context.Parent.Tell(told));
        Receive<PeerStageCommands.NewsDealtWith>(dealt => _stage.Tell(dealt));
        Receive<PeerStageCommands.HangUp>(hangUp => _stage.Tell(hangUp));
        Receive<Ended>(ended => End(ended.Ending));
    }

    private Task<PeerEnding> RunGraph()
    {
        var stage = new PeerStage(now => _link.Begin(_settings, now), _settings.Time, Self, UnstoredBytesMax)
        {
            Line = _line,
        };
        return _link.Reads
            .ViaMaterialized(stage, Keep.Right)
            .To(_link.Writes)
            .Run(Context.Materializer());
    }

    private void Start(PeerStageEvents.Started started)
    {
        _stage = started.Stage;
        Become(Running);
        Stash.UnstashAll();
    }

    private void Opened(PeerStageEvents.CoreOpened opened)
    {
        _feeds.Tell(new FeedCommands.Subscribe(opened.Core.Key));
        Context.Parent.Tell(new SwarmEvents.CoreOpened(_peer, opened.Core.Key));
    }

    private void Closed(PeerStageEvents.CoreClosed closed)
    {
        _feeds.Tell(new FeedCommands.Unsubscribe(closed.Core.Key));
        Context.Parent.Tell(new SwarmEvents.CoreClosed(_peer, closed.Core.Key, closed.WasRejected));
    }

    private void Quarantined(FeedEvents.FeedQuarantined quarantined)
    {
        _stage.Tell(new PeerStageCommands.CloseCore(quarantined.CoreKey));
        Context.Parent.Tell(new SwarmEvents.CoreQuarantined(quarantined.CoreKey, quarantined.Message));
    }

    private void Forked(FeedEvents.FeedForked forked)
    {
        _stage.Tell(new PeerStageCommands.CoreChanged(forked.CoreKey));
        Context.Parent.Tell(new SwarmEvents.CoreReorganized(forked.CoreKey, forked.Head.Fork, forked.AncestorBlocks, forked.LeftBlocks));
    }

    private void InConflict(FeedEvents.FeedInConflict found)
    {
        _stage.Tell(new PeerStageCommands.CoreChanged(found.CoreKey));
        Context.Parent.Tell(new SwarmEvents.CoreInConflict(found.CoreKey, found.Conflict));
    }

    private void Tell(PeerStageEvents.CoreNews news)
    {
        if (news.Event is ReplicationEvent.ConflictFound found) _feeds.Tell(new FeedCommands.StoreConflict(news.CoreKey, found.Conflict));
        if (news.Event is ReplicationEvent.ReorgFound forked) _feeds.Tell(new FeedCommands.Reorganize(news.CoreKey, forked.Plan));
        if (news.Event is ReplicationEvent.LongerLogSeen seen) _feeds.Tell(new FeedCommands.HeadSeen(news.CoreKey, seen.Head));
        object? told = news.Event switch
        {
            ReplicationEvent.RemoteChanged changed =>
                new SwarmEvents.CoreSeen(_peer, news.CoreKey, changed.Fork, changed.LengthBlocks),
            ReplicationEvent.ForkAhead ahead => new SwarmEvents.CoreForked(_peer, news.CoreKey, ahead.Fork),
            ReplicationEvent.Downloaded downloaded =>
                new SwarmEvents.CoreDownloaded(_peer, news.CoreKey, downloaded.LengthBlocks),
            ReplicationEvent.ExtensionReceived heard =>
                new SwarmEvents.ExtensionReceived(_peer, news.CoreKey, heard.Name, heard.Body),
            ReplicationEvent.WorkReleased => new CoreFed(news.CoreKey),
            _ => null,
        };
        if (told is not null) Context.Parent.Tell(told);
    }

    private void Store(PeerStageEvents.DataArrived arrived)
    {
        if (!_stores.TryGetValue(arrived.Core.Key, out var queue)) _stores[arrived.Core.Key] = queue = new StoreQueue(arrived.Core.Key);
        queue.Add(arrived.Data, arrived.Bytes);
        StoreNext(queue);
    }

    private void Stored(FeedReplies.Stored stored)
    {
        _stage.Tell(new PeerStageCommands.CoreChanged(stored.CoreKey));
        Context.Parent.Tell(new CoreFed(stored.CoreKey));
        Finish(stored.CoreKey);
    }

    // A batch that was not stored is our disk's fault, not the peer's: it is asked for again when its requests time out.
    private void Finish(CoreKey core)
    {
        if (!_stores.TryGetValue(core, out var queue)) return;
        _stage.Tell(new PeerStageCommands.DataHandled(queue.Finish()));
        StoreNext(queue);
    }

    private void StoreNext(StoreQueue queue)
    {
        if (queue.TryTake() is { } batch) _feeds.Tell(batch);
    }

    private void End(PeerEnding ending)
    {
        if (ending is PeerEnding.Violated violated) _log.Warning("Peer {Peer} is dropped: {Violation}", _peer, violated.Reason);
        Context.Parent.Tell(new SwarmEvents.PeerGone(_peer, ending));
        Context.Stop(Self);
    }
}
