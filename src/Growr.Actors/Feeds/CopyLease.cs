using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>One user's hold on a copy. What is damaged reads as not held, and the copy is dropped for it.</summary>
/// <param name="copy">The copy.</param>
/// <param name="storage">Where it is open.</param>
/// <param name="givesBlocks">False for a connection that may fill the copy, but not read it.</param>
/// <param name="changed">Hears, on any thread, that the copy has grown or is over. It must not wait.</param>
internal sealed class CopyLease(CopiedCore copy, CopyStorage storage, bool givesBlocks, Action? changed)
    : ICoreReader, IDisposable
{
    private LogHead? _pinned;

    public CopiedCore Copy => copy;

    public Action? Changed => changed;

    public CoreKey Key => copy.Key;

    public LogHead Head => _pinned ?? copy.Core.Head;

    public CoreConflict? Conflict => null;

    public ReadOnlyMemory<byte> Manifest => copy.Core.Manifest;

    public ulong ContiguousLengthBlocks => Math.Min(copy.Core.ContiguousLengthBlocks, Head.LengthBlocks);

    /// <summary>The copy as it was at an earlier head, for as long as this lease lasts.</summary>
    public ICoreReader At(LogHead head) => new CopyLease(copy, storage, givesBlocks, null) { _pinned = head };

    public bool HasBlock(ulong index)
    {
        try { return copy.Core.HasBlock(index); }
        catch (CoreDamagedException) { return Condemn(); }
    }

    public void ReadHeld(ulong start, Span<uint> words)
    {
        words.Clear();
        try { if (givesBlocks) copy.Core.ReadHeld(start, words); }
        catch (CoreDamagedException) { Condemn(); }
    }

    public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block)
    {
        block = default;
        try
        {
            if (!givesBlocks || !copy.Core.HasBlock(index)) return false;
            return (copy.Core.TryGetBlock(index, out block) && BlockCheck.Against(copy.Core, index, block.Span) is null)
                || Condemn();
        }
        catch (CoreDamagedException) { return Condemn(); }
    }

    public bool TryGetNode(ulong index, out TreeNode node)
    {
        node = default;
        try { return copy.Core.TryGetNode(index, out node); }
        catch (CoreDamagedException) { return Condemn(); }
    }

    public bool TryGetUserData(string name, out ReadOnlyMemory<byte> value) =>
        copy.Core.TryGetUserData(name, out value);

    public void SuspectProof(ulong nodeIndex) => copy.Examine(nodeIndex);

    public void Dispose() => storage.Release(this);

    private bool Condemn()
    {
        storage.Condemn(copy, $"Core {Key}: its stored bytes fail verification.");
        return false;
    }
}
