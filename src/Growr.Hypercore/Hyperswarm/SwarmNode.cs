using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;
using Growr.Hypercore.Noise;

namespace Growr.Hypercore.Hyperswarm;

/// <summary>
/// Peers that meet under topics: announces and looks up what was joined, dials whom it finds, takes who dials, and keeps one
/// connection to each. Not thread-safe. Performs no IO: its owner hands in every datagram of the sockets of its
/// <see cref="DhtNode"/>, calls <see cref="Advance"/> after each turn and at <see cref="NextDeadline"/>, and then polls events until
/// there are none. It keeps nothing across a restart.
/// </summary>
/// <remarks>Source: hyperswarm 4.17.2 index.js.</remarks>
public sealed class SwarmNode : IDatagramMachine
{
    /// <summary>What each side sends of its own accord on a new connection: a frame with the header of the secret stream.</summary>
    private const int OpeningBytes = SecretStream.OpeningBytes;

    private readonly SwarmNodeOptions _options;
    private readonly INonceSource _nonces;
    private readonly SwarmPeers _peers;
    private readonly SwarmDiscovery _discovery;
    private readonly Dictionary<PublicKey, DhtConnect> _dials = [];
    private readonly Dictionary<PublicKey, DhtConnection> _connections = [];
    private readonly Queue<SwarmEvent> _events = new();
    private readonly SwarmVisits _visits = new();
    private DhtServer? _server;
    private bool _isClosing;
    private bool _isClosed;

    /// <summary>Makes a swarm that is silent until <see cref="Start"/>.</summary>
    /// <param name="options">Who it is.</param>
    /// <param name="dht">The node it works with, and whose events it takes; nobody else polls them.</param>
    /// <param name="nonces">Where chance comes from, so that nodes do not act in step.</param>
    public SwarmNode(SwarmNodeOptions options, DhtNode dht, INonceSource nonces)
    {
        (_options, Dht, _nonces) = (options, dht, nonces);
        _peers = new SwarmPeers(options.Keys.PublicKey, options.Limits, Chance);
        _discovery = new SwarmDiscovery(dht, options.Keys, Chance);
    }

    /// <summary>The node below. Its events are taken by the swarm.</summary>
    public DhtNode Dht { get; }

    /// <summary>The key the swarm proves and is found under.</summary>
    public PublicKey PublicKey => _options.Keys.PublicKey;

    /// <summary>Everybody known and not forgotten.</summary>
    public IReadOnlyCollection<SwarmPeer> Peers => _peers.All;

    /// <summary>How it stands.</summary>
    public SwarmStatus Status => new(
        _peers.Connections, _peers.Dialling, _peers.All.Count, _discovery.Topics.Joined.Count(), Dht.Rpc.NodeCount, Dht.Rpc.IsBootstrapped,
        _server?.IsListening == true, _discovery.Topics.IsFlushed && !_peers.HasUntried, _peers.IsSuspended, Dht.Rpc.Health);

    /// <inheritdoc/>
    public Instant? NextDeadline
    {
        get
        {
            var next = Earlier(Dht.NextDeadline, _discovery.Topics.NextDeadline);
            return _isClosing ? next : Earlier(next, _peers.NextDeadline);
        }
    }

    /// <summary>Begins to take part in the DHT.</summary>
    public void Start(Instant now) => Dht.Start(now);

    /// <summary>
    /// Whether a topic can be joined: there are at most <see cref="ProtocolLimits.SwarmTopicsMax"/>, those included that were left and are being
    /// taken back, of which <see cref="SwarmEvent.TopicDone"/> tells.
    /// </summary>
    public bool HasRoomFor(Bytes32 topic) => _discovery.Topics.HasRoomFor(topic);

    /// <summary>Adds one who is interested in a topic.</summary>
    /// <param name="topic">32 bytes, such as a discovery key.</param>
    /// <param name="isServer">Announce us, so that others dial us.</param>
    /// <param name="isClient">Look for others and dial them.</param>
    /// <param name="now">The time.</param>
    /// <exception cref="ArgumentException">Neither of the two, or no room: see <see cref="HasRoomFor"/>.</exception>
    public void Join(Bytes32 topic, bool isServer, bool isClient, Instant now)
    {
        _discovery.Topics.Join(topic, isServer, isClient);
        if (isServer) Listen(now);
    }

    /// <summary>Takes one <see cref="Join"/> with the same roles back. Connections there are stay.</summary>
    /// <exception cref="ArgumentException">Nobody joined it so.</exception>
    public void Leave(Bytes32 topic, bool isServer, bool isClient)
    {
        if (_discovery.Topics.Leave(topic, isServer, isClient)) _peers.LeaveTopic(topic);
    }

    /// <summary>Asks for a peer by its key: it is dialled until <see cref="LeavePeer"/>.</summary>
    /// <param name="key">Whom.</param>
    /// <param name="relays">Nodes said to reach it; may be empty.</param>
    public void JoinPeer(PublicKey key, ImmutableArray<UdpAddress> relays) => _peers.JoinPeer(key, relays);

