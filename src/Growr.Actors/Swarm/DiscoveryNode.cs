using System.Buffers;
using System.Net;
using Akka.Actor;
using Growr.Actors.Network;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;
using Growr.Hypercore.Hyperswarm;
using Growr.Hypercore.Noise;
using Growr.Hypercore.Udx;

namespace Growr.Actors.Swarm;

/// <summary>
/// A swarm on the sockets of a loop: whom it connects and what else it has to say goes to the swarm's actor. Made and used on the loop's
/// thread only.
/// </summary>
internal sealed class DiscoveryNode : IDatagramMachine
{
    /// <summary>A socket of one connection is kept this long after its end, for the last acks.</summary>
    public static readonly TimeSpan SocketTime = UdxLimits.LingerTime;

    private readonly NetworkLoop _loop;
    private readonly SwarmSettings _settings;
    private readonly IActorRef _swarmActor;
    private readonly SwarmMetrics _metrics;
    private readonly StreamSampler _sampler;
    private readonly SwarmNode _swarm;
    private readonly UdpAddress _local;
    private readonly Dictionary<Bytes32, Wish> _wishes = [];

    /// <summary>Wanted, but for now there is no room: cores that are taken back are still in the DHT.</summary>
    private readonly Dictionary<Bytes32, Wish> _waiting = [];
    private readonly Queue<(Instant At, DhtConnection Connection)> _over = new();
    private readonly ArrayBufferWriter<byte> _opening = new();
    private readonly Dictionary<DhtConnect, PeerLine> _visits = [];
    private Action? _closed;

    private sealed record Wish(CoreKey Core, bool IsServer, bool IsClient);

    /// <exception cref="System.Net.Sockets.SocketException">The address is taken, or none of this machine.</exception>
    public DiscoveryNode(NetworkLoop loop, SwarmSettings settings, SwarmMetrics metrics, IActorRef swarmActor)
    {
        var discovery = settings.Discovery!;
        (_loop, _settings, _metrics, _swarmActor, _sampler) = (loop, settings, metrics, swarmActor, new StreamSampler(metrics));
        var listen = UdpSocket.Address(discovery.Listen);
        var (server, client) = (loop.Open(listen), loop.Open(listen with { Port = 0 }));
        var local = loop.LocalAddress(server);
        (Endpoint, _local) = (UdpSocket.EndPoint(local), local);
        var options = new DhtNodeOptions
        {
            Rpc = new RpcNodeOptions
            {
                ServerSocket = server, ServerPort = local.Port, ClientSocket = client,
                Bootstrap = [.. discovery.Bootstrap.Select(UdpSocket.Address)],
                PublicAddress = discovery.PublicAddress is { } open ? UdpSocket.Address(open) : null,
            },
            UnixMilliseconds = (ulong)settings.Time.GetUtcNow().ToUnixTimeMilliseconds(),
            Sockets = new LoopSockets(loop, listen.Host),
        };
        var dht = new DhtNode(options, loop.Streams, loop, settings.Nonces, loop.Now) { LocalAddresses = discovery.Networks.AddressesOf(local) };
        _swarm = new SwarmNode(new SwarmNodeOptions
        {
            Keys = settings.Identity,
            Limits = discovery.Limits with { PeersMax = Math.Min(discovery.Limits.PeersMax, settings.ConnectionsMax) },
            RelayThrough = discovery.RelayThrough,
            TakesVisits = settings.Network is not null,
        }, dht, settings.Nonces);
        loop.AddOverStreams(this);
        _swarm.Start(loop.Now);
        if (discovery.IsReachableByKey) _swarm.Listen(loop.Now);
    }

    /// <summary>Where it takes datagrams.</summary>
    public IPEndPoint Endpoint { get; }

    public SwarmReplies.DiscoveryStatus Status => new(Endpoint, _swarm.PublicKey, _swarm.Status);

