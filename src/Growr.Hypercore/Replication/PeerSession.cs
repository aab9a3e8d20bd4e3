using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Mux;
using Growr.Hypercore.Noise;
using Growr.Hypercore.Rpc;

namespace Growr.Hypercore.Replication;

/// <summary>
/// One connection to a peer: the secret stream, its channels, and one replication session per core. Not thread-safe; performs
/// no IO. After every input poll events until there are none; poll bytes whenever the way to the peer is free, so that
/// nothing is made before it can be sent.
/// </summary>
/// <remarks>Source: hypercore 11.35.5 lib/replicator.js (attaching, capability); corestore 7.11.1 index.js (opening on demand).</remarks>
public sealed class PeerSession : IDisposable
{
    private const string Protocol = "hypercore/alpha";
    private const string ProtocolAlias = "hypercore";

    private readonly SecretStream _stream;
    private readonly MuxSession _mux = new();
    private readonly Dictionary<DiscoveryKey, PeerCore> _cores = [];
    private readonly OpenableCores _openable;
    private readonly Dictionary<MuxChannel, PeerCore> _byChannel = [];
    private readonly CoreSpeech _speech;
    private readonly PeerEventQueue _events = new();
    private readonly ArrayBufferWriter<byte> _frame = new();
    private Instant _now;
    private Instant? _coresTimeout;
    private bool _isConnected;
    private bool _isViolationReported;
    private bool _isPaused;

    /// <summary>Starts the handshake.</summary>
    /// <param name="isInitiator">True on the side that dialled.</param>
    /// <param name="staticKey">Our identity towards the peer; stays the caller's to dispose.</param>
    /// <param name="nonces">Randomness for this connection's keys.</param>
    /// <param name="catalog">The cores a peer may open.</param>
    /// <param name="servingOptions">How cores that the peer opened are replicated.</param>
    /// <param name="now">The moment the connection came to be.</param>
    public PeerSession(
        bool isInitiator, KeyPair staticKey, INonceSource nonces, ICoreCatalog catalog, ReplicationOptions servingOptions, Instant now)
        : this(new SecretStream(isInitiator, staticKey, nonces, now), catalog, servingOptions, now)
    {
    }

    /// <summary>Starts on a stream that is there already, as over a connection whose keys were agreed on elsewhere.</summary>
    /// <param name="ownedStream">The stream; the session reads, writes and disposes it from now on, and nobody else may.</param>
    /// <param name="catalog">The cores a peer may open.</param>
    /// <param name="servingOptions">How cores that the peer opened are replicated.</param>
    /// <param name="now">The moment the session came to be, of the same clock as the stream's.</param>
    public PeerSession(SecretStream ownedStream, ICoreCatalog catalog, ReplicationOptions servingOptions, Instant now)
    {
        (_openable, _now, _stream, _speech) = (new OpenableCores(catalog, servingOptions), now, ownedStream, new CoreSpeech(_mux));
        Calls = new CallSession(_mux);
        NoticeConnection();
    }

    /// <summary>Calls beside the cores. They are off until one side opens them and the other accepts.</summary>
    public CallSession Calls { get; }

    /// <summary>Where the connection stands.</summary>
    public SecretStreamState State => _stream.State;

    /// <summary>
    /// False while the peer sends much that must be answered and does not take the answers: read no more before
    /// <see cref="TryPollTransmit"/> has made room.
    /// </summary>
    public bool CanReceive => _mux.PendingBytes < ProtocolLimits.PeerPendingBytesMax;

    /// <summary>When <see cref="HandleTimeout"/> has something to do; null once the connection is given up.</summary>
    public Instant? NextTimeout
    {
        get
        {
            if (_stream.NextTimeout is not { } next) return null;
            if (_coresTimeout < next) next = _coresTimeout.Value;
            if (Calls.NextTimeout < next) next = Calls.NextTimeout.Value;
            return _openable.NextReopening < next ? _openable.NextReopening : next;
        }
    }

