using CsCheck;
using Growr.Hypercore.Crypto;

namespace Growr.Hypercore.Tests.Crypto;

public sealed class Blake2bLanesTests
{
    [Fact]
    public void Four_digests_made_together_are_those_made_one_by_one() =>
        Gen.Select(Gen.Int[0, 128], Gen.Byte.Array[0, 700].Array[4]).ForAll((startBytes, rests) =>
        {
            var starts = new byte[4 * startBytes];
            for (var i = 0; i < starts.Length; i++) starts[i] = (byte)(7 * i + rests[0].Length);
            AssertSame(starts, rests);
        }, count: 3000);

    [Fact]
    public void Inputs_that_end_at_or_beside_a_chunk_have_their_digests()
    {
        foreach (var startBytes in new[] { 0, 9, 73, 128 })
            for (var bytes = 0; bytes <= 3 * 128; bytes++)
                AssertSame(new byte[4 * startBytes], [new byte[bytes], new byte[128], [1], new byte[(bytes + 255) % 300]]);
    }

    private static void AssertSame(byte[] starts, byte[][] rests)
    {
        var digests = new Growr.Hypercore.Crypto.Hash[4];
        Blake2bLanes.Hash(starts, [rests[0], rests[1], rests[2], rests[3]], digests);
        for (var lane = 0; lane < 4; lane++)
            Assert.Equal(Blake2b.Hash256([.. starts.AsSpan(lane * starts.Length / 4, starts.Length / 4), .. rests[lane]]), digests[lane]);
    }
}
