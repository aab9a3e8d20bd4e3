using CsCheck;
using Growr.Hypercore.Bee;

namespace Growr.Hypercore.Tests.Bee;

public sealed class BeeBytesTests
{
    [Fact]
    public void Every_string_is_at_its_place_until_all_are_forgotten() =>
        Gen.OneOf(Gen.Int[0, 40], Gen.Int[0, 50_000]).Array[0, 200].Array[1, 3].ForAll(rounds =>
        {
            var bytes = new BeeBytes();
            foreach (var lengths in rounds)
            {
                var places = lengths.Select((length, i) => bytes.Add(Content(i, length))).ToArray();
                Assert.DoesNotContain(0, places);
                for (var i = 0; i < lengths.Length; i++) Assert.Equal(Content(i, lengths[i]), bytes[places[i]]);
                Assert.InRange(bytes.SizeBytes, lengths.Sum(), long.MaxValue);
                bytes.Clear();
                Assert.InRange(bytes.SizeBytes, 0, 16 * 1024);
            }
        }, count: 100);

    private static byte[] Content(int seed, int length)
    {
        var content = new byte[length];
        content.AsSpan().Fill((byte)seed);
        return content;
    }
}
