using System.Buffers;
using Growr.Hypercore.Mux;

namespace Growr.Hypercore.Rpc;

/// <summary>
/// Calls on one channel of a connection, beside its cores. One side opens the channel and asks; the other accepts it
/// and answers. Not thread-safe; performs no IO. Bytes and time pass through its <see cref="Replication.PeerSession"/>;
/// poll events here after polling them there.
/// </summary>
/// <remarks>Source: protomux-rpc 1.10.0 index.js. The limits are ours.</remarks>
public sealed class CallSession
{
    private readonly MuxSession _mux;
    private readonly Queue<CallEvent> _events = new();
    private readonly Queue<(ulong Id, string Method, ReadOnlyMemory<byte> Value)> _queued = new();
    private readonly List<(ulong Id, Instant DueAt)> _sent = [];
    private ArrayBufferWriter<byte> _body = new();
    private Func<string, bool>? _accepts;
    private ulong _lastId;

    // Also those of a channel that was closed since: opening another one gives the peer no more.
    private int _unanswered;

    internal CallSession(MuxSession mux) => _mux = mux;

    internal MuxChannel? Channel { get; private set; }

    internal Instant? NextTimeout => _sent.Count > 0 ? _sent[0].DueAt : null;

    private bool IsClosed => Channel is null or { State: MuxChannelState.Closed };

    /// <summary>Opens the channel as the side that asks, without an ID or a handshake.</summary>
    /// <exception cref="InvalidOperationException">It is open already.</exception>
    public void Open(string protocol)
    {
        if (!IsClosed) throw new InvalidOperationException("The channel of calls is open already.");
        Channel = _mux.Open(protocol, [], []);
        _mux.Writer.LetStandAlone();
        _mux.Writer.Seal();
    }

    /// <summary>Makes this the side that answers. Without it, the peer's channel is rejected.</summary>
    /// <param name="isWelcome">Is asked with the protocol's name whenever the peer opens a channel.</param>
    public void Accept(Func<string, bool> isWelcome) => _accepts = isWelcome;

    /// <summary>Calls the peer. Beyond <see cref="ProtocolLimits.CallsOpenMax"/> a call waits here.</summary>
    /// <param name="method">The method's name.</param>
    /// <param name="value">Must not change until the call has ended.</param>
    /// <param name="now">The time.</param>
    /// <returns>The ID in the one event that ends the call.</returns>
    /// <exception cref="ArgumentOutOfRangeException">See <see cref="ProtocolLimits.CallRequestBytesMax"/>.</exception>
    public ulong Call(string method, ReadOnlyMemory<byte> value, Instant now)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(value.Length, ProtocolLimits.CallRequestBytesMax);
        _queued.Enqueue((++_lastId, method, value));
        if (IsClosed || _accepts is not null) GiveUp(isLate: false);
        else SendQueued(now);
        return _lastId;
    }

    /// <summary>Answers a call with a value.</summary>
    /// <exception cref="ArgumentOutOfRangeException">See <see cref="ProtocolLimits.CallAnswerBytesMax"/>.</exception>
    public void Answer(CallEvent.Called call, ReadOnlySpan<byte> value)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(value.Length, ProtocolLimits.CallAnswerBytesMax);
        _unanswered--;
        CallMessages.WriteValue(_body, call.Id, value);
        Send(call.Channel!, CallMessages.Answer);
    }

    /// <summary>Answers a call with an error. The channel stays open.</summary>
    public void Fail(CallEvent.Called call, CallError error)
    {
        _unanswered--;
        CallMessages.WriteError(_body, call.Id, error);
        Send(call.Channel!, CallMessages.Answer);
    }

    /// <summary>Closes the channel. Our open calls end as <see cref="CallEvent.Unanswered"/>.</summary>
    public void Close()
    {
        GiveUp(isLate: false);
        if (IsClosed) return;
        _mux.Close(Channel!);
        _mux.Writer.LetStandAlone();
    }

    /// <summary>The next event.</summary>
    public bool TryPollEvent(out CallEvent @event) => _events.TryDequeue(out @event!);

    /// <summary>Takes the opening and closing of our channel; false for all other news.</summary>
    internal bool TryHandle(MuxEvent news)
    {
        switch (news)
        {
            case MuxEvent.RemoteOpening { Id.IsEmpty: true, Protocol: var protocol }
                when IsClosed && _accepts?.Invoke(protocol) == true:
                Open(protocol);
                return true;
            case MuxEvent.Closed closed when closed.Channel == Channel:
                GiveUp(isLate: false);
                return true;
            default: return news is MuxEvent.Opened opened && opened.Channel == Channel;
        }
    }

    internal Violation? Receive(int type, ReadOnlySpan<byte> body, Instant now) => type switch
    {
        CallMessages.Request => ReceiveRequest(body),
        CallMessages.Answer => ReceiveAnswer(body, now),
        _ => null,
    };

    /// <summary>One late answer ends all calls, because the peer may count that one as open for ever.</summary>
    internal void HandleTimeout(Instant now)
    {
        if (!(NextTimeout <= now)) return;
        GiveUp(isLate: true);
        Close();
    }

    private Violation? ReceiveRequest(ReadOnlySpan<byte> body)
    {
        if (!CallMessages.TryReadRequest(body, out var id, out var method, out var value))
            return Violation.MalformedMessage;
        if (id == 0) return null;
        if (_mux.PendingBytes > ProtocolLimits.CallUnreadBytesMax) return Violation.TooManyRequests;
        if (_accepts is not null && _unanswered < ProtocolLimits.CallsOpenMax)
        {
            _unanswered++;
            _events.Enqueue(new CallEvent.Called(method, value.ToArray()) { Id = id, Channel = Channel });
            return null;
        }
        CallMessages.WriteError(_body, id, _accepts is null ? CallError.UnknownMethod(method) : TooMany);
        Send(Channel!, CallMessages.Answer);
        return null;
    }

    private Violation? ReceiveAnswer(ReadOnlySpan<byte> body, Instant now)
    {
        if (CallMessages.ReadAnswer(body) is not { } answer) return Violation.MalformedMessage;
        if (_sent.RemoveAll(call => call.Id == answer.Id) == 0) return null;
        _events.Enqueue(answer);
        SendQueued(now);
        return null;
    }

    private void SendQueued(Instant now)
    {
        while (_sent.Count < ProtocolLimits.CallsOpenMax && _queued.TryDequeue(out var call))
        {
            _sent.Add((call.Id, now + ProtocolLimits.CallTime));
            CallMessages.WriteRequest(_body, call.Id, call.Method, call.Value.Span);
            Send(Channel!, CallMessages.Request);
        }
    }

    private void GiveUp(bool isLate)
    {
        foreach (var (id, _) in _sent) _events.Enqueue(new CallEvent.Unanswered(id, isLate));
        _sent.Clear();
        while (_queued.TryDequeue(out var call)) _events.Enqueue(new CallEvent.Unanswered(call.Id, isLate));
    }

    private void Send(MuxChannel channel, int type)
    {
        _mux.Send(channel, type, _body.WrittenSpan);
        _mux.Writer.LetStandAlone();
        if (_body.Capacity > ProtocolLimits.ReceiveBufferKeptBytes) _body = new();
        else _body.ResetWrittenCount();
    }

    private static readonly CallError TooMany =
        CallError.Refused(new("RATE_LIMITED", "Too many calls are open. Wait for an answer."));
}
