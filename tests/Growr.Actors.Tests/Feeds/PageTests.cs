using CsCheck;
using Growr.Actors.Feeds;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Feeds;

public sealed class PageTests
{
    [Fact]
    public void Every_tree_node_has_a_place_of_its_own()
    {
        var places = new HashSet<(int, ulong, int)>();
        for (var index = 0UL; index < 100_000; index++)
        {
            var place = NodePage.PlaceOf(index);
            Assert.True(places.Add(place));
            Assert.InRange(place.Position, 0, NodePage.Nodes - 1);
            Assert.Equal(FlatTree.Depth(index) / 6, place.Level);
        }
    }

    [Theory]
    [InlineData(0UL, 0, 0UL, 0)]
    [InlineData(62UL, 0, 0UL, 62)]
    [InlineData(31UL, 0, 0UL, 31)]
    [InlineData(64UL, 0, 1UL, 0)]
    [InlineData(63UL, 1, 0UL, 0)]
    [InlineData(127UL, 1, 0UL, 1)]
    [InlineData(2047UL, 1, 0UL, 31)]
    [InlineData(4095UL, 2, 0UL, 0)]
    [InlineData((1UL << 53) - 1, 8, 0UL, 31)]
    public void Pages_lie_side_by_side_and_their_levels_above_one_another(ulong index, int level, ulong page, int position) =>
        Assert.Equal((level, page, position), NodePage.PlaceOf(index));

    [Fact]
    public void What_is_put_into_a_page_of_nodes_is_read_from_its_row() => NodesOfPage.ForAll(nodes =>
    {
        var row = Row(nodes);
        var read = new NodePage();
        Assert.True(read.TryLoad(row));
        Assert.Equal(row, Row(read));
        for (var position = 0; position < NodePage.Nodes; position++)
        {
            var found = NodePage.Read(row, position, out var sizeBytes, out var hash);
            Assert.Equal(nodes.TryGetValue(position, out var node) ? PageRead.Held : PageRead.Absent, found);
            Assert.Equal((node.SizeBytes, node.Hash), (sizeBytes, hash));
        }
    });

    [Fact]
    public void A_cut_page_keeps_the_nodes_that_lie_before_the_cut_alone() =>
        Gen.Select(NodesOfPage, Gen.Int[0, 1], Gen.Int[0, 33 * 64]).ForAll((nodes, level, block) =>
        {
            var page = new NodePage();
            Assert.True(page.TryLoad(Row(nodes)));
            page.DropFrom((ulong)block, level);
            var kept = nodes.Where(node => (FlatTree.RightSpan((ulong)node.Key) / 2 + 1) * (level == 0 ? 1UL : 64UL) <= (ulong)block);
            Assert.Equal(Row(kept.ToDictionary()), Row(page));
        });

    [Fact]
    public void What_is_put_into_a_page_of_blocks_is_read_from_its_row() => BlocksOfPage.ForAll(blocks =>
    {
        var row = Row(blocks, out var refused);
        Assert.Equal(blocks.Keys.Except(refused).Aggregate(0U, (bits, position) => bits | 1U << position), BlockPage.Held(row));
        for (var position = 0; position < BlockPage.Blocks; position++)
        {
            var found = BlockPage.Read(row, position, out var place);
            var isHeld = blocks.TryGetValue(position, out var block) && !refused.Contains(position);
            Assert.Equal(isHeld ? PageRead.Held : PageRead.Absent, found);
            if (isHeld) Assert.Equal(block!, row[place]);
        }
        var again = new BlockPage();
        Assert.True(again.TryLoad(row));
        Assert.Equal(row, Row(again));
    });

    [Fact]
    public void A_page_of_blocks_takes_only_small_ones_and_only_so_many_bytes()
    {
        var page = new BlockPage();
        Assert.True(page.TryLoad(default));
        Assert.False(page.TryPut(0, new byte[BlockPage.BlockBytesMax + 1]));
        for (var position = 0; position < 16; position++) Assert.True(page.TryPut(position, new byte[1024]));
        Assert.False(page.TryPut(16, new byte[1]));
        Assert.True(page.TryPut(17, default));
        page.Drop(3);
        Assert.True(page.TryPut(16, new byte[1024]));
        Assert.InRange(Row(page).Length, BlockPage.PageBytesMax, BlockPage.BytesMax);
    }

    [Fact]
    public void Any_bytes_are_a_page_or_damaged() => Gen.OneOf(Gen.Byte.Array[0, 200], Mutated).ForAll(row =>
    {
        for (var position = 0; position < BlockPage.Blocks; position++)
            if (BlockPage.Read(row, position, out var place) == PageRead.Held) _ = row[place];
        for (var position = 0; position < NodePage.Nodes; position++) NodePage.Read(row, position, out _, out _);
        new BlockPage().TryLoad(row);
        new NodePage().TryLoad(row);
    });

    private static byte[] Row(Dictionary<int, TreeNode> nodes)
    {
        var page = new NodePage();
        foreach (var (position, node) in nodes) page.Put(position, node);
        return Row(page);
    }

    private static byte[] Row(NodePage page)
    {
        var row = new byte[page.SizeBytes];
        page.Write(row);
        return row;
    }

    private static byte[] Row(Dictionary<int, byte[]> blocks, out HashSet<int> refused)
    {
        var page = new BlockPage();
        refused = [.. blocks.Where(block => !page.TryPut(block.Key, block.Value)).Select(block => block.Key)];
        return Row(page);
    }

    private static byte[] Row(BlockPage page)
    {
        var row = new byte[page.SizeBytes];
        page.Write(row);
        return row;
    }

    private static readonly Gen<Dictionary<int, TreeNode>> NodesOfPage =
        Gen.Dictionary(Gen.Int[0, NodePage.Nodes - 1], Gen.Select(Gen.ULong, Gen.Int[0, 64], Gen.Byte.Array[32],
            (size, shift, hash) => new TreeNode(0, shift == 64 ? 0 : size >> shift, new Growr.Hypercore.Crypto.Hash(hash))))[0, NodePage.Nodes];

    private static readonly Gen<Dictionary<int, byte[]>> BlocksOfPage =
        Gen.Dictionary(Gen.Int[0, BlockPage.Blocks - 1], Gen.Byte.Array[0, 1100])[0, BlockPage.Blocks];

    private static readonly Gen<byte[]> Mutated = Gen.Select(BlocksOfPage, Gen.Int[0, 70], Gen.Byte, (blocks, place, value) =>
    {
        var row = Row(blocks, out _);
        row[place % row.Length] = value;
        return row;
    });
}
