using Akka.Actor;
using Akka.Event;
using Growr.Actors.Feeds;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Swarm;

/// <summary>
/// The live peers of this node: one child that listens, one per peer to be dialled, one that finds peers in the DHT, one per connection.
/// It remembers what is followed and announced, and whom to dial; a restart of the node asks for that again.
/// </summary>
public sealed class SwarmActor : ReceiveActor
{
    // Places beyond the limit, so that strangers who take all others do not keep this node from visiting.
    private const int PlacesForVisits = 64;

    private readonly SwarmSettings _settings;
    private readonly IActorRef _feeds;
    private readonly Dials _dials;
    private readonly DiscoveryWishes? _discovery;
    private readonly SwarmMetrics _metrics;
    private readonly Connections _connections;
    private readonly FollowedCores _followed = new();
    private readonly HashSet<CoreKey> _inConflict = [];
    private readonly Dictionary<CoreKey, ulong> _forks = [];
    private readonly HashSet<IActorRef> _subscribers = [];
    private readonly AwaitedAnswer _listening = new();
    private readonly ILoggingAdapter _log = Context.GetLogger();

    public SwarmActor(SwarmSettings settings, IActorRef feeds)
    {
        (_settings, _feeds, _dials, _metrics) = (settings, feeds, new Dials(settings.Time), new SwarmMetrics(settings.Identity.PublicKey));
        _connections = new Connections(_metrics);
        if (settings.Subscriber is { } first) _subscribers.Add(Context.Watch(first));
        ReceiveCommands();
        ReceiveSockets();
        ReceiveDiscovery();
        ReceiveFeeds();
        ReceivePeers();
        if (settings.ListenOn is null)
            _listening.Set(new SwarmReplies.NotListening("This node is not configured to accept connections from "
                + "peers."));
        if (settings.ListenOn is { } listenOn) Context.ActorOf(PeerListenerActor.Props(listenOn, settings.Time), "listener");
        if (settings.Discovery is not null) _discovery = DiscoveryWishes.Start(settings, _metrics, Context);
    }

    /// <exception cref="ArgumentException">Discovery is wanted and could not begin, such as without any bootstrap address.</exception>
    public static Props Props(SwarmSettings settings, IActorRef feeds)
    {
        settings.Discovery?.Validate();
        return Akka.Actor.Props.Create(() => new SwarmActor(settings, feeds));
    }

    protected override void PostStop() => _metrics.Dispose();

    /// <summary>
    /// A connection that throws is gone, its socket with it: nothing of it can be used again. The listener and the dialers
    /// start anew.
    /// </summary>
    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(
        maxNrOfRetries: 10, withinTimeRange: TimeSpan.FromMinutes(1),
        localOnlyDecider: _ => _connections.Has(Sender) ? Directive.Stop : Directive.Restart);

    private void ReceiveCommands()
    {
        Receive<SwarmCommands.Dial>(dial => _dials.Add(dial.Peer, Context));
        Receive<SwarmCommands.HangUp>(hangUp =>
        {
            _dials.Remove(hangUp.Peer, Context);
            _connections.HangUp(peer => peer.Endpoint.Equals(hangUp.Peer));
        });
        Receive<SwarmCommands.Follow>(Follow);
        ReceiveFetches();
        Receive<SwarmCommands.Subscribe>(_ =>
        {
            if (_subscribers.Add(Sender)) Context.Watch(Sender);
        });
        Receive<SwarmCommands.GetEndpoint>(_ => _listening.Ask(Sender));
        Receive<SwarmCommands.GetPeers>(_ => Sender.Tell(new SwarmReplies.Peers(_connections.Endpoints)));
    }