    /// <summary>
    /// Takes bytes as they came, split anywhere. They may cause many events: read no more from the peer before these are
    /// polled and dealt with. What would cause more than <see cref="ProtocolLimits.PeerEventsMax"/> is handled while they are polled.
    /// </summary>
    public void Receive(ReadOnlySpan<byte> bytes, Instant now)
    {
        _now = now;
        _stream.Receive(bytes, now);
        Proceed();
    }

    /// <summary>
    /// Replicates a core with the peer: as soon as it is connected, and again whenever the peer opens the core anew. A core
    /// that is open for serving only is opened again when it is to be downloaded: all of it, whatever other connections do. Of blocks
    /// behind a gap that come over another connection the peer hears only from sessions that share a replica.
    /// </summary>
    public void Open(ICoreReader core, ReplicationOptions options, Instant now) => Open(core, null, options, now);

    /// <summary>Replicates a core with the peer, downloading what the replica wants together with its other connections.</summary>
    public void Open(Replica replica, ReplicationOptions options, Instant now) => Open(replica.Core, replica, options, now);

    /// <summary>
    /// Says that a commit changed a core, or that there may be more to ask for: see <see cref="ReplicationSession.CoreChanged"/>.
    /// Nothing happens when it is not open here.
    /// </summary>
    public void CoreChanged(DiscoveryKey core, Instant now)
    {
        _now = now;
        if (!_cores.TryGetValue(core, out var found) || !found.IsOpen) return;
        found.Replication.CoreChanged(now);
        Drain(found);
    }

    /// <summary>Ends what is exchanged about a core; the peer is told, and refused when it opens the core again while the catalog hides it.</summary>
    public void CloseCore(DiscoveryKey core, Instant now)
    {
        _now = now;
        _openable.Remove(core);
        if (_cores.TryGetValue(core, out var found)) CloseChannel(found);
    }

    /// <summary>Says that a commit cleared blocks of a core. Nothing happens when it is not open here.</summary>
    public void BlocksCleared(DiscoveryKey core, ClearedBlocks blocks, Instant now)
    {
        if (_cores.TryGetValue(core, out var found) && found.IsOpen) found.Replication.BlocksCleared(blocks, now);
        CoreChanged(core, now);
    }

    /// <summary>
    /// Says that an answer of the peer was not stored. When it shows that the peer cheats, the connection is given up; when it
    /// may be chance, it goes on.
    /// </summary>
    public void Reject(DiscoveryKey core, ulong requestId, Violation violation, Instant now)
    {
        _now = now;
        if (!_cores.TryGetValue(core, out var found) || !found.IsOpen) return;
        var isHeard = found.Replication.Reject(requestId, violation);
        Drain(found);
        if (PeerCore.IsCheating(violation) && !isHeard) Close(violation);
    }

    /// <summary>Does what has become due: keep-alives, repeated requests, giving up a silent peer. Early calls do nothing.</summary>
    public void HandleTimeout(Instant now)
    {
        _now = now;
        _stream.HandleTimeout(now);
        Calls.HandleTimeout(now);
        if (_coresTimeout is { } due && now >= due) HandleCoresTimeout(now);
        while (_openable.TryTakeReopening(now, out var core)) Reopen(core);
        ReportViolation();
    }

    /// <summary>Sends a message of an extension about a core.</summary>
    /// <returns>False when the core is not open with this peer, or too much waits already: it was not sent.</returns>
    /// <exception cref="ArgumentException">The name is empty or too long, or the body too large: see <see cref="ProtocolLimits"/>.</exception>
    public bool TrySendExtension(DiscoveryKey core, string name, ReadOnlySpan<byte> body, Instant now)
    {
        _now = now;
        if (!_cores.TryGetValue(core, out var found) || !found.IsOpen || !found.Replication.TrySendExtension(name, body)) return false;
        Drain(found);
        return true;
    }

