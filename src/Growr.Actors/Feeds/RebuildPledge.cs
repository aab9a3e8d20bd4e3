using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// The signed head a core had before it was emptied to be written anew. Until the core is that long again and the same, peers
/// do not find it: what was published once is never contradicted.
/// </summary>
public sealed class RebuildPledge
{
    /// <summary>The user data it is kept in.</summary>
    public const string Name = "growr/rebuilt-from";

    private readonly ICoreReader _core;
    private LogHead? _owed;

    public RebuildPledge(ICoreReader core)
    {
        _core = core;
        _owed = Read(core, Name);
        Settle();
    }

    public bool IsOwed => _owed is not null;

    /// <summary>
    /// What a core that is about to be emptied owes: the longest of its own head if that can be believed, of what it owes already, and
    /// of what a peer has shown to be signed by our key.
    /// </summary>
    /// <exception cref="IOException">Our key signed another log as well: written anew, the core would hide that.</exception>
    public static byte[]? For(ICoreReader core)
    {
        var shown = Read(core, FeedContinuity.AnotherHeadName);
        var heads = new List<LogHead?> { Read(core, Name), shown };
        try
        {
            CoreCheck.Verify(core);
            heads.Add(core.Head);
            if (shown is { } other && other.LengthBlocks <= core.Head.LengthBlocks
                && !(MerkleTree.TryReadRoots(core, other.LengthBlocks, out var roots) && MerkleTree.TreeHash(roots) == other.TreeHash))
                throw new IOException($"Core {core.Key} cannot be rebuilt: a peer has another log that this node's "
                    + "key signed. Restore the newest copy of the data folder instead.");
        }
        catch (CoreDamagedException) { }        // a head that is damaged binds nobody; the others still do
        var owed = heads.OfType<LogHead>().MaxBy(head => head.LengthBlocks);
        return owed is { LengthBlocks: > 0 } ? new CoreRecord(owed, default, 0).Encode() : null;
    }

    /// <summary>To be asked before an append is signed durably.</summary>
    /// <exception cref="CorruptCoreException">The append leads to another log than the one that was signed.</exception>
    public void EnsureKept(CoreCommit plan)
    {
        if (_owed is not { } owed || plan.Head is not { } next || next.LengthBlocks < owed.LengthBlocks) return;
        var planned = plan.Nodes.ToDictionary(node => node.Index);
        var roots = FlatTree.FullRoots(owed.LengthBlocks)
            .Select(index => planned.TryGetValue(index, out var node) || _core.TryGetNode(index, out node) ? node : default).ToArray();
        if (MerkleTree.TreeHash(roots) == owed.TreeHash) return;
        throw new CorruptCoreException(
            $"Core {_core.Key}: the journal gives other blocks than the {owed.LengthBlocks} that were signed before "
                + "the rebuild.");
    }

    /// <summary>After a commit: true once, when the core has become what it was.</summary>
    public bool Settle()
    {
        if (_owed is not { } owed || _core.Head.LengthBlocks < owed.LengthBlocks) return false;
        _owed = null;
        return true;
    }

    private static LogHead? Read(ICoreReader core, string name) =>
        core.TryGetUserData(name, out var stored) && CoreRecord.TryDecode(stored.Span, out var record) ? record.Head : null;
}
