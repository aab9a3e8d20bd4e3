using CsCheck;
using Growr.Hypercore.Bee;

namespace Growr.Hypercore.Tests.Bee;

public sealed class BeeBlockTests
{
    private static readonly Gen<BeeLevel> Levels = Gen.Select(
        Gen.ULong[0, 1UL << 53].Array[0, 8],
        Gen.Select(Gen.ULong[0, 1UL << 53], Gen.Int[0, 5000], (block, offset) => new BeePointer(block, offset)).Array[0, 9],
        (keys, children) => new BeeLevel(keys, children));

    private static readonly Gen<(BeeEntry Entry, BeeLevel[] Levels)> Blocks = Gen.Select(
        Gen.Byte.Array[0, 40], Gen.Byte.Array[0, 300], Gen.Bool, Levels.Array[0, 6],
        (key, value, hasValue, levels) => (new BeeEntry(0, key, hasValue ? value : [], hasValue), levels));

    [Fact]
    public void A_block_reads_back_as_it_was_written() => Blocks.ForAll(block =>
    {
        var read = Read(HandmadeBlock.Encode(block.Entry, block.Levels), out var levels);
        Assert.Equal(block.Levels.Length, levels.Length);
        Assert.Equal(block.Levels.SelectMany(level => level.Keys.ToArray()), levels.SelectMany(level => level.Keys.ToArray()));
        Assert.Equal(block.Levels.SelectMany(level => level.Children.ToArray()), levels.SelectMany(level => level.Children.ToArray()));
        var entry = read!.Value.Entry(block.Entry.Seq);
        Assert.Equal(block.Entry.HasValue, entry.HasValue);
        Assert.Equal(block.Entry.Key.Span, entry.Key.Span);
        Assert.Equal(block.Entry.Value.Span, entry.Value.Span);
    });

    [Fact]
    public void Arbitrary_bytes_never_throw() => Gen.Byte.Array[0, 200].ForAll(bytes =>
    {
        Read(bytes, out _);
        BeeHeader.TryDecode(bytes, out _);
    }, count: 20_000);

    [Fact, Slow]
    public void A_damaged_block_never_throws() =>
        Gen.Select(Blocks, Gen.Int[0, 1000], Gen.Byte, Gen.Int[0, 400]).ForAll((block, place, value, length) =>
        {
            var bytes = HandmadeBlock.Encode(block.Entry, block.Levels);
            bytes[place % bytes.Length] = value;
            Read(bytes.AsMemory(0, Math.Min(length, bytes.Length)), out _);
        }, count: 20_000);

    [Fact]
    public void Unknown_fields_are_passed_over()
    {
        byte[] unknown = [0x20, 0x05, 0x2a, 0x01, 0xff, 0x31, 1, 2, 3, 4, 5, 6, 7, 8, 0x3d, 1, 2, 3, 4];
        byte[] known = [0x0a, 0x05, 0x0a, 0x03, 0x0a, 0x01, 0x01, 0x12, 0x01, 0x61];
        var block = Read((byte[])[.. unknown, .. known, .. unknown], out var levels);
        Assert.Equal([1UL], Assert.Single(levels).Keys.ToArray());
        Assert.Equal("a"u8, block!.Value.Key.Span);
        Assert.True(BeeHeader.TryDecode((byte[])[.. new BeeHeader().Encode(), .. unknown], out _));
    }

    [Theory]
    [InlineData("", "nothing at all")]
    [InlineData("0a00", "no key")]
    [InlineData("120161", "no index")]
    [InlineData("0a001205616263", "key longer than the block")]
    [InlineData("08001200", "index is a number")]
    [InlineData("0a050a031201011200", "odd number of child numbers")]
    [InlineData("0a0d0a0b0a09010203040506070809120161", "nine keys in a node")]
    [InlineData("0a0f0a0d0a0b8080808080808080808001120161", "number of eleven bytes")]
    [InlineData("0a00120161" + "ffffffffffffffffff7f", "tag above 64 bits")]
    [InlineData("0a001201612b", "group")]
    public void Malformed_blocks_are_refused(string hex, string why) =>
        Assert.True(Read(Convert.FromHexString(hex), out _) is null, why);

    [Fact]
    public void A_header_of_another_protocol_is_refused()
    {
        Assert.False(BeeHeader.TryDecode((byte[])[0x0a, 0x08, .. "hyperbug"u8], out _));
        Assert.False(BeeHeader.TryDecode(Array.Empty<byte>(), out _));
        Assert.True(BeeHeader.TryDecode((byte[])[0x0a, 0x08, .. "hyperbee"u8], out _));
    }

    [Fact]
    public void More_nodes_than_a_block_may_carry_are_refused()
    {
        var levels = Enumerable.Repeat(default(BeeLevel), ProtocolLimits.BeeNodesPerBlockMax).ToArray();
        Assert.NotNull(Read(HandmadeBlock.Encode(default, levels), out _));
        Assert.Null(Read(HandmadeBlock.Encode(default, [.. levels, default]), out _));
    }

    /// <summary>The block with its nodes as a reader keeps them, or null when either is malformed.</summary>
    private static BeeBlock? Read(ReadOnlyMemory<byte> bytes, out BeeLevel[] levels)
    {
        levels = [];
        if (!BeeBlock.TryDecode(bytes, out var block)) return null;
        var room = new byte[BeeKeptBlock.SizeOf(block, out var levelCount)];
        BeeKeptBlock.Write(block, levelCount, room);
        var kept = new BeeKeptBlock(room);
        Assert.Equal(block.Key.Span, kept.Key);
        levels = new BeeLevel[kept.LevelCount];
        var isWhole = !kept.IsMalformed;
        for (var i = 0; i < levels.Length; i++) isWhole &= BeeLevel.TryDecode(kept.Level(i), out levels[i]);
        Assert.Equal(isWhole, block.TryFindKey(0, out _));
        return isWhole ? block : null;
    }
}
