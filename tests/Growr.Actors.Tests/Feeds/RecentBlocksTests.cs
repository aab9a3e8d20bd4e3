using System.Buffers;
using System.Buffers.Binary;
using CsCheck;
using Growr.Actors.Feeds;

namespace Growr.Actors.Tests.Feeds;

public sealed class RecentBlocksTests
{
    [Fact]
    public void A_block_is_found_until_others_took_its_room()
    {
        var recent = new RecentBlocks();
        var owner = recent.NewOwner();
        for (var i = 0UL; i < Blocks; i++) recent.Keep(owner, i, Content(i));
        Assert.Equal(Content(Blocks - 1), recent.Find(owner, Blocks - 1));
        var copy = new ArrayBufferWriter<byte>();
        Assert.True(recent.TryCopy(owner, Blocks - 1, copy) && !recent.TryCopy(owner, 0, copy));
        Assert.Equal(Content(Blocks - 1), copy.WrittenSpan);
        Assert.Null(recent.Find(owner, 0));
        var found = 0;
        for (var i = 0UL; i < Blocks; i++)
        {
            if (recent.Find(owner, i) is not { } block) continue;
            Assert.Equal(Content(i), block);
            found++;
        }
        Assert.InRange(found * 1000L, 30 << 20, 32 << 20);
    }

    [Fact]
    public void Another_owner_and_a_large_block_are_not_found()
    {
        var recent = new RecentBlocks();
        var owner = recent.NewOwner();
        recent.Keep(owner, 7, Content(7));
        recent.Keep(owner, 8, new byte[1 << 20]);
        recent.Keep(owner, ulong.MaxValue, Content(9));
        Assert.Null(recent.Find(recent.NewOwner(), 7));
        Assert.Null(recent.Find(0, 0));
        Assert.Null(recent.Find(owner, 8));
        Assert.Null(recent.Find(owner, ulong.MaxValue));
        Assert.Null(recent.Find(owner - 1, 7 + (1UL << 36)));
    }

    [Fact, Slow]
    public void What_is_found_is_what_was_kept_last() =>
        Gen.Select(Gen.UInt[1, 3], Gen.ULong[0, 5000], Gen.Int[0, 20_000]).Array[1, 3000].ForAll(blocks =>
        {
            var (recent, kept) = (new RecentBlocks(), new Dictionary<(uint, ulong), byte[]>());
            foreach (var (owner, index, length) in blocks)
            {
                var block = new byte[length];
                block.AsSpan().Fill((byte)length);
                recent.Keep(owner, index, block);
                if (length < 16 * 1024) kept[(owner, index)] = block;
            }
            foreach (var ((owner, index), block) in kept)
                if (recent.Find(owner, index) is { } found) Assert.Equal(block, found);
        }, count: 20);

    private const ulong Blocks = 100_000;

    private static byte[] Content(ulong index)
    {
        var block = new byte[1000];
        BinaryPrimitives.WriteUInt64BigEndian(block, index);
        return block;
    }
}
