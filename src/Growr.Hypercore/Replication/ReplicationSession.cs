using System.Buffers;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Replication;

/// <summary>
/// One replication channel of one core: serves what the core holds and, if wanted, fetches what the peer holds, together with
/// the other sessions of one <see cref="Replica"/>. Reads the core's committed state and never changes it: answers go to the owner
/// as events, who verifies, stores and tells. Not thread-safe; owned by one stage. Performs no IO. Drain transmits and events after
/// every input.
/// </summary>
/// <remarks>Source: hypercore 11.35.5 lib/replicator.js, <c>Peer</c>.</remarks>
public sealed class ReplicationSession
{
    private readonly ICoreReader _core;
    private readonly ReplicationOptions _options;
    private readonly RemoteBlocks _remoteBlocks;
    private readonly RequestPlanner? _planner;
    private readonly Func<ulong> _takeId;
    private readonly SyncState _sync;
    private readonly Answerer _answers;
    private readonly WantQueue _wants;
    private readonly HaveTeller _haves;
    private readonly ExtensionQueue _extensions;
    private readonly PushQueue _pushes;
    private readonly LogComparison _comparison;
    private readonly ForkSearch _forks;
    private readonly SessionNews _news = new();
    private TreeNode[]? _siblings;
    private Instant _now;
    private bool _isOpen;
    private bool _isCloseWanted;
    private ulong _ownRequests;
    private (ulong Fork, ulong LengthBlocks)? _downloaded;

    /// <summary>Starts a channel that is not open yet. It downloads everything, if it is to download.</summary>
    public ReplicationSession(ICoreReader core, ReplicationOptions options)
        : this(core, options, options.Download ? Replica.OfEverything(core) : null, new PeerBudget())
    {
    }

    /// <summary>Starts a channel that is not open yet.</summary>
    /// <param name="replica">What is wanted, shared with the core's sessions on other connections.</param>
    /// <param name="options">What the channel is for.</param>
    public ReplicationSession(Replica replica, ReplicationOptions options)
        : this(replica.Core, options, replica, new PeerBudget())
    {
    }

    internal ReplicationSession(ICoreReader core, ReplicationOptions options, Replica? replica, PeerBudget budget)
    {
        (_core, _options, _remoteBlocks) = (core, options, new RemoteBlocks(budget));
        if (replica is not null && options.Download) _planner = new RequestPlanner(replica, options, _remoteBlocks, budget);
        _takeId = _planner is null ? () => ++_ownRequests : _planner.TakeId;
        _sync = new SyncState(core, options);
        _answers = new Answerer(core, budget);
        _wants = new WantQueue(core, budget);
        _haves = new HaveTeller(core, replica, _wants, _remoteBlocks);
        _extensions = new ExtensionQueue(options.Extensions);
        _pushes = new PushQueue(core);
        _comparison = new LogComparison(core, options);
        _forks = new ForkSearch(core, options, _remoteBlocks);
    }

    /// <summary>When <see cref="HandleTimeout"/> should be called; null while nothing is waited for.</summary>
    public Instant? NextTimeout => _wants.IsSearching
        ? _now
        : Earlier(_planner?.NextTimeout, Earlier(_comparison.NextTimeout, _forks.NextTimeout));

    /// <summary>The length the peer last told; a claim. 0 before its first sync.</summary>
    public ulong RemoteLengthBlocks => _sync.Remote?.LengthBlocks ?? 0;

    /// <summary>Whether the peer looks up positions. If not, we find them by tree nodes.</summary>
    public bool RemoteSupportsSeeks { get; private set; }

    /// <summary>Both sides opened the channel and the peer's capability was right.</summary>
    /// <param name="remoteSupportsSeeks">From the peer's handshake.</param>
    /// <param name="now">The moment.</param>
    public void Opened(bool remoteSupportsSeeks, Instant now)
    {
        RemoteSupportsSeeks = remoteSupportsSeeks;
        _now = now;
        _isOpen = true;
        _sync.Opened();
    }