    /// <summary>Sends a block that was not asked for.</summary>
    /// <returns>False when the core is not open with this peer, it does not allow that, or the block is not held.</returns>
    public bool TryPush(DiscoveryKey core, ulong index, Instant now)
    {
        _now = now;
        if (!_cores.TryGetValue(core, out var found) || !found.IsOpen || !found.Replication.TryPush(index)) return false;
        Drain(found);
        return true;
    }

    /// <summary>The next event.</summary>
    public bool TryPollEvent(out PeerEvent @event)
    {
        if (_events.IsEmpty && _isPaused) Proceed();
        return _events.TryTake(out @event);
    }

    /// <summary>
    /// Some of the bytes for the peer: at most one batch of the cores' messages, in which the cores take turns by bytes, so that
    /// one with much to send starves no other. Call again when these are sent.
    /// </summary>
    public bool TryPollTransmit(IBufferWriter<byte> output)
    {
        if (_stream.State is SecretStreamState.Open)
        {
            FillBatch();
            if (_mux.TryPollTransmit(_frame)) _stream.Send(_frame.WrittenSpan, _now);
            _frame.ResetWrittenCount();
        }
        return _stream.TryPollTransmit(output);
    }

    /// <summary>Gives the connection up for something the owner saw.</summary>
    public void Close(Violation reason)
    {
        _stream.Close(reason);
        ReportViolation();
    }

    /// <summary>Wipes the secrets and releases what was asked of the peer; the connection is dead afterwards.</summary>
    public void Dispose()
    {
        foreach (var core in _cores.Values) core.Replication.Closed();
        _stream.Dispose();
    }

    private void Open(ICoreReader core, Replica? replica, ReplicationOptions options, Instant now)
    {
        _now = now;
        if (core.Conflict is not null) return;
        var key = DiscoveryKey.Of(core.Key);
        _openable.Add(key, core, replica, options);
        if (_cores.TryGetValue(key, out var present))
        {
            if (present.Options.Download || !options.Download) return;
            CloseChannel(present);
        }
        if (_openable.TryOpen(key, out var opened)) Add(opened);
    }

    private void Add(PeerCore core)
    {
        _cores.Add(core.DiscoveryKey, core);
        if (_stream.State is SecretStreamState.Open open) OpenChannel(core, open);
        Proceed();
    }

    private void NoticeConnection()
    {
        if (_isConnected || _stream.State is not SecretStreamState.Open open) return;
        _isConnected = true;
        _events.Add(new PeerEvent.Connected(open.RemoteStaticKey));
        foreach (var core in _cores.Values) OpenChannel(core, open);
    }

    private void OpenChannel(PeerCore core, SecretStreamState.Open open)
    {
        core.Channel = _mux.Open(Protocol, core.DiscoveryKey.Span, core.Handshake(open, _stream), ProtocolAlias);
        _byChannel[core.Channel] = core;
    }

    private void Proceed()
    {
        while (DrainMux() && _stream.TryPollMessage(out var message))
        {
            NoticeConnection();
            _mux.Receive(message);
        }
        NoticeConnection();
        ReportViolation();
    }

    /// <summary>Handles what the peer said; false when the rest has to wait until the owner has polled the events so far.</summary>
    private bool DrainMux()
    {
        while (_stream.State is SecretStreamState.Open open)
        {
            _isPaused = _events.IsFull;
            if (_isPaused) return false;
            if (_mux.TryPollMessage(out var channel, out var type, out var body)) HandleMessage(channel, type, body.Span);
            else if (!_mux.TryPollEvent(out var @event)) break;
            else if (!Calls.TryHandle(@event)) Handle(@event, open);
        }
        return true;
    }

    private void Handle(MuxEvent @event, SecretStreamState.Open open)
    {
        switch (@event)
        {
            case MuxEvent.RemoteOpening opening: Answer(opening, open); break;
            case MuxEvent.Opened opened: HandleOpened(_byChannel[opened.Channel], opened.Handshake.Span, open); break;
            case MuxEvent.Message message: HandleMessage(message.Channel, message.Type, message.Body.Span); break;
            case MuxEvent.Closed closed: HandleClosed(_byChannel[closed.Channel], closed.WasRejected); break;
            case MuxEvent.Violated violated: _stream.Close(violated.Reason); break;
        }
    }