    public Instant? NextDeadline => Earlier(Earlier(_swarm.NextDeadline, _sampler.Next), _over.TryPeek(out var over) ? over.At : null);

    public bool Receive(SocketId socket, UdpAddress from, ReadOnlySpan<byte> datagram, Instant now) => _swarm.Receive(socket, from, datagram, now);

    public void Advance(Instant now)
    {
        while (_over.TryPeek(out var over) && over.At <= now)
        {
            if (_over.Dequeue().Connection.OwnedSocket is { } socket) _loop.Close(socket);
        }
        _swarm.Advance(now);
        while (_swarm.TryPollEvent(out var news)) Hear(news);
        _sampler.Advance(() => _swarm.Dht.Rpc.NodeCount, now);
    }

    /// <summary>What is wanted of a core from now on; the same again changes nothing.</summary>
    public void Want(CoreKey core, bool isServer, bool isClient)
    {
        var topic = new Bytes32(DiscoveryKey.Of(core).Span);
        _waiting.Remove(topic);
        if (!_swarm.HasRoomFor(topic))
        {
            if (isServer || isClient) _waiting[topic] = new Wish(core, isServer, isClient);
            return;
        }
        var before = _wishes.GetValueOrDefault(topic) ?? new Wish(core, false, false);
        // Joined first: a topic that is left for a moment would be forgotten.
        if (isServer && !before.IsServer) _swarm.Join(topic, isServer: true, isClient: false, _loop.Now);
        if (isClient && !before.IsClient) _swarm.Join(topic, isServer: false, isClient: true, _loop.Now);
        if (!isServer && before.IsServer) _swarm.Leave(topic, isServer: true, isClient: false);
        if (!isClient && before.IsClient) _swarm.Leave(topic, isServer: false, isClient: true);
        // Of what is taken back there is still to be told.
        if (isServer || isClient || before.IsServer) _wishes[topic] = new Wish(core, isServer, isClient);
        else _wishes.Remove(topic);
    }

    public void Dial(PublicKey peer) => _swarm.JoinPeer(peer, []);

    public void Visit(PublicKey peer, PeerLine line) => _visits.Add(_swarm.Visit(peer, _loop.Now), line);

    public void Search(CoreKey topic, Action<IReadOnlyList<PublicKey>> found) =>
        _swarm.Search(new Bytes32(DiscoveryKey.Of(topic).Span), _loop.Now).Tag = found;

    public void HangUp(PublicKey peer) => _swarm.LeavePeer(peer);

    public void Ban(PublicKey peer) => _swarm.Ban(peer, _loop.Now);

    public void Refresh() => _swarm.Refresh(_loop.Now);

    /// <summary>The machine may be in other networks than before. If so, everything is announced and looked for anew, from where it is now.</summary>
    public void LookAtNetworks()
    {
        var addresses = _settings.Discovery!.Networks.AddressesOf(_local);
        if (addresses.ToHashSet().SetEquals(_swarm.Dht.LocalAddresses)) return;
        _swarm.Dht.LocalAddresses = addresses;
        Refresh();
    }

    public void Suspend() => _swarm.Suspend(_loop.Now);

    public void Resume() => _swarm.Resume(_loop.Now);

    /// <summary>Ends everything, and takes back what was announced.</summary>
    public void Close(Action closed)
    {
        _closed = closed;
        _swarm.Close(_loop.Now);
    }

