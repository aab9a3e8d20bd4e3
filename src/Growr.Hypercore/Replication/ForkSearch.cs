using Growr.Hypercore.Log;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Replication;

/// <summary>
/// Follows one peer to a higher fork: asks for the signed log from its start, compares its tree with the one held from the roots
/// down until the first block that differs is found, and makes a plan of it. Believes nothing that does not lead up to the
/// signature; stores nothing. Every answer settles one level at least, so a search ends after as many requests as a tree has levels.
/// </summary>
/// <remarks>Source: hypercore 11.35.5 lib/replicator.js, <c>_requestForkProof</c>, <c>_onreorgdata</c>; lib/merkle-tree.js, <c>reorg</c>, <c>ReorgBatch.update</c>.</remarks>
internal sealed class ForkSearch(ICoreReader core, ReplicationOptions options, RemoteBlocks held)
{
    private readonly Dictionary<ulong, TreeNode> _nodes = [];
    private LogHead _expected = LogHead.Empty;
    private SyncMessage? _remote;
    private LogHead? _head;
    private TreeNode[] _roots = [];
    private ReadOnlyMemory<byte> _manifest;
    private ulong? _differing;
    private RequestMessage? _asked;
    private int _timeouts;
    private bool _isDue;
    private Instant? _proofFrom;

    // Whoever only serves moves nowhere; but it wants to know what is signed.
    private readonly bool _isProofEnough = !options.Download || options.OnlyGrows;

    public Instant? NextTimeout { get; private set; }

    /// <summary>The peer told where it is.</summary>
    public void RemoteSynced(SyncMessage remote)
    {
        var isSame = _remote?.Fork == remote.Fork && _remote?.LengthBlocks == remote.LengthBlocks;
        _remote = remote;
        if (!isSame || _asked is null) Restart();
    }

    /// <summary>The core changed: a plan made for another head is of no use.</summary>
    public void CoreChanged()
    {
        if (!core.Head.IsSameAs(_expected)) Restart();
    }

    /// <summary>The next request, if one is due.</summary>
    /// <param name="nextId">Gives a number for it.</param>
    /// <param name="now">The moment.</param>
    /// <param name="request">The request.</param>
    public bool TryNext(Func<ulong> nextId, Instant now, out RequestMessage request)
    {
        request = default;
        if (!_isDue || _remote is not { } remote || (_isProofEnough && now < _proofFrom)) return false;
        (_isDue, _proofFrom) = (false, now + options.CompareInterval);
        request = new RequestMessage { Id = nextId(), Fork = remote.Fork };
        request = _differing is { } node
            ? request with { Hash = new NodeRequest(FlatTree.Leaf(LeafBelow(node)), (ulong)FlatTree.Depth(node)) }
            : request with { Upgrade = new UpgradeRequest(0, remote.LengthBlocks), WantsManifest = core.Manifest.IsEmpty && remote.HasManifest };
        _asked = request;
        NextTimeout = now + options.RequestTimeout;
        return true;
    }

    /// <summary>Whether an answer is one to this search.</summary>
    public bool IsAsked(ulong requestId) => _asked?.Id == requestId;

    /// <summary>Takes the answer.</summary>
    /// <param name="data">Data that was asked for here.</param>
    /// <param name="plan">What to do, when it is known now.</param>
    /// <param name="seen">The end of the log, its signature checked, for whoever only wants to know.</param>
    /// <returns>What the peer broke, if it did.</returns>
    public Violation? Receive(DataMessage data, out ReorgPlan? plan, out LogHead? seen)
    {
        (plan, seen) = (null, null);
        var asked = _asked!.Value;
        Settle();
        if (data.Fork != asked.Fork) return null;
        var violation = asked.Hash is { } wanted ? TakePath(data, wanted.Index) : TakeLog(data);
        if (violation is not null)
        {
            _remote = null;
            return violation;
        }
        if (_isProofEnough) seen = _head;
        else if (!TryFindAncestor(out var ancestor)) _isDue = true;
        else plan = PlanFrom(ancestor);
        return null;
    }

    /// <summary>
    /// The peer has no answer. It may have moved on, and will say so; or it holds too little of its own log to show where exactly it parts
    /// from ours. Then all below what differs so far is left, of which some may have to be fetched again.
    /// </summary>
    /// <returns>What to do, when enough is known for it.</returns>
    public ReorgPlan? Refused()
    {
        Settle();
        return _differing is { } node && _head is not null ? PlanFrom(Math.Min(_expected.LengthBlocks, FlatTree.LeftSpan(node) / 2)) : null;
    }