    private void ReceiveSockets()
    {
        Receive<PeerListenerActor.Bound>(bound => _listening.Set(new SwarmReplies.Listening(bound.Endpoint)));
        Receive<PeerListenerActor.BindFailed>(failed => _listening.Set(
            new SwarmReplies.NotListening($"This node cannot listen on {failed.Endpoint}: {failed.Message}. Choose "
                + "another port with --listen.")));
        Receive<PeerListenerActor.Accepted>(accepted =>
            Connect(new TcpLink(accepted.Socket, isInitiator: false, _settings.Time, _metrics.Tcp), new ConnectedPeer(accepted.Peer)));
        Receive<PeerDialerActor.Dialled>(dialled =>
        {
            _metrics.Dialled(isUdx: false);
            var isKept = Connect(new TcpLink(dialled.Socket, isInitiator: true, _settings.Time, _metrics.Tcp), new ConnectedPeer(dialled.Peer));
            if (!isKept) _dials.Lost(dialled.Peer);
        });
        Receive<PeerNetwork.Dialled>(visit => Connect(
            new TcpLink(visit.Socket, isInitiator: true, _settings.Time, _metrics.Tcp),
            new ConnectedPeer(visit.Peer, Visit: visit.Line)));
        Receive<SwarmEvents.PeerUnreachable>(unreachable =>
        {
            _metrics.TcpFailed();
            Publish(unreachable);
        });
        Receive<SwarmEvents.RedialPlanned>(Publish);
    }

    private void ReceiveDiscovery()
    {
        Receive<SwarmCommands.DiscoveryCommand>(command =>
        {
            if (_discovery is null)
                Sender.Tell(new SwarmReplies.NoDiscovery("This node is not configured to find peers in the DHT."));
            else _discovery.Do(command, Sender);
            if (command is SwarmCommands.HangUpKey hangUp) _connections.HangUp(peer => peer.Key == hangUp.PeerKey);
        });
        Receive<DiscoveryActor.Opened>(_ => _discovery?.TellAll());
        Receive<DiscoveryActor.Linked>(linked => Connect(linked.Link, linked.Peer));
        Receive<SwarmEvents.DiscoveryNews>(Publish);
    }

    private void ReceiveFeeds()
    {
        Receive<FeedReplies.Opened>(opened =>
        {
            var followed = _followed.Open(opened.Core, out var wantsMore);
            if (wantsMore) Wake(opened.CoreKey);
            _connections.Open(Replicate(followed));
            _followed.Answer(opened.CoreKey, new SwarmReplies.Following(opened.CoreKey, opened.Core));
        });
        Receive<FeedReplies.OpenRefused>(refused =>
        {
            _discovery?.Unfollow(refused.CoreKey);
            _followed.Answer(refused.CoreKey, new SwarmReplies.FollowRefused(refused.CoreKey, refused.Message));
        });
    }

    private void ReceiveFetches()
    {
        Receive<SwarmCommands.Fetch>(fetch =>
        {
            if (!_followed.TryGet(fetch.CoreKey, out var core))
            {
                Sender.Tell(new SwarmReplies.NotFollowed(fetch.CoreKey, fetch.Id));
                return;
            }
            core.Fetch(fetch, Sender);
            core.Answer();
            Wake(fetch.CoreKey);
        });
        Receive<SwarmCommands.CancelFetch>(cancel =>
        {
            if (!_followed.TryGet(cancel.CoreKey, out var core)) return;
            core.Cancel(cancel.Id);
            Wake(cancel.CoreKey);
        });
        Receive<SwarmCommands.SendExtension>(send =>
            _connections.Tell(new PeerStageCommands.SendExtension(send.CoreKey, send.Name, send.Body)));
        Receive<SwarmCommands.PushBlocks>(push =>
            _connections.Tell(new PeerStageCommands.PushBlocks(push.CoreKey, push.Start, push.End)));
        Receive<PeerConnectionActor.CoreFed>(fed =>
        {
            _followed.AnswerFetches(fed.CoreKey);
            Wake(fed.CoreKey, except: Sender);
        });
    }