    private void Answer(MuxEvent.RemoteOpening opening, SecretStreamState.Open open)
    {
        var isCore = opening.Protocol is Protocol or ProtocolAlias && opening.Id.Length == Bytes32.Size;
        // A second channel for a core that has one is of no use to anybody.
        if (isCore && !_cores.ContainsKey(new DiscoveryKey(opening.Id.Span)))
        {
            var key = new DiscoveryKey(opening.Id.Span);
            if (_openable.TryOpen(key, out var core))
            {
                _cores.Add(key, core);
                OpenChannel(core, open);
                return;
            }
            if (_openable.IsNews(key)) _events.Add(new PeerEvent.CoreAsked(key));
        }
        _mux.Reject(opening.Protocol, opening.Id.Span);
    }

    private void HandleOpened(PeerCore core, ReadOnlySpan<byte> handshake, SecretStreamState.Open open)
    {
        if (!core.TryOpen(handshake, open, _stream, _now))
        {
            _stream.Close(Violation.WrongCapability);
            return;
        }
        _events.Add(new PeerEvent.CoreOpened(core.Core));
        Drain(core);
    }

    private void HandleMessage(MuxChannel channel, int type, ReadOnlySpan<byte> body)
    {
        var core = channel == Calls.Channel ? null : _byChannel[channel];
        var broken = core is null ? Calls.Receive(type, body, _now) : core.Replication.Receive(type, body, _now);
        if (broken is { } violation) _stream.Close(violation);
        else if (core is not null) Drain(core);
    }

    private void HandleClosed(PeerCore core, bool wasRejected)
    {
        Forget(core);
        _events.Add(new PeerEvent.CoreClosed(core.Core, wasRejected));
    }

    private void CloseChannel(PeerCore core)
    {
        if (core.Channel is { } channel) _mux.Close(channel);
        Forget(core);
    }

    private void Forget(PeerCore core)
    {
        core.IsOpen = false;
        core.Replication.Closed();
        Report(core);
        if (core.Channel is { } channel) _byChannel.Remove(channel);
        _cores.Remove(core.DiscoveryKey);
    }

    private void HandleCoresTimeout(Instant now)
    {
        _coresTimeout = null;
        foreach (var core in _cores.Values.Where(core => core.IsOpen).ToArray())
        {
            core.Replication.HandleTimeout(now);
            Drain(core);
        }
    }

    // After every input to a core's session: collect its news, and let it speak when its turn comes.
    private void Drain(PeerCore core)
    {
        Report(core);
        Arm(core);
        _speech.Join(core);
    }

    private void Report(PeerCore core)
    {
        while (core.Replication.TryPassEvent(out var @event))
        {
            _events.Add(core, @event);
            if (@event is ReplicationEvent.PeerGuilty guilty) _stream.Close(guilty.Reason);
            if (@event is not ReplicationEvent.CloseWanted wanted) continue;
            CloseChannel(core);
            if (wanted.Reason == CloseReason.Unanswered) _openable.OpenAgain(core.DiscoveryKey, _now + ProtocolLimits.UnansweredTime);
        }
    }

    // The connection may have stood still for a while, or the peer's disk: without a fresh start the core would never be fetched.
    private void Reopen(DiscoveryKey key)
    {
        if (!_cores.ContainsKey(key) && _openable.TryOpen(key, out var core)) Add(core);
    }

    private void Arm(PeerCore core)
    {
        if (core.Replication.NextTimeout is { } timeout && !(_coresTimeout <= timeout)) _coresTimeout = timeout;
    }

    private void FillBatch()
    {
        while (_speech.TryFill(out var core))
        {
            Report(core);
            if (core.IsOpen) Arm(core);
        }
    }

    private void ReportViolation()
    {
        if (_isViolationReported || _stream.State is not SecretStreamState.Closed closed) return;
        _isViolationReported = true;
        _events.Add(new PeerEvent.Violated(closed.Reason));
    }
}