    /// <summary>A message of the peer arrived. Unknown types are ignored.</summary>
    /// <returns>Null, or what the peer broke: its connection is to be closed.</returns>
    public Violation? Receive(int messageType, ReadOnlySpan<byte> body, Instant now)
    {
        _now = now;
        return messageType switch
        {
            MessageType.Sync => SyncMessage.TryDecode(body, out var sync) ? OnSync(sync) : Violation.MalformedMessage,
            MessageType.Request => RequestMessage.TryDecode(body, out var request) ? _answers.Add(request) : Violation.MalformedMessage,
            MessageType.Cancel => CancelMessage.TryDecode(body, out var cancel) ? OnCancel(cancel) : Violation.MalformedMessage,
            MessageType.Data => TryTakeBlock(body) ? null : DataMessage.TryDecode(body, out var data) ? OnData(data!) : Violation.MalformedMessage,
            MessageType.NoData => NoDataMessage.TryDecode(body, out var noData) ? OnNoData(noData) : Violation.MalformedMessage,
            MessageType.Want => WantMessage.TryDecode(body, out var want) ? OnWant(want) : Violation.MalformedMessage,
            MessageType.Unwant => WantMessage.TryDecode(body, out var unwant) ? OnUnwant(unwant) : Violation.MalformedMessage,
            MessageType.Extension => OnExtension(body),
            MessageType.Bitfield when _options.Download =>
                BitfieldMessage.TryDecode(body, out var bitfield) ? OnBitfield(bitfield) : Violation.MalformedMessage,
            MessageType.Range when _options.Download =>
                RangeMessage.TryDecode(body, out var range) ? OnRange(range) : Violation.MalformedMessage,
            _ => null,
        };
    }

    /// <summary>
    /// The core's committed state changed: an append of our own, or answers that were stored. Or there may be more to ask for:
    /// something else is wanted of the replica, or another session released what it was asked for.
    /// </summary>
    public void CoreChanged(Instant now)
    {
        _now = now;
        _planner?.CoreChanged();
        _forks.CoreChanged();
        _comparison.CoreChanged();
        _sync.CoreChanged();
        CheckDownloaded();
        CheckCompared();
        if (_core.Conflict is not null && (!_isOpen || _sync.Remote is null)) WantClose(CloseReason.InConflict);
    }

    /// <summary>Blocks were cleared: the peer is told, as it may count on them. Beside <see cref="CoreChanged"/>.</summary>
    public void BlocksCleared(ClearedBlocks blocks, Instant now)
    {
        _now = now;
        _haves.Cleared(blocks);
        _planner?.BlocksCleared();
    }

    /// <summary>
    /// The owner could not use an answer. A stale one is asked for again; after any other violation nothing more is asked of
    /// this peer, unless it is to show whether its log is another one.
    /// </summary>
    /// <returns>True while that is awaited: the peer is not to be condemned yet.</returns>
    public bool Reject(ulong requestId, Violation violation)
    {
        _planner?.Rejected(requestId, violation);
        TellReleased();
        return _comparison.TrySuspect(violation, _sync.Remote);
    }

    /// <summary>The channel is closed, or the connection ended. Whatever was asked of this peer may be asked of others.</summary>
    public void Closed()
    {
        _isOpen = false;
        _planner?.Close();
        _remoteBlocks.Clear();
        _answers.Clear();
        _wants.Clear();
        TellReleased();
    }

    /// <summary>Time passed. Early calls do nothing.</summary>
    public void HandleTimeout(Instant now)
    {
        _now = now;
        _wants.Continue();
        _planner?.HandleTimeout(now);
        TellReleased();
        _forks.HandleTimeout(now);
        if (_comparison.HandleTimeout(now) is { } guilt) _news.Tell(new ReplicationEvent.PeerGuilty(guilt));
        if (_planner is { IsGivenUp: true }) WantClose(CloseReason.Unanswered);
    }

    /// <summary>
    /// The next message for the peer: control messages first, then one answer per call, made only now. Call it when the
    /// connection takes more.
    /// </summary>
    /// <param name="body">Receives the body.</param>
    /// <param name="messageType">Its number.</param>
    /// <returns>False when there is nothing to send.</returns>
    public bool TryPollTransmit(IBufferWriter<byte> body, out int messageType)
    {
        messageType = 0;
        if (!_isOpen) return false;
        if (_core.Conflict is not null) return TryEndInConflict(body, out messageType);
        return (_sync.IsSilent && _sync.TryWrite(body, out messageType)) ||
            _haves.TryWrite(body, out messageType) || _sync.TryWrite(body, out messageType) ||
            TryWriteCancel(body, out messageType) || _extensions.TryWrite(body, out messageType) ||
            _wants.TryAnswer(body, out messageType) ||
            TryWriteComparison(body, out messageType) || TryWriteForkSearch(body, out messageType) || TryWriteRequest(body, out messageType) ||
            _pushes.TryWrite(_sync.Remote, body, out messageType) || _answers.TryWrite(body, out messageType);
    }

