using System.Buffers.Binary;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;

namespace Growr.Hypercore.HyperDht;

/// <summary>
/// One side of one holepunch: its sockets, what others see of them, what the other side said of itself, and the pings. A ping
/// is one zero byte. The server answers every ping with one; the first that reaches the client is the connection.
/// </summary>
/// <remarks>Source: hyperdht 6.34.0 lib/holepuncher.js, lib/nat.js.</remarks>
internal sealed class Puncher
{
    private const int SamplesWanted = 4;
    private const int NodesSkipped = 5;
    private const int NodesManyMin = 8;
    private const int ReopensMax = 3;

    private static readonly byte[] Datagram = [0];

    private readonly DhtContext _context;
    private readonly bool _isInitiator;
    private readonly Action<SocketId, UdpAddress> _connected;
    private readonly Action<Instant> _failed;
    private readonly List<SocketId> _sockets = [];
    private readonly List<Action<Instant>> _waiting = [];
    private readonly HashSet<uint> _verifiedHosts = [];
    private readonly HashSet<UdpAddress> _asked = [];
    private IReadOnlyList<UdpAddress> _remoteAddresses = [];
    private DhtTimer? _timer;
    private int _reopens;
    private bool _isAnalyzed;
    private bool _isThrottling;
    private bool _hasPunched;

    private Puncher(
        DhtContext context, SocketId socket, bool isInitiator, Reachability remote, Action<SocketId, UdpAddress> connected, Action<Instant> failed)
    {
        (_context, _isInitiator, RemoteReachability, _connected, _failed) = (context, isInitiator, remote, connected, failed);
        Nat = new NatVerdict(context.Rpc.IsFirewalled);
        Add(socket);
    }

    /// <summary>The socket what is said through relays leaves from.</summary>
    internal SocketId Socket => _sockets[0];

    internal NatVerdict Nat { get; private set; }

    internal Reachability RemoteReachability { get; private set; }

    internal bool IsRemotePunching { get; private set; }

    internal bool IsPunching { get; private set; }

    internal bool IsOver { get; private set; }

    internal bool IsUnstable => PunchPlan.IsUnstable(Nat.Reachability, RemoteReachability);

    /// <returns>Null when there is no socket for it.</returns>
    internal static Puncher? Start(
        DhtContext context, bool isInitiator, Reachability remote, Action<SocketId, UdpAddress> connected, Action<Instant> failed, Instant now)
    {
        if (!context.TryOpenSocket(out var socket)) return null;
        var puncher = new Puncher(context, socket, isInitiator, remote, connected, failed);
        puncher.Sample(mayRetry: true, now);
        return puncher;
    }

    /// <summary>Calls back as soon as there is a verdict, or none to be had.</summary>
    internal void Analyze(Action<Instant> done, Instant now)
    {
        if (_isAnalyzed) done(now);
        else if (_waiting.Count < ProtocolLimits.DhtPunchWaitersMax) _waiting.Add(done);
    }

    /// <summary>The same, but tries other sockets as long as the verdict is of no use.</summary>
    internal void AnalyzeAnew(Action<Instant> done, Instant now) => Analyze(then =>
    {
        if (!IsUnstable || IsOver || IsPunching || _reopens >= ReopensMax || !_context.TryOpenSocket(out var socket))
        {
            done(then);
            return;
        }
        _reopens++;
        _context.CloseSocket(Socket);
        _sockets.Clear();
        Add(socket);
        (Nat, _isAnalyzed) = (new NatVerdict(_context.Rpc.IsFirewalled), false);
        _asked.Clear();
        Sample(mayRetry: true, then);
        AnalyzeAnew(done, then);
    }, now);

    internal void UpdateRemote(HolepunchPayload said, uint? verifiedHost)
    {
        if (verifiedHost is { } host) _verifiedHosts.Add(host);
        (RemoteReachability, IsRemotePunching) = (said.Reachability, said.IsPunching);
        _remoteAddresses = said.Addresses is { } addresses ? [.. addresses.Take(ProtocolLimits.DhtPunchAddressesMax)] : [];
    }