    private void ReceivePeers()
    {
        Receive<SwarmEvents.PeerConnected>(connected =>
        {
            _dials.Reached(connected.Peer);
            Publish(connected);
        });
        Receive<SwarmEvents.CoreOpened>(opened =>
        {
            // What came last over a connection that is gone may have been stored after its end, and nobody told.
            _followed.AnswerFetches(opened.CoreKey);
            Publish(opened);
        });
        Receive<PeerStageEvents.MuchTold>(_ => Sender.Tell(new PeerStageCommands.NewsDealtWith()));
        Receive<SwarmEvents.CoreClosed>(Publish);
        Receive<SwarmEvents.CoreSeen>(Publish);
        Receive<SwarmEvents.CoreForked>(Publish);
        Receive<SwarmEvents.CoreDownloaded>(Publish);
        Receive<SwarmEvents.ExtensionReceived>(Publish);
        Receive<SwarmEvents.CoreAsked>(Publish);
        Receive<SwarmEvents.CoreQuarantined>(quarantined =>
        {
            _discovery?.Unfollow(quarantined.CoreKey);
            if (_followed.Remove(quarantined.CoreKey)) Publish(quarantined);
        });
        Receive<SwarmEvents.CoreInConflict>(InConflict);
        Receive<SwarmEvents.CoreReorganized>(Reorganized);
        Receive<SwarmEvents.PeerGone>(gone =>
        {
            if (gone.Ending is PeerEnding.Violated violated && _connections.TryGet(Sender, out var peer)) Avoid(peer, violated.Reason);
            Forget(Sender);
            Publish(gone);
        });
        Receive<Terminated>(ended =>
        {
            _subscribers.Remove(ended.ActorRef);
            Forget(ended.ActorRef);
        });
    }

    private void Reorganized(SwarmEvents.CoreReorganized news)
    {
        if (_forks.GetValueOrDefault(news.CoreKey) >= news.Fork) return;
        _forks[news.CoreKey] = news.Fork;
        Publish(news);
    }

    // Every connection that replicates the core says so.
    private void InConflict(SwarmEvents.CoreInConflict news)
    {
        _followed.Remove(news.CoreKey);
        _discovery?.Unfollow(news.CoreKey);
        if (_inConflict.Add(news.CoreKey)) Publish(news);
    }

    private void Forget(IActorRef connection)
    {
        if (!_connections.Remove(connection, out var gone)) return;
        // Its sessions have ended: what the peer was asked for may be asked of others.
        foreach (var core in _followed.Keys) Wake(core);
        if (gone is { Key: null, Visit: null }) _dials.Lost(gone.Endpoint);
    }

    private void Avoid(ConnectedPeer peer, Violation reason)
    {
        if (peer.Visit is not null) return;
        if (peer.Key is { } key && Blame.IsOnKey(reason)) _discovery?.Ban(key);
        else if (peer.Key is null && !Blame.IsAbsence(reason)) _dials.Remove(peer.Endpoint, Context);
    }

    private void Follow(SwarmCommands.Follow follow)
    {
        _followed.Wait(follow, Sender);
        if (_discovery?.Follow(follow.CoreKey, follow.IsShared) == false)
            _log.Warning("Core {Core} is not searched for: {Max} others "
                + "already are", follow.CoreKey, DiscoveryWishes.CoresMax);
        _feeds.Tell(new FeedCommands.OpenReplica(follow.CoreKey, follow.IsShared));
    }

    private bool Connect(IPeerLink ownedLink, ConnectedPeer peer)
    {
        if (_connections.Count >= _settings.ConnectionsMax + (peer.Visit is null ? 0 : PlacesForVisits)
            || (peer.Visit is null && HasItsShare(peer)))
        {
            peer.Visit?.End("This node has too many connections.");
            ownedLink.Close();
            Publish(new SwarmEvents.PeerGone(peer.Endpoint, new PeerEnding.TooMany()));
            return false;
        }
        var connection = Context.Watch(Context.ActorOf(PeerConnectionActor.Props(ownedLink, peer, _settings, _feeds)));
        _connections.Add(connection, peer);
        foreach (var core in peer.Visit is null ? _followed.All : []) connection.Tell(Replicate(core));
        return true;
    }

    private bool HasItsShare(ConnectedPeer peer) => _settings.HostOf(peer.Endpoint.Address) is { } host
        && _connections.Endpoints.Count(at => _settings.HostOf(at.Address) == host) >= _settings.ConnectionsMax / 8;

    private PeerStageCommands.Open Replicate(FollowedCore core) => new(core.Replica, _settings.ForFollowing);

    private void Wake(CoreKey core, IActorRef? except = null) => _connections.Tell(new PeerStageCommands.CoreChanged(core), except);

    private void Publish(object @event)
    {
        foreach (var subscriber in _subscribers) subscriber.Tell(@event);
    }
}
