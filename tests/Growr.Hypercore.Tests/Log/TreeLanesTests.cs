using CsCheck;
using Growr.Hypercore.Log;

namespace Growr.Hypercore.Tests.Log;

public sealed class TreeLanesTests
{
    [Fact]
    public void A_tree_grown_by_many_blocks_at_once_is_the_one_grown_block_by_block() =>
        Gen.Select(Gen.Int[0, 150], Gen.Byte.Array[0, 300].Array[0, 200]).ForAll((start, blocks) =>
        {
            var (together, single) = (Grown(start), Grown(start));
            var (created, expected) = (new List<TreeNode>(), new List<TreeNode>());
            TreeLanes.Append(together, [.. blocks.Select((block, i) => new LogBlock(together.LengthBlocks + (ulong)i, block))], created);
            foreach (var (i, block) in blocks.Index()) single.Append(MerkleTree.Leaf((ulong)(start + i), block), expected);
            Assert.Equal(single.ToArray(), together.ToArray());
            Assert.Equal(expected.OrderBy(node => node.Index), created.OrderBy(node => node.Index));
        }, count: 300);

    private static GrowingRoots Grown(int blocks)
    {
        var roots = new GrowingRoots([]);
        for (var i = 0; i < blocks; i++) roots.Append(MerkleTree.Leaf((ulong)i, [(byte)i]), []);
        return roots;
    }
}
