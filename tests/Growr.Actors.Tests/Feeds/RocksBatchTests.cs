using Growr.Actors.Feeds;
using RocksDbSharp;

namespace Growr.Actors.Tests.Feeds;

[Slow]
public sealed class RocksBatchTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(127)]
    [InlineData(128)]
    [InlineData(16_384)]
    [InlineData(3_000_000)]
    public void A_batch_has_the_bytes_that_RocksDB_itself_gives_it(int valueBytes)
    {
        var value = Enumerable.Range(0, valueBytes).Select(i => (byte)i).ToArray();
        using var ours = new RocksBatch();
        using var theirs = new WriteBatch();
        foreach (var key in new byte[][] { [1], [1, 2, 3], new byte[200] })
        {
            ours.Put(key, value);
            theirs.Put(key, value);
        }
        using var native = ours.ToNative();
        Assert.Equal(3, native.Count());
        Assert.Equal(theirs.ToBytes(), native.ToBytes());
    }
}