    /// <summary>Asks again what was not answered, some times.</summary>
    public void HandleTimeout(Instant now)
    {
        if (!(NextTimeout <= now)) return;
        Settle();
        _isDue = ++_timeouts < options.TimeoutsMax;
    }

    // With nodes of its own: the search goes on with others.
    private ReorgPlan PlanFrom(ulong ancestorBlocks) => new(_expected, _head!, ancestorBlocks, _roots, [.. _nodes.Values], _manifest);

    private void Restart()
    {
        Settle();
        _nodes.Clear();
        (_head, _differing, _timeouts, _expected) = (null, null, 0, core.Head);
        _isDue = (options.Download || options.ComparesLogs) && core.Conflict is null && _remote is { IsUploading: true, LengthBlocks: > 0 } remote && remote.Fork > _expected.Fork;
    }

    private void Settle() => (_asked, NextTimeout) = (null, null);

    private Violation? TakeLog(DataMessage data)
    {
        if (data is not { Upgrade: { Start: 0 } upgrade, Block: null, Hash: null, Seek: null }) return Violation.MalformedProof;
        if (data.Manifest is { } sent && core.Manifest.IsEmpty && !sent.BelongsTo(core.Key)) return Violation.ManifestMismatch;
        var stored = Manifest.TryOf(core, out var manifest);
        if (core.Manifest.IsEmpty && data.Manifest is { } arrived && !arrived.IsCompatWith(core.Key)) (manifest, _manifest) = (arrived, arrived.Encode());
        else if (!stored) return Violation.ManifestMismatch;
        var (roots, created) = (new GrowingRoots([]), new List<TreeNode>());
        TreeNode? none = null;
        if (ProofReader.Grow(upgrade, manifest!.Prologue, roots, created, ref none) is { } malformed) return malformed;
        var head = new LogHead(data.Fork, roots.LengthBlocks, roots.SizeBytes, roots.TreeHash(), upgrade.Signature);
        if (TreeSignature.Verify(manifest, core.Key, head, roots.ToArray()) is { } unsigned) return unsigned;
        (_head, _roots) = (head, roots.ToArray());
        foreach (var node in created) _nodes[node.Index] = node;
        return null;
    }

    private Violation? TakePath(DataMessage data, ulong leaf)
    {
        if (data is not { Hash: { } hash, Block: null, Seek: null, Upgrade: null } || hash.Index != leaf) return Violation.MalformedProof;
        var created = new List<TreeNode>();
        if (!ProofReader.TryReadPath(data, created, out var top) || top is not { } end || end.Index != _differing) return Violation.MalformedProof;
        if (_nodes[end.Index] != end) return Violation.WrongHash;
        foreach (var node in created) _nodes[node.Index] = node;
        return null;
    }

    /// <summary>Goes down from the first root that is not held; false when a node is missing for that, which then is what differs so far.</summary>
    private bool TryFindAncestor(out ulong ancestorBlocks)
    {
        var length = _expected.LengthBlocks;
        ancestorBlocks = Math.Min(length, _head!.LengthBlocks);
        var differing = _differing ?? FirstDifferingRoot();
        while (differing is { } node)
        {
            ancestorBlocks = Math.Min(length, FlatTree.LeftSpan(node) / 2);
            if (FlatTree.Depth(node) == 0 || ancestorBlocks >= length) break;
            if (!_nodes.TryGetValue(FlatTree.LeftChild(node), out var left))
            {
                _differing = node;
                return false;
            }
            differing = IsHeld(left) ? FlatTree.RightChild(node) : left.Index;
        }
        return true;
    }

    private ulong? FirstDifferingRoot()
    {
        foreach (var root in _roots)
            if (!IsHeld(root)) return root.Index;
        return null;
    }

    private bool IsHeld(TreeNode node) => core.TryGetNode(node.Index, out var own) && own == node;

    /// <summary>A block below a node to ask the way of: the last one both logs can have, since logs mostly part near their ends, if the peer says that it holds it.</summary>
    private ulong LeafBelow(ulong node)
    {
        var (start, end) = (FlatTree.LeftSpan(node) / 2, Math.Min(_expected.LengthBlocks, FlatTree.RightSpan(node) / 2 + 1));
        if (held.Has(end - 1)) return end - 1;
        return held.TryNext(start, end, out var next) ? next : end - 1;
    }
}
