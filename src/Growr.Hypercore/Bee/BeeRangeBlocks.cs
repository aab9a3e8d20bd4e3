namespace Growr.Hypercore.Bee;

/// <summary>
/// Finds the blocks that a copy lacks for reading a range, or any part of it. A reader meets them one at a time; this
/// names many at once, so that the round trips grow with the depth of the tree and hardly with the rows.
/// </summary>
public sealed class BeeRangeBlocks
{
    private readonly BeeTree _tree;
    private readonly Stack<Action> _steps = new();
    private readonly HashSet<BeePointer> _entered = [];

    /// <summary>Reads nothing yet. The range's order and limit are ignored.</summary>
    public BeeRangeBlocks(BeeTree tree, BeeRange range)
    {
        (_tree, range) = (tree, tree.Prefix.Range(range));
        _steps.Push(() =>
        {
            if (tree.TryRoot(out var root)) Enter(root, tree.Version - 1, range.Lower, range.Upper);
        });
    }

    /// <summary>Reads on as far as blocks are held. Fetch what it returns and ask again, until that is empty.</summary>
    /// <exception cref="BeeCorruptException">A block is not part of a bee.</exception>
    public IReadOnlySet<ulong> NextMissing(int blocksMax)
    {
        var (missing, waiting) = (new HashSet<ulong>(), new List<Action>());
        while (waiting.Count < blocksMax && _steps.TryPop(out var step))
        {
            try { step(); }
            catch (BeeBlockMissingException lack)
            {
                missing.Add(lack.BlockIndex);
                waiting.Add(step);
            }
        }
        waiting.ForEach(_steps.Push);
        return missing;
    }

    // A search for a key between the bounds compares no key outside them that these two searches do not.
    private void Enter(in BeeLevel node, ulong seq, ReadOnlyMemory<byte>? lower, ReadOnlyMemory<byte>? upper)
    {
        var (first, last) = (0, node.Keys.Length);
        if (lower is { } from) _tree.Search(node, seq, from.Span, out first);
        if (upper is { } to && _tree.Search(node, seq, to.Span, out last)) last++;
        for (var index = first; index <= last && node.Children.Length > 0; index++)
            Descend(node.Children[index], seq, index == first ? lower : null, index == last ? upper : null);
        // A reader ends at the first key outside, on either side.
        for (var index = Math.Max(0, first - 1); index <= last && index < node.Keys.Length; index++)
        {
            var key = node.Keys[index];
            _steps.Push(() => _tree.KeyAt(key, seq));
        }
    }

    private void Descend(BeePointer child, ulong namedBy, ReadOnlyMemory<byte>? lower, ReadOnlyMemory<byte>? upper)
    {
        if (!_entered.Add(child)) throw new BeeCorruptException(namedBy, BeeFault.NodesRepeated);
        _steps.Push(() =>
        {
            _tree.Node(child, namedBy, out var node);
            Enter(node, child.Block, lower, upper);
        });
    }
}
