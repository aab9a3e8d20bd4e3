using Growr.Actors.Feeds;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using static Growr.Actors.Tests.Feeds.Commits;

namespace Growr.Actors.Tests.Feeds;

/// <summary>
/// Whatever is committed, the rows on the disk say what dictionaries in memory say: appends of all sizes, blocks and nodes that come
/// in any order, clears, cuts, restarts.
/// </summary>
[Slow]
public sealed class RocksModelTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void The_database_holds_what_memory_holds(int seed)
    {
        var random = new Random(seed);
        var storage = RocksCoreStorage.Open(_folder.Path);
        try
        {
            var (stored, model) = (storage.Open(Key("a")), new MemoryCoreStorage().Open(Key("a")));
            for (var step = 0; step < 150; step++)
            {
                var commit = Next(random, model);
                Assert.Equal(CommitOutcome.Committed, model.Commit(commit));
                Assert.Equal(CommitOutcome.Committed, stored.Commit(commit));
                if (random.Next(20) == 0)
                {
                    storage.Dispose();
                    storage = RocksCoreStorage.Open(_folder.Path);
                    stored = storage.Open(Key("a"));
                }
                AssertSame(model, stored, seed, step);
            }
            Assert.True(model.Head.Fork > 3 && model.Head.LengthBlocks > 0);
        }
        finally { storage.Dispose(); }
    }

    private static CoreCommit Next(Random random, ICoreStore model)
    {
        var length = (int)model.Head.LengthBlocks;
        return random.Next(10) switch
        {
            < 4 => Grown(random, model.Head, random.Next(4) == 0 ? random.Next(200) + 1 : random.Next(8) + 1, random.Next(3) == 0),
            < 8 when length > 0 => Arrived(random, model),
            8 when length > 0 => Cleared(random, model.Head, length),
            9 when length > 200 => Cut(random, model, random.Next(length + 1)),
            _ => Grown(random, model.Head, 1, isSparse: false),
        };
    }

    private static CoreCommit Grown(Random random, LogHead head, int count, bool isSparse)
    {
        var end = head.LengthBlocks + (ulong)count;
        var kept = Enumerable.Range(0, count).Where(_ => !isSparse || random.Next(3) == 0).Select(i => head.LengthBlocks + (ulong)i).ToArray();
        if (random.Next(4) == 0) random.Shuffle(kept);
        return new CoreCommit
        {
            Expected = head,
            Head = new LogHead(head.Fork, end, end * 10, Blake2b.Hash256([(byte)end, (byte)head.Fork]), Bytes($"signed {end}")),
            Blocks = [.. kept.Select(index => new LogBlock(index, Block(head.Fork, index)))],
            Nodes = [.. NodesUpTo(end, head.Fork).Where(node => FlatTree.RightSpan(node.Index) / 2 >= head.LengthBlocks && (!isSparse || random.Next(2) == 0))],
        };
    }

    private static CoreCommit Arrived(Random random, ICoreStore model)
    {
        var (start, length) = (random.Next((int)model.Head.LengthBlocks), (int)model.Head.LengthBlocks);
        var indexes = Enumerable.Range(start, Math.Min(length - start, random.Next(70) + 1)).Where(_ => random.Next(4) > 0)
            .Select(i => (ulong)i).Where(index => !model.HasBlock(index)).ToArray();
        if (random.Next(3) == 0) random.Shuffle(indexes);
        TreeNode[] nodes = [.. indexes.SelectMany(index => new[] { FlatTree.Leaf(index), FlatTree.Sibling(FlatTree.Leaf(index)), FlatTree.Parent(FlatTree.Leaf(index)) })
            .Distinct().Where(index => FlatTree.RightSpan(index) / 2 < model.Head.LengthBlocks && !model.TryGetNode(index, out _)).Select(index => Node(index, model.Head.Fork))];
        return new CoreCommit
        {
            Expected = model.Head,
            Blocks = [.. indexes.Select(index => new LogBlock(index, Block(model.Head.Fork, index)))],
            Nodes = nodes,
        };
    }

    private static CoreCommit Cleared(Random random, LogHead head, int length)
    {
        var start = random.Next(length + 1);
        var end = Math.Min(length, start + random.Next(100));
        return new CoreCommit { Expected = head, Cleared = new ClearedBlocks((ulong)start, (ulong)end) };
    }

    private static CoreCommit Cut(Random random, ICoreStore model, int ancestor)
    {
        var grown = Grown(random, model.Head with { LengthBlocks = (ulong)ancestor, Fork = model.Head.Fork + 1 }, random.Next(1, 60), random.Next(2) == 0);
        return grown with { Expected = model.Head, AncestorBlocks = (ulong)ancestor };
    }

    private static void AssertSame(ICoreStore model, ICoreStore stored, int seed, int step)
    {
        var where = $"seed {seed}, step {step}";
        Assert.True(model.Head.IsSameAs(stored.Head), where);
        Assert.True(model.ContiguousLengthBlocks == stored.ContiguousLengthBlocks, $"{where}: {model.ContiguousLengthBlocks}, {stored.ContiguousLengthBlocks}");
        for (var index = 0UL; index < model.Head.LengthBlocks + 40; index++)
        {
            var (isHeld, isStored) = (model.TryGetBlock(index, out var block), stored.TryGetBlock(index, out var read));
            if (model.HasBlock(index) != stored.HasBlock(index) || isHeld != isStored
                || isHeld && !block.Span.SequenceEqual(read.Span))
                Assert.Fail($"{where}, block {index}: {model.Block(index)}, {stored.Block(index)}");
        }
        for (var index = 0UL; index < 4 * model.Head.LengthBlocks + 80; index++)
        {
            var (isHeld, isStored) = (model.TryGetNode(index, out var node), stored.TryGetNode(index, out var other));
            if ((isHeld, node) != (isStored, other)) Assert.Fail($"{where}, node {index}");
        }
        var (words, same) = (new uint[model.Head.LengthBlocks / 32 + 3], new uint[model.Head.LengthBlocks / 32 + 3]);
        model.ReadHeld(0, words);
        stored.ReadHeld(0, same);
        Assert.Equal(words, same);
    }

    private static IEnumerable<TreeNode> NodesUpTo(ulong end, ulong fork)
    {
        for (var index = 0UL; index < 2 * end; index++)
            if (FlatTree.RightSpan(index) / 2 < end) yield return Node(index, fork);
    }

    private static TreeNode Node(ulong index, ulong fork) => new(index, index << (int)(index % 40), Blake2b.Hash256([(byte)index, (byte)(index >> 8), (byte)fork]));

    /// <summary>Mostly small, some of no bytes, some too large for a page.</summary>
    private static byte[] Block(ulong fork, ulong index)
    {
        var block = new byte[(index * 7 + fork) % 13 == 0 ? 0 : index % 17 == 0 ? 3000 : (int)(index * 37 % 700)];
        Array.Fill(block, (byte)(index + fork));
        return block;
    }
}
