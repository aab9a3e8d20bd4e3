using Growr.Hypercore.Udx;

namespace Growr.Hypercore.Tests.Udx;

[Slow]
public sealed class OutOfOrderPacketsTests
{
    [Theory]
    [InlineData(0u)]
    [InlineData(uint.MaxValue - 40)]
    public void Ranges_and_payloads_are_those_of_a_plain_table(uint firstSeq)
    {
        for (var seed = 1UL; seed <= 300; seed++) Compare(new SeededRandom(seed), firstSeq);
    }

    private static void Compare(SeededRandom random, uint firstSeq)
    {
        var buffers = new UdxBuffers(long.MaxValue);
        var (packets, plain, next) = (new OutOfOrderPackets(buffers), new Dictionary<uint, byte[]>(), firstSeq);
        for (var left = 200; left > 0; left--)
        {
            var seq = next + 1 + (uint)random.Next(random.Pick([5, 70, 400]));
            var payload = random.Bytes(random.Next(20));
            Assert.Equal(plain.TryAdd(seq, payload), packets.TryAdd(next, seq, payload));
            Assert.Equal(Ranges(plain, next), Ranges(packets, next));
            if (!random.Chance(40)) continue;
            // The gap is closed, and what follows it taken.
            for (next++; packets.Has(next); next++)
            {
                var queue = new ByteQueue(buffers);
                packets.Take(next, queue);
                Assert.True(plain.Remove(next, out var expected) && queue.First.SequenceEqual(expected));
            }
            Assert.False(plain.ContainsKey(next));
            Assert.Equal((plain.Count, plain.Values.Sum(one => one.Length)), (packets.Count, packets.PayloadBytes));
        }
    }

    private static ulong[] Ranges(OutOfOrderPackets packets, uint next)
    {
        Span<byte> output = stackalloc byte[UdxSacks.RangesMax * UdxSacks.RangeSize];
        ReadOnlySpan<byte> ranges = output[..packets.WriteRanges(next, output)];
        var told = new List<ulong>();
        while (UdxSacks.TryRead(ref ranges, out var start, out var end)) told.Add(Packed(start, end));
        return [.. told];
    }

    private static ulong[] Ranges(Dictionary<uint, byte[]> plain, uint next)
    {
        var told = new List<ulong>();
        for (uint seq = next, farthest = next + 500; seq != farthest; seq++)
        {
            if (!plain.ContainsKey(seq)) continue;
            var start = seq;
            while (plain.ContainsKey(seq) && seq != farthest - 1) seq++;
            told.Add(Packed(start, seq));
        }
        // The middle is left out.
        if (told.Count > UdxSacks.RangesMax) told = [.. told[..34], .. told[^16..]];
        return [.. told];
    }

    private static ulong Packed(uint start, uint end) => (ulong)start << 32 | end;
}
