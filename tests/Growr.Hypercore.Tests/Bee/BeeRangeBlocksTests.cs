using Growr.Hypercore.Bee;

namespace Growr.Hypercore.Tests.Bee;

public sealed class BeeRangeBlocksTests
{
    [Fact]
    public void What_is_named_lets_every_part_of_a_range_be_read_and_takes_few_round_trips()
    {
        var random = new SeededRandom((ulong)Depth.Seed);
        var all = Written(random, 1500);
        for (var i = 0; i < 20; i++)
        {
            var (copy, from) = (new Held(all), random.Next(200));
            var to = from + random.Next(50);
            var range = new BeeRange { Gte = new[] { (byte)from }, Lte = new[] { (byte)to } };
            Assert.InRange(Fill(copy, range), 1, 40);
            for (var start = from; start <= to; start++)
            {
                var part = range with { Gte = new[] { (byte)start }, IsReverse = random.Chance(50) };
                Assert.Equal(Seqs(new Held(all) { IsWhole = true }, part), Seqs(copy, part));
            }
            Assert.InRange(copy.Indexes.Count, 1, Seqs(copy, range).Count * 3 / 2 + 50);
        }
    }

    [Fact]
    public void A_changed_tree_is_walked_to_an_end_or_called_corrupt()
    {
        var corrupt = 0;
        Worlds.Play(1, seed => corrupt += FuzzTree(seed),
            until: _ => corrupt > 0, summary: () => $"{corrupt} corrupt trees");
    }

    private static int FuzzTree(int seed)
    {
        var random = new SeededRandom((ulong)seed);
        var (sound, corrupt) = (Written(random, 60), 0);
        for (var i = 0; i < Depth.Pick(100, 1000, 100_000); i++)
        {
            var all = sound.ConvertAll(block => block.ToArray());
            var changed = all[^random.Between(1, 3)];
            changed[random.Next(changed.Length)] = (byte)random.Next(64);
            try { Fill(new Held(all), new BeeRange { Gte = random.Bytes(1) }); }
            catch (BeeCorruptException) { corrupt++; }
        }
        return corrupt;
    }

    private static int Fill(Held copy, BeeRange range)
    {
        var (walk, trips) = (new BeeRangeBlocks(BeeTree.Newest(copy), range), 0);
        for (; walk.NextMissing(256) is { Count: > 0 } missing; trips++)
            Assert.All(missing, block => Assert.True(copy.Indexes.Add(block)));
        return trips;
    }

    private static List<ulong> Seqs(Held blocks, BeeRange range) =>
        [.. BeeTree.Newest(blocks).Range(range).Select(entry => entry.Seq)];

    private static List<byte[]> Written(SeededRandom random, int rows)
    {
        var bee = new BeeWriter(new Held([]));
        for (var row = 0; row < rows; row++)
        {
            var batch = bee.BeginBatch();
            batch.Put(random.Bytes(random.Between(1, 3)), random.Bytes(2));
            batch.Flush();
        }
        return [.. bee.PendingBlocks.Select(block => block.ToArray())];
    }

    private sealed class Held(List<byte[]> all) : IBeeBlocks
    {
        public HashSet<ulong> Indexes { get; } = [];

        public bool IsWhole { get; init; }

        public ulong LengthBlocks => (ulong)all.Count;

        public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block)
        {
            block = all[(int)index];
            return IsWhole || Indexes.Contains(index);
        }
    }
}