    /// <summary>Somebody saw our socket.</summary>
    internal void Saw(UdpAddress node, UdpAddress seenAs, Instant now)
    {
        if (IsOver) return;
        Nat.Add(node, seenAs);
        if (Nat.Samples >= SamplesWanted - 1) Analyzed(now);
    }

    /// <summary>Opens our NAT for an address; the datagram itself dies on its way.</summary>
    internal void OpenSession(UdpAddress address) => Send(Socket, address, PunchPlan.OpenerTtl);

    internal void Ping(UdpAddress address) => Send(Socket, address, IDatagramSender.DefaultTtl);

    internal void Hear(SocketId socket, UdpAddress from)
    {
        if (IsOver) return;
        if (!_isInitiator)
        {
            Send(socket, from, IDatagramSender.DefaultTtl);
            return;
        }
        _connected(socket, from);
    }

    /// <summary>Begins to punch.</summary>
    /// <returns>False when there is no way for this pair.</returns>
    internal bool TryPunch(Instant now)
    {
        if (IsOver || _remoteAddresses.Count == 0) return false;
        if (IsPunching) return true;
        var verified = _remoteAddresses.FirstOrDefault(address => _verifiedHosts.Contains(address.Host));
        var strategy = PunchPlan.Choose(Nat.Reachability, RemoteReachability, verified != default);
        if (strategy == PunchStrategy.None) return false;
        if (!TryTakeTurn(now)) return false;
        IsPunching = _hasPunched = true;
        _timer?.Cancel();
        switch (strategy)
        {
            case PunchStrategy.Addresses when _isInitiator: PingAddresses(1, now); break;
            case PunchStrategy.Addresses: _timer = _context.Timers.Start(now + PunchPlan.RoundTime, then => PingAddresses(1, then)); break;
            case PunchStrategy.Ports: PingPorts(PunchPlan.Pings, verified, now); break;
            case PunchStrategy.Sockets: OpenSockets(verified, now); break;
        }
        return true;
    }

    /// <summary>
    /// Whether this pair may punch now. With random ports one does at a time in a node: from here on it is this one, until <see cref="Release"/>.
    /// </summary>
    internal bool TryTakeTurn(Instant now)
    {
        if (_isThrottling || !(PunchPlan.IsRandom(Nat.Reachability) || PunchPlan.IsRandom(RemoteReachability))) return true;
        if (!_context.RandomPunches.IsFree(now)) return false;
        _isThrottling = true;
        _context.RandomPunches.Begin();
        return true;
    }

    internal void Release(Instant now)
    {
        if (_isThrottling) _context.RandomPunches.End(_hasPunched ? now : null);
        _isThrottling = false;
    }

    internal bool Owns(SocketId socket) => _sockets.Contains(socket);

    /// <summary>There is a connection: no more pings of our own, but those of the client are answered still.</summary>
    internal void StopPunching()
    {
        IsPunching = false;
        _timer?.Cancel();
    }

    /// <summary>Stops; all sockets but one are given back.</summary>
    internal void Close(SocketId? kept, Instant now)
    {
        if (IsOver) return;
        (IsOver, IsPunching) = (true, false);
        _timer?.Cancel();
        Release(now);
        foreach (var socket in _sockets)
        {
            if (socket == kept) _context.ReleaseSocket(socket);
            else _context.CloseSocket(socket);
        }
        _waiting.Clear();
    }

    /// <inheritdoc/>
    public override string ToString() =>
        $"{(_isInitiator ? "client" : "server")}, {Nat.Reachability} to {RemoteReachability}, {_sockets.Count} sockets, punching: {IsPunching}, over: {IsOver}";

    private void Add(SocketId socket)
    {
        _sockets.Add(socket);
        _context.Punchers.Add(socket, this);
    }

