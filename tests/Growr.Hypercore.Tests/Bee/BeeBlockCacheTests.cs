using Growr.Hypercore.Bee;

namespace Growr.Hypercore.Tests.Bee;

public sealed class BeeBlockCacheTests
{
    private const int Entries = 20_000;

    [Fact]
    public void A_key_that_was_looked_up_costs_one_read_the_next_time()
    {
        var core = Grown();
        var tree = BeeTree.Newest(core);
        for (var i = 0; i < Entries; i += 7) Assert.True(tree.TryGet(Key(i), out _));
        var reads = core.Reads;
        for (var i = 0; i < Entries; i += 7) Assert.True(tree.TryGet(Key(i), out _));
        Assert.InRange(core.Reads - reads, 1, Entries / 7 + 1);
    }

    [Fact]
    public void What_a_batch_wrote_is_not_read_to_write_the_next_one()
    {
        var core = new MemoryBlocks();
        var writer = new BeeWriter(core);
        core.Apply(writer, batch => { for (var i = 0; i < 1000; i++) batch.Put(Key(i), "one"u8); });
        var reads = core.Reads;
        core.Apply(writer, batch => { for (var i = 0; i < 1000; i++) batch.Put(Key(i), "two"u8); });
        Assert.Equal(reads, core.Reads);
    }

    [Fact, Slow]
    public void A_tree_larger_than_the_cache_is_read_right()
    {
        var core = new MemoryBlocks();
        var writer = new BeeWriter(core);
        for (var k = 0; k < 6; k++)
            core.Apply(writer, batch => { for (var i = 0; i < 4; i++) batch.Put(LargeKey(4 * k + i), [(byte)(4 * k + i)]); });
        var tree = writer.Read();
        for (var round = 0; round < 2; round++)
            for (var i = 0; i < 24; i++)
            {
                Assert.True(tree.TryGet(LargeKey(i), out var entry));
                Assert.Equal((byte)i, entry.Value.Span[0]);
            }
    }

    private static MemoryBlocks Grown()
    {
        var core = new MemoryBlocks();
        core.Apply(new BeeWriter(core), batch => { for (var i = 0; i < Entries; i++) batch.Put(Key(i * 7919 % Entries), "v"u8); });
        return core;
    }

    private static byte[] Key(int i) => [(byte)(i >> 8), (byte)i];

    /// <summary>Two megabytes: a half of the cache holds three.</summary>
    private static byte[] LargeKey(int i)
    {
        var key = new byte[2 * 1024 * 1024];
        key[^1] = (byte)i;
        return key;
    }
}