    /// <summary>Takes <see cref="JoinPeer"/> back. A connection there is stays.</summary>
    public void LeavePeer(PublicKey key) => _peers.LeavePeer(key);

    /// <summary>Dials a peer once, beside any other connection to it.</summary>
    /// <returns>The attempt that <see cref="SwarmEvent.Connected"/> or <see cref="SwarmEvent.VisitFailed"/> names.
    /// </returns>
    public DhtConnect Visit(PublicKey key, Instant now)
    {
        // There is no second attempt that could name the relay.
        var attempt = Dht.Connect(key, _options.Keys, [], now, _options.RelayThrough);
        _visits.Dials.Add(attempt);
        return attempt;
    }

    /// <summary>Looks a topic up once and dials nobody. <see cref="SwarmEvent.Searched"/> follows.</summary>
    public DhtQuery Search(Bytes32 topic, Instant now)
    {
        var query = Dht.Lookup(topic, [], now);
        _visits.Searches.Add(query, []);
        return query;
    }

    /// <summary>Takes connections although no topic is announced, so that we can be asked for by key.</summary>
    public void Listen(Instant now) => _server ??= Dht.Listen(
        _options.Keys,
        new DhtServerOptions { Accepts = (key, _) => _peers.MayCall(key) && _options.Accepts?.Invoke(key) != false, RelayThrough = () => RelayFor(peer: null) },
        now);

    /// <summary>Ends the connection to a peer, and neither dials it nor lets it in again.</summary>
    public void Ban(PublicKey key, Instant now)
    {
        _peers.Ban(key);
        _visits.Drop(key);
        Drop(key, now);
    }

    /// <summary>Looks, announces and dials again now: the network changed, or somebody asks for it.</summary>
    public void Refresh(Instant now)
    {
        _server?.Refresh(now);
        _peers.RetryNow();
        _discovery.Topics.Refresh();
    }

    /// <summary>Lays everything down, as before the machine sleeps: announces are taken back, connections destroyed.</summary>
    public void Suspend(Instant now)
    {
        if (_peers.IsSuspended) return;
        _peers.Suspend();
        _discovery.Suspend(now);
        DropAll(now);
        Dht.Suspend(now);
    }

    /// <summary>Takes everything up again, every peer as if never tried.</summary>
    public void Resume(Instant now)
    {
        if (!_peers.IsSuspended || _isClosing) return;
        Dht.Resume(now);
        _discovery.Topics.Resume();
        _peers.Resume();
    }

    /// <summary>
    /// Ends the swarm: connections are destroyed, announces taken back. <see cref="SwarmEvent.Closed"/> tells when that is done; whoever has no
    /// patience may stop earlier.
    /// </summary>
    public void Close(Instant now)
    {
        if (_isClosing) return;
        _isClosing = true;
        _peers.Suspend();
        DropAll(now);
        _discovery.Topics.LeaveAll();
        _server?.Close(now);
    }

    /// <summary>Tells that a connection is over. To be called once for each that was reported.</summary>
    public void Closed(DhtConnection connection, Instant now)
    {
        var key = connection.RemotePublicKey;
        if (_visits.Connections.Remove(connection) || _connections.GetValueOrDefault(key) != connection) return;
        _connections.Remove(key);
        _peers.Closed(key, now);
    }

    /// <inheritdoc/>
    public bool Receive(SocketId socket, UdpAddress from, ReadOnlySpan<byte> datagram, Instant now) => Dht.Receive(socket, from, datagram, now);

    /// <inheritdoc/>
    public void Advance(Instant now)
    {
        do
        {
            Dht.Advance(now);
            while (Dht.TryPollEvent(out var news)) Hear(news, now);
        }
        while (Work(now));
    }

    /// <summary>Takes the next event, in the order in which they came.</summary>
    public bool TryPollEvent([NotNullWhen(true)] out SwarmEvent? @event) => _events.TryDequeue(out @event);

    private bool Work(Instant now)
    {
        var hasWorked = _discovery.Work(_server, now);
        while (_peers.TryTakeDial(now, out var peer))
        {
            _dials.Add(peer.Key, Dht.Connect(peer.Key, _options.Keys, peer.Relays, now, RelayFor(peer)));
            hasWorked = true;
        }
        if (_isClosing && !_isClosed && _server is null && _discovery.IsIdle && !_discovery.Topics.Any)
        {
            _isClosed = true;
            _events.Enqueue(new SwarmEvent.Closed());
        }
        return hasWorked;
    }