    private void Sample(bool mayRetry, Instant now)
    {
        var (open, socket) = (0, Socket);
        foreach (var node in NodesToAsk())
        {
            open++;
            _asked.Add(node);
            var ping = new RpcOutgoing(node, (ulong)RpcInternalCommand.Ping) { IsInternal = true, Socket = socket, Retries = 0 };
            _context.Rpc.Request(ping, (in RpcOutcome outcome) =>
            {
                open--;
                if (IsOver || socket != Socket) return;
                if (!outcome.IsTimeout) Saw(outcome.Asked, outcome.To, outcome.Now);
                if (open == 0 && !_isAnalyzed) SampledAll(mayRetry, outcome.Now);
            }, now);
        }
        if (open == 0) SampledAll(mayRetry: false, now);
    }

    /// <summary>
    /// Nodes heard of last are busy with this very connection, so they are asked last; those that did not answer only when
    /// there are no others.
    /// </summary>
    private List<UdpAddress> NodesToAsk()
    {
        var nodes = _context.Rpc.Latest(ProtocolLimits.NatSamplesMax);
        var skipped = nodes.Count >= NodesManyMin ? NodesSkipped : 0;
        return [.. nodes.Skip(skipped).Concat(nodes.Take(skipped)).OrderBy(_asked.Contains).Take(SamplesWanted)];
    }

    private void SampledAll(bool mayRetry, Instant now)
    {
        if (mayRetry) Sample(mayRetry: false, now);
        else Analyzed(now);
    }

    private void Analyzed(Instant now)
    {
        if (_isAnalyzed) return;
        _isAnalyzed = true;
        var waiting = _waiting.ToArray();
        _waiting.Clear();
        foreach (var done in waiting) done(now);
    }

    private void PingAddresses(int round, Instant now)
    {
        foreach (var address in _remoteAddresses)
        {
            if (address.Port != 0 && (_verifiedHosts.Contains(address.Host) || round % PunchPlan.UnverifiedEvery == 0)) Ping(address);
        }
        Continue(PunchPlan.RoundTime, round < PunchPlan.Rounds, then => PingAddresses(round + 1, then), now);
    }

    private void PingPorts(int left, UdpAddress verified, Instant now)
    {
        Span<byte> bytes = stackalloc byte[sizeof(uint)];
        _context.Nonces.Fill(bytes);
        const uint ports = ushort.MaxValue - PunchPlan.PortMin + 1;
        var port = PunchPlan.PortMin + (uint)(BinaryPrimitives.ReadUInt32LittleEndian(bytes) * (ulong)ports >> 32);
        Ping(verified with { Port = (ushort)port });
        Continue(PunchPlan.PingTime, left > 1, then => PingPorts(left - 1, verified, then), now);
    }

    private void OpenSockets(UdpAddress verified, Instant now)
    {
        while (_sockets.Count < PunchPlan.Sockets && _context.TryOpenSocket(out var socket))
        {
            Add(socket);
            Send(socket, verified, PunchPlan.OpenerTtl);
        }
        _timer = _context.Timers.Start(now + PunchPlan.SocketsTime, then => PingFromSockets(0, verified, then));
    }

    private void PingFromSockets(int count, UdpAddress verified, Instant now)
    {
        var ttl = count < _sockets.Count ? PunchPlan.OpenerTtl : IDatagramSender.DefaultTtl;
        Send(_sockets[count % _sockets.Count], verified, ttl);
        Continue(PunchPlan.PingTime, count + 1 < PunchPlan.Pings, then => PingFromSockets(count + 1, verified, then), now);
    }

    private void Continue(TimeSpan pause, bool hasMore, Action<Instant> next, Instant now) =>
        _timer = _context.Timers.Start(now + pause, then =>
        {
            if (!IsPunching) return;
            if (hasMore) next(then);
            else _failed(then);
        });

    private void Send(SocketId socket, UdpAddress address, byte ttl) => _context.Sender.Send(socket, address, Datagram, ttl);
}
