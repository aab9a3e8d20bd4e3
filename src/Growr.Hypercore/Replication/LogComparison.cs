using System.Buffers;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Replication;

/// <summary>
/// Whether a peer's log and ours are one. A peer whose proof did not fit, and now and then any peer, is asked to show its log
/// from the start: request 0, as is the answer. A signed log that differs is a conflict; a peer that had no such reason for what it sent
/// broke the protocol.
/// </summary>
/// <remarks>Source: hypercore 11.35.5 lib/replicator.js, <c>_checkIfConflict</c>, <c>_onconflict</c>.</remarks>
internal sealed class LogComparison(ICoreReader core, ReplicationOptions options)
{
    public const ulong RequestId = 0;

    private Violation? _suspicion;
    private ulong _suspectedFork;
    private bool _isDue;
    private ulong _comparedBlocks;
    private Instant? _compareFrom;
    private bool _isOwnLogShown;
    private int _shownUnasked;
    private bool _isFirstOwed = options.OnlyGrows;
    private ulong? _firstBlocks;

    /// <summary>When a peer that was asked has to have answered.</summary>
    public Instant? NextTimeout { get; private set; }

    /// <summary>Whether data nobody has to have asked for is a log shown, and not a block pushed.</summary>
    public static bool IsLogShown(DataMessage data) =>
        data is { RequestId: RequestId, Upgrade.Start: 0, Block: null, Hash: null, Seek: null };

    /// <summary>Whether a proof that failed may be due to another log, so that the peer is heard before it is condemned.</summary>
    public bool TrySuspect(Violation violation, SyncMessage? remote)
    {
        if (violation is not (Violation.WrongSignature or Violation.WrongHash) || LengthOf(remote) == 0) return false;
        (_suspicion, _suspectedFork) = (_suspicion ?? violation, core.Head.Fork);
        _isDue |= NextTimeout is null;
        return true;
    }

    /// <summary>The peer told its length: time to compare, unless an upgrade from it will do that.</summary>
    public void RemoteSynced(SyncMessage remote, Instant now)
    {
        if (!options.ComparesLogs || remote.Fork != core.Head.Fork || remote.LengthBlocks <= _comparedBlocks || now < _compareFrom) return;
        if (options.Download && remote.LengthBlocks > core.Head.LengthBlocks) return;
        _isDue = NextTimeout is null;
    }

    /// <summary>Makes the first comparison due when our log is long enough. True once, when it is over.</summary>
    public bool TryFinishFirst(SyncMessage? remote)
    {
        if (!_isFirstOwed || remote is not { } known || known.Fork != core.Head.Fork) return false;
        _firstBlocks ??= known.LengthBlocks;
        if (core.Head.LengthBlocks < _firstBlocks || NextTimeout is not null || _suspicion is not null) return false;
        _isDue = _isFirstOwed = _compareFrom is null && LengthOf(remote) > 0;
        return !_isFirstOwed;
    }

    /// <summary>The request to send now, if one is due.</summary>
    public bool TryNext(SyncMessage? remote, Instant now, out RequestMessage request)
    {
        request = default;
        if (!_isDue || LengthOf(remote) is not (> 0 and var length)) return false;
        _isDue = false;
        _comparedBlocks = remote!.Value.LengthBlocks;
        _compareFrom = now + options.CompareInterval;
        NextTimeout = now + options.RequestTimeout;
        request = new RequestMessage { Id = RequestId, Fork = core.Head.Fork, Upgrade = new UpgradeRequest(0, length) };
        return true;
    }

    /// <summary>Takes a log that the peer shows, asked or not.</summary>
    /// <param name="data">Data that <see cref="IsLogShown"/>.</param>
    /// <param name="conflict">The contradiction, if it shows one.</param>
    /// <param name="end">The signed end of the peer's log; the empty head when there is nothing to be said of it.</param>
    /// <returns>What the peer broke, if it did.</returns>
    public Violation? Receive(DataMessage data, out CoreConflict? conflict, out LogHead end)
    {
        (conflict, end) = (null, LogHead.Empty);
        if (data.Upgrade is not { } upgrade) return null;
        var wasAsked = NextTimeout is not null;
        if (!wasAsked && ++_shownUnasked > ProtocolLimits.LogsShownUnaskedMax) return null;
        NextTimeout = null;
        var shown = new SignedLog(upgrade.Nodes, upgrade.AdditionalNodes, upgrade.Signature);
        var violation = CoreConflict.Compare(core, data.Fork, upgrade.Length, shown, out conflict, out end);
        _isFirstOwed &= conflict is null && violation is null;
        if (conflict is not null) return null;
        // A signed log may be why a proof did not fit, where we hold too little of our own tree to say.
        return violation ?? (MerkleTree.TryReadRoots(core, upgrade.Length, out _) ? _suspicion : null);
    }

    /// <summary>The log held went on to another fork: what did not fit into the one before is not held against the peer.</summary>
    public void CoreChanged()
    {
        if (_suspicion is not null && core.Head.Fork != _suspectedFork) (_suspicion, NextTimeout, _isDue) = (null, null, false);
    }

    /// <summary>
    /// The peer has no answer to the request. One that says it went on to a higher fork cannot show the log it had; it has until its time
    /// is up to prove that.
    /// </summary>
    /// <returns>What it stays guilty of.</returns>
    public Violation? Unanswered(SyncMessage? remote)
    {
        if (_suspicion is not null && remote?.Fork > core.Head.Fork) return null;
        NextTimeout = null;
        return _suspicion;
    }

    /// <summary>The same for a peer that let its time pass.</summary>
    public Violation? HandleTimeout(Instant now)
    {
        if (!(NextTimeout <= now)) return null;
        (NextTimeout, _isFirstOwed) = (null, false);
        return _suspicion;
    }

    /// <summary>Once, for a core in conflict: our own log, so that the peer can see for itself.</summary>
    public bool TryWriteOwnLog(SyncMessage? remote, IBufferWriter<byte> body)
    {
        if (_isOwnLogShown || LengthOf(remote) is not (> 0 and var length)) return false;
        _isOwnLogShown = true;
        var request = new RequestMessage { Id = RequestId, Fork = core.Head.Fork, Upgrade = new UpgradeRequest(0, length) };
        if (!Prover.TryProve(core, request, out var data, out _)) return false;
        data!.Encode(body);
        return true;
    }

    private ulong LengthOf(SyncMessage? remote)
    {
        var head = core.Head;
        if (remote is not { } known || known.Fork != head.Fork) return 0;
        var common = Math.Min(known.LengthBlocks, head.LengthBlocks);
        if (!options.OnlyGrows) return common;
        // A sparse copy may lack the last roots at that length. It then holds no block below them either.
        return FlatTree.FullRoots(common).TakeWhile(root => core.TryGetNode(root, out _))
            .Select(root => FlatTree.RightSpan(root) / 2 + 1).LastOrDefault();
    }
}