    /// <summary>Queues a message of an extension.</summary>
    /// <returns>False when the channel is not open, or too much waits for a peer that does not read.</returns>
    /// <exception cref="ArgumentException">The name is empty or too long, or the body too large: see <see cref="ProtocolLimits"/>.</exception>
    public bool TrySendExtension(string name, ReadOnlySpan<byte> body) => _isOpen && _extensions.TryAdd(name, body);

    /// <summary>Queues a block the peer did not ask for; it is proven together with the log's growth since the peer's length.</summary>
    /// <returns>False when the peer does not allow that, the block is not held, or too many wait.</returns>
    public bool TryPush(ulong index) => _isOpen && _pushes.TryAdd(index, _sync.Remote);

    /// <summary>The next piece of news for the owner.</summary>
    public bool TryPollEvent(out ReplicationEvent @event) => _news.TryTake(out @event);

    /// <summary>The same for a connection, which passes it on to the owner: see <see cref="SessionNews"/>.</summary>
    internal bool TryPassEvent(out ReplicationEvent @event) => _news.TryPass(out @event);

    private Violation? OnSync(SyncMessage sync)
    {
        if (sync.Fork > _core.Head.Fork && _sync.Remote?.Fork != sync.Fork) _news.Tell(new ReplicationEvent.ForkAhead(sync.Fork));
        _sync.Receive(sync);
        _planner?.RemoteSynced(sync, RemoteSupportsSeeks);
        _comparison.RemoteSynced(sync, _now);
        _forks.RemoteSynced(sync);
        _news.Tell(new ReplicationEvent.RemoteChanged(sync.Fork, sync.LengthBlocks, sync.IsUploading, sync.IsDownloading));
        if (!_options.Download && !sync.IsDownloading) WantClose(CloseReason.Idle);
        CheckDownloaded();
        CheckCompared();
        return null;
    }

    private Violation? OnCancel(CancelMessage cancel)
    {
        _answers.Remove(cancel.RequestId);
        return null;
    }

    /// <summary>The way nearly all answers take: a block that we asked for, and nothing with it.</summary>
    private bool TryTakeBlock(ReadOnlySpan<byte> body)
    {
        if (_planner is null) return false;
        _siblings ??= new TreeNode[ProtocolLimits.ProofNodesMax];
        if (!BlockAnswer.TryDecode(body, _siblings, out var answer) || answer.RequestId == 0 || _forks.IsAsked(answer.RequestId)) return false;
        if (answer.Value.Length > ProtocolLimits.ReceiveBufferKeptBytes) return false;
        if (_planner.TryAccept(answer, _now)) _news.AnswersFor(answer.Value.Length).Add(answer);
        TellReleased();
        return true;
    }

    private Violation? OnData(DataMessage data)
    {
        if (LogComparison.IsLogShown(data)) return OnLogShown(data);
        if (_forks.IsAsked(data.RequestId)) return OnForkProof(data);
        var isOfUse = _planner is not null &&
            (data.RequestId == 0 ? _options.AllowPush && _planner.TryAcceptPush(data) : _planner.TryAccept(data, _now));
        if (isOfUse) _news.AnswersFor(data.Block?.Value.Length ?? 0).Add(data);
        TellReleased();
        return null;
    }

    private Violation? OnLogShown(DataMessage data)
    {
        var violation = _comparison.Receive(data, out var conflict, out var end);
        if (conflict is not null) _news.Tell(new ReplicationEvent.ConflictFound(conflict));
        else if (end.LengthBlocks > _core.Head.LengthBlocks) _news.Tell(new ReplicationEvent.LongerLogSeen(end));
        CheckCompared();
        return violation;
    }