    private void Hear(DhtEvent news, Instant now)
    {
        if (_visits.TryHear(news, _events)) return;
        switch (news)
        {
            case DhtEvent.PeerFound found when _discovery.IsSearching(found.Query): Found(found.Query.Target, found.Peer); break;
            case DhtEvent.QueryFinished finished when _discovery.Finished(finished, now) is { } done: _events.Enqueue(done); break;
            case DhtEvent.Connected { Connection.Attempt: { } attempt } dialled: Opened(attempt, dialled.Connection, now); break;
            case DhtEvent.Connected accepted: Accept(accepted.Connection, now); break;
            case DhtEvent.ConnectFailed failed: Failed(failed, now); break;
            case DhtEvent.Listening: _events.Enqueue(new SwarmEvent.Listening()); break;
            case DhtEvent.ServerClosed closed when closed.Server == _server: _server = null; break;
            case DhtEvent.NodeChanged changed: _events.Enqueue(new SwarmEvent.NodeChanged(changed.News)); break;
        }
    }

    private void Found(Bytes32 topic, PeerRecord record)
    {
        if (_peers.Found(record.PublicKey, topic, [.. record.RelayAddresses])) _events.Enqueue(new SwarmEvent.PeerFound(topic, record.PublicKey));
    }

    private void Opened(DhtConnect attempt, DhtConnection connection, Instant now)
    {
        // Another connection to the peer was faster.
        if (!_dials.Remove(connection.RemotePublicKey, out var current) || current != attempt)
        {
            if (current is not null) _dials.Add(connection.RemotePublicKey, current);
            Dht.Discard(connection, now);
            return;
        }
        _peers.Opened(connection.RemotePublicKey, now);
        Keep(connection);
    }

    private void Accept(DhtConnection connection, Instant now)
    {
        var key = connection.RemotePublicKey;
        var existing = _connections.GetValueOrDefault(key);
        if (existing is not null && _options.TakesVisits)
        {
            var isFull = IsFull(connection.Stream.RemoteAddress)
                || _visits.Connections.Count(one => !one.IsInitiator) >= _options.Limits.PeersMax;
            if (isFull) Dht.Discard(connection, now);
            else _visits.Keep(connection, _events);
            return;
        }
        var isInUse = existing?.Stream.Statistics is { BytesReceived: > OpeningBytes, BytesSent: > OpeningBytes };
        var verdict = existing is null && IsFull(connection.Stream.RemoteAddress) ? IncomingVerdict.Refuse : _peers.Accept(key, isInUse, now);
        switch (verdict)
        {
            case IncomingVerdict.Accept:
                Keep(connection);
                break;
            case IncomingVerdict.Replace:
                if (_dials.Remove(key, out var dial)) dial.Cancel();
                existing?.Stream.Destroy();
                Keep(connection);
                break;
            default:
                Dht.Discard(connection, now);
                break;
        }
    }

    private bool IsFull(UdpAddress address) => !UnicastSender.IsLoopback(address)
        && _connections.Values.Concat(_visits.Connections)
            .Count(there => !there.IsInitiator && there.Stream.RemoteAddress.Host == address.Host)
            >= _options.Limits.ServerConnectionsPerHostMax;

    private void Keep(DhtConnection connection)
    {
        _connections[connection.RemotePublicKey] = connection;
        _events.Enqueue(new SwarmEvent.Connected(connection));
    }

    private void Failed(DhtEvent.ConnectFailed failed, Instant now)
    {
        var key = failed.Attempt.RemotePublicKey;
        if (_dials.GetValueOrDefault(key) != failed.Attempt) return;
        _dials.Remove(key);
        if (_options.RelayThrough is not null && IsForWantOfWay(failed.Failure)) _peers.RelayNext(key);
        _peers.Closed(key, now);
        _events.Enqueue(new SwarmEvent.DialFailed(key, failed.Failure));
    }

    /// <summary>A relay costs others their bandwidth: it is named only where it may be needed.</summary>
    private PublicKey? RelayFor(SwarmPeer? peer) => peer?.NeedsRelay == true || Dht.Rpc.Address is { Port: 0 } ? _options.RelayThrough : null;

    private static bool IsForWantOfWay(ConnectFailure failure) => failure is ConnectFailure.HolepunchAborted
        or ConnectFailure.HolepunchDoubleRandomizedNats or ConnectFailure.CannotHolepunch or ConnectFailure.RemoteNotHolepunchable;

    private void DropAll(Instant now)
    {
        _visits.Drop(peer: null);
        foreach (var key in _dials.Keys.Concat(_connections.Keys).ToList()) Drop(key, now);
    }

    private void Drop(PublicKey key, Instant now)
    {
        if (_dials.Remove(key, out var dial)) dial.Cancel();
        if (_connections.Remove(key, out var connection)) connection.Stream.Destroy();
        _peers.Closed(key, now);
    }

    private double Chance()
    {
        Span<byte> bytes = stackalloc byte[sizeof(uint)];
        _nonces.Fill(bytes);
        return BinaryPrimitives.ReadUInt32LittleEndian(bytes) / (uint.MaxValue + 1.0);
    }

    private static Instant? Earlier(Instant? one, Instant? other) => one is null || other < one ? other : one;
}