    private void Hear(SwarmEvent news)
    {
        switch (news)
        {
            case SwarmEvent.Connected connected: Link(connected.Connection); break;
            case SwarmEvent.TopicDone done:
                Done(done);
                WantWaiting();
                break;
            case SwarmEvent.PeerFound found when _wishes.TryGetValue(found.Topic, out var wish):
                _swarmActor.Tell(new SwarmEvents.PeerFound(wish.Core, found.Peer));
                break;
            case SwarmEvent.DialFailed failed:
                _metrics.UdxFailed(failed.Failure);
                _swarmActor.Tell(new SwarmEvents.PeerNotReached(failed.Peer, ConnectFailureText.Of(failed.Failure)));
                break;
            case SwarmEvent.VisitFailed failed when _visits.Remove(failed.Attempt, out var line):
                _metrics.UdxFailed(failed.Failure);
                line.End(ConnectFailureText.Of(failed.Failure));
                break;
            case SwarmEvent.Searched { Query.Tag: Action<IReadOnlyList<PublicKey>> found } searched:
                found(searched.Peers);
                break;
            case SwarmEvent.Listening: _swarmActor.Tell(new SwarmEvents.NodeFindable(_swarm.PublicKey)); break;
            case SwarmEvent.NodeChanged { News: RpcNodeEvent.Bootstrapped }:
                _metrics.NodesKnown(_swarm.Status.DhtNodes);
                _swarmActor.Tell(new SwarmEvents.DiscoveryReady(Endpoint, _swarm.Status.DhtNodes));
                break;
            case SwarmEvent.NodeChanged changed:
                _swarmActor.Tell(new SwarmEvents.NodeChanged(changed.News, _swarm.Status.Health, _swarm.Status.DhtNodes));
                break;
            case SwarmEvent.Closed: _closed?.Invoke(); break;
        }
    }

    private void WantWaiting()
    {
        foreach (var wish in _waiting.Values.ToList()) Want(wish.Core, wish.IsServer, wish.IsClient);
    }

    private void Done(SwarmEvent.TopicDone done)
    {
        if (!_wishes.TryGetValue(done.Topic, out var wish)) return;
        if (wish.IsClient) _swarmActor.Tell(new SwarmEvents.SearchFinished(wish.Core, done.Nodes, done.IsDone));
        if (!done.IsDone) return;
        if (done.Work is TopicWork.Announce or TopicWork.AnnounceAfresh) _swarmActor.Tell(new SwarmEvents.Announced(wish.Core));
        if (done.Work is not (TopicWork.Unannounce or TopicWork.LookupAndUnannounce)) return;
        _swarmActor.Tell(new SwarmEvents.Unannounced(wish.Core));
        if (wish is { IsServer: false, IsClient: false }) _wishes.Remove(done.Topic);
    }

    private void Link(DhtConnection connection)
    {
        var stream = connection.Stream;
        if (connection.IsInitiator) _metrics.Dialled(isUdx: true);
        _sampler.Add(stream);
        var secret = Begin(connection);
        var carried = _loop.Carry(stream);
        carried.Aside = (_, news) =>
        {
            if (news == UdxEvent.Closed) End(connection);
        };
        if (stream.CloseReason is not null) End(connection);
        var visit = connection.Attempt is { } attempt && _visits.Remove(attempt, out var line) ? line : null;
        _swarmActor.Tell(new DiscoveryActor.Linked(
            new UdxLink(carried, secret, _settings.Time, _metrics.Udx),
            new ConnectedPeer(UdpSocket.EndPoint(stream.RemoteAddress), connection.RemotePublicKey, visit)));
    }

    /// <summary>
    /// Says the first word of the encryption at once, where it has not been said yet: neither side need wait until the other's actor is made.
    /// </summary>
    private SecretStream Begin(DhtConnection connection)
    {
        var secret = connection.CreateSecretStream(_settings.Nonces, _settings.Time.Now());
        _opening.ResetWrittenCount();
        if (secret.TryPollTransmit(_opening)) connection.Stream.Write(_opening.WrittenSpan);
        _metrics.Udx.Sent(connection.Stream.Statistics.BytesSent + connection.Stream.QueuedBytes);
        return secret;
    }

    private void End(DhtConnection connection)
    {
        _sampler.Remove(connection.Stream);
        _swarm.Closed(connection, _loop.Now);
        _over.Enqueue((_loop.Now + SocketTime, connection));
    }

    private static Instant? Earlier(Instant? one, Instant? other) => one is null || other < one ? other : one;
}