    private Violation? OnForkProof(DataMessage data)
    {
        var violation = _forks.Receive(data, out var plan, out var seen);
        if (seen is not null) _news.Tell(new ReplicationEvent.LongerLogSeen(seen));
        if (plan is not null) _news.Tell(new ReplicationEvent.ReorgFound(plan));
        return violation;
    }

    private Violation? OnNoData(NoDataMessage noData)
    {
        if (noData.RequestId == LogComparison.RequestId)
        {
            var guilt = _comparison.Unanswered(_sync.Remote);
            CheckCompared();
            return guilt;
        }
        if (_forks.IsAsked(noData.RequestId) && _forks.Refused() is { } plan) _news.Tell(new ReplicationEvent.ReorgFound(plan));
        _planner?.Refused(noData.RequestId, _now);
        TellReleased();
        return null;
    }

    private Violation? OnWant(WantMessage want) => _wants.TryAdd(want) ? null : Violation.TooManyWants;

    private Violation? OnUnwant(WantMessage want)
    {
        _wants.Remove(want);
        return null;
    }

    private Violation? OnExtension(ReadOnlySpan<byte> body)
    {
        if (!_extensions.TryReceive(body, out var received)) return Violation.MalformedMessage;
        if (received is not null) _news.Tell(received);
        return null;
    }

    private Violation? OnBitfield(BitfieldMessage bitfield)
    {
        _planner?.RemoteHolds(bitfield);
        TellReleased();
        return null;
    }

    private Violation? OnRange(RangeMessage range)
    {
        _planner?.RemoteHolds(range);
        TellReleased();
        return null;
    }

    private bool TryWriteCancel(IBufferWriter<byte> body, out int messageType)
    {
        messageType = MessageType.Cancel;
        if (_planner is null || !_planner.TryNextCancel(out var id)) return false;
        new CancelMessage(id).Encode(body);
        return true;
    }

    private bool TryWriteComparison(IBufferWriter<byte> body, out int messageType)
    {
        messageType = MessageType.Request;
        if (!_comparison.TryNext(_sync.Remote, _now, out var request)) return false;
        request.Encode(body);
        return true;
    }

    private bool TryWriteForkSearch(IBufferWriter<byte> body, out int messageType)
    {
        messageType = MessageType.Request;
        if (!_forks.TryNext(_takeId, _now, out var request)) return false;
        request.Encode(body);
        return true;
    }

    /// <summary>The last message on the channel of a core in conflict: our log, for the peer to compare.</summary>
    private bool TryEndInConflict(IBufferWriter<byte> body, out int messageType)
    {
        messageType = MessageType.Data;
        WantClose(CloseReason.InConflict);
        return _comparison.TryWriteOwnLog(_sync.Remote, body);
    }

    private bool TryWriteRequest(IBufferWriter<byte> body, out int messageType)
    {
        messageType = MessageType.Request;
        if (_planner is null) return false;
        if (_planner.TryNext(_now, out var request))
        {
            request.Encode(body);
            return true;
        }
        if (!_planner.TryNextWant(out var want, out var isTakenBack)) return false;
        messageType = isTakenBack ? MessageType.Unwant : MessageType.Want;
        want.Encode(body);
        return true;
    }

    private void CheckDownloaded()
    {
        if (!_options.Download || _sync.Remote is not { } remote) return;
        var head = _core.Head;
        if (remote.Fork != head.Fork || head.LengthBlocks < remote.LengthBlocks) return;
        if (_core.ContiguousLengthBlocks < remote.LengthBlocks || _downloaded == (remote.Fork, remote.LengthBlocks)) return;
        _downloaded = (remote.Fork, remote.LengthBlocks);
        _news.Tell(new ReplicationEvent.Downloaded(remote.LengthBlocks));
    }

    private void CheckCompared()
    {
        if (_comparison.TryFinishFirst(_sync.Remote)) _news.Tell(new ReplicationEvent.Compared());
    }

    private void TellReleased()
    {
        if (_planner is not null && _planner.TakeReleased()) _news.Tell(new ReplicationEvent.WorkReleased());
    }

    private void WantClose(CloseReason reason)
    {
        if (_isCloseWanted) return;
        _isCloseWanted = true;
        _news.Tell(new ReplicationEvent.CloseWanted(reason));
    }

    private static Instant? Earlier(Instant? one, Instant? other) => one < other || other is null ? one : other;
}
