using CsCheck;
using Growr.Hypercore.Bee;

namespace Growr.Hypercore.Tests.Bee;

/// <summary>What a writer keeps from one batch to the next must never show in the blocks.</summary>
[Slow]
public sealed class BeeDraftTests
{
    private enum Kind { Put, PutNull, RefusedPut, Delete }

    private static readonly Gen<(Kind Kind, int Key)[][]> Batches =
        Gen.Select(Gen.Enum<Kind>(), Gen.Int[0, 255]).Array[1, 40].Array[1, 8];

    [Fact]
    public void A_writer_that_goes_on_writes_what_a_new_one_would() => Batches.ForAll(batches =>
    {
        var (core, other) = (new MemoryBlocks(), new MemoryBlocks());
        var writer = new BeeWriter(core);
        (Kind, int)[] threeLevels = [.. Enumerable.Range(0, 200).Select(i => (Kind.Put, i * 7 % 256))];
        foreach (var operations in batches.Prepend(threeLevels))
        {
            core.Apply(writer, batch => Run(batch, operations));
            other.Apply(new BeeWriter(other), batch => Run(batch, operations));
        }
        Assert.Equal(other.Blocks.Select(Hex), core.Blocks.Select(Hex));
    }, count: 500);

    [Fact]
    public void A_writer_whose_keys_outgrow_what_it_keeps_writes_what_a_new_one_would()
    {
        var (core, other) = (new MemoryBlocks(), new MemoryBlocks());
        var writer = new BeeWriter(core);
        for (var i = 0; i < 12; i++)
        {
            core.Apply(writer, batch => batch.Put(LargeKey(i), "v"u8));
            other.Apply(new BeeWriter(other), batch => batch.Put(LargeKey(i), "v"u8));
        }
        Assert.Equal(other.Blocks.Select(Hex), core.Blocks.Select(Hex));
    }

    private static void Run(BeeBatch batch, (Kind Kind, int Key)[] operations)
    {
        foreach (var (kind, number) in operations)
        {
            byte[] key = [(byte)(number * 37), (byte)number];
            switch (kind)
            {
                case Kind.Put: batch.Put(key, [(byte)number]); break;
                case Kind.PutNull: batch.PutNull(key); break;
                case Kind.RefusedPut: batch.Put(key, [0], (_, _) => false); break;
                case Kind.Delete: batch.Delete(key); break;
            }
        }
    }

    /// <summary>More than a megabyte: eight are more than a writer keeps.</summary>
    private static byte[] LargeKey(int i)
    {
        var key = new byte[ProtocolLimits.BeeBytesDraftedMax / 7];
        key[^1] = (byte)i;
        return key;
    }

    private static string Hex(ReadOnlyMemory<byte> block) => Convert.ToHexString(block.Span);
}
