using CsCheck;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

public sealed class RemoteBlocksTests
{
    private const int ModelBlocks = 70_000;
    private const ulong Max = (1UL << 53) - 1;

    private static readonly Gen<object> Messages = Gen.OneOf<object>(
        Gen.Int[0, ModelBlocks].Select(length => (object)new RangeMessage(0, (ulong)length)),
        Gen.Select(Gen.Int[0, ModelBlocks - 1], Gen.Int[0, 40_000], Gen.Bool)
            .Select((start, length, isDropped) => (object)new RangeMessage((ulong)start, (ulong)Math.Min(length, ModelBlocks - start), isDropped)),
        Gen.Select(Gen.Int[0, 2000], Gen.UInt.Array[0, 100])
            .Select((start, words) => (object)new BitfieldMessage((ulong)start * 32, words)));

    [Fact]
    public void What_is_known_equals_a_list_of_bits_for_any_sequence_of_messages() =>
        Messages.List[1, 12].ForAll(messages =>
        {
            var known = new RemoteBlocks(new PeerBudget());
            var model = new BitModel(ModelBlocks);
            foreach (var message in messages)
            {
                if (message is RangeMessage range)
                {
                    known.Apply(range);
                    model.Apply(range);
                }
                if (message is BitfieldMessage bitfield)
                {
                    known.Apply(bitfield);
                    model.Apply(bitfield);
                }
            }
            for (var i = 0UL; i < ModelBlocks; i += 7) Assert.Equal(model.Has(i), known.Has(i));
            var next = 0UL;
            while (known.TryNext(next, ModelBlocks, out var found))
            {
                Assert.True(model.Has(found));
                for (var skipped = next; skipped < found; skipped++) Assert.False(model.Has(skipped));
                next = found + 1;
            }
        }, count: 60);

    [Fact]
    public void A_range_of_any_size_is_remembered_within_the_limit()
    {
        var known = new RemoteBlocks(new PeerBudget());
        for (var i = 0; i < 200; i++) known.Apply(new RangeMessage(1 + (ulong)i, Max));
        known.Apply(new RangeMessage(Max, Max));
        Assert.True(known.Has(1));
        Assert.True(known.Has((ulong)ProtocolLimits.RemotePagesMax * 32_768 - 1));
        Assert.False(known.Has((ulong)ProtocolLimits.RemotePagesMax * 32_768));
        Assert.False(known.Has(Max));
    }

    [Fact]
    public void A_bitfield_that_does_not_start_at_a_word_is_ignored()
    {
        var known = new RemoteBlocks(new PeerBudget());
        known.Apply(new BitfieldMessage(5, new uint[] { uint.MaxValue }));
        Assert.False(known.TryNext(0, 100, out _));
    }

    [Fact]
    public void A_range_without_end_costs_little_memory_and_stays_exact_where_it_is_changed()
    {
        var known = new RemoteBlocks(new PeerBudget());
        var before = GC.GetAllocatedBytesForCurrentThread();
        known.Apply(new RangeMessage(7, 1UL << 53));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 256 * 1024);
        known.Apply(new RangeMessage(100_000, 40_000, IsDropped: true));
        known.Apply(new BitfieldMessage(196_608, new uint[] { 5 }));
        Assert.All(new ulong[] { 7, 99_999, 140_000, 196_608, 196_610, 196_640, 1_000_000 }, block => Assert.True(known.Has(block)));
        Assert.All(new ulong[] { 6, 100_000, 120_000, 139_999, 196_609, 196_639 }, block => Assert.False(known.Has(block)));
        Assert.True(known.TryNext(100_000, 200_000, out var next) && next == 140_000);
    }

    [Fact]
    public void A_drop_inside_the_gapless_start_leaves_what_lies_above()
    {
        var known = new RemoteBlocks(new PeerBudget());
        known.Apply(new RangeMessage(0, 10));
        known.Apply(new RangeMessage(4, 1, IsDropped: true));
        Assert.Equal([0UL, 1, 2, 3, 5, 6, 7, 8, 9], Enumerable.Range(0, 20).Select(i => (ulong)i).Where(known.Has));
    }

    [Fact]
    public void What_all_cores_of_a_peer_take_together_is_limited_and_given_back()
    {
        var budget = new PeerBudget();
        RemoteBlocks[] cores = [.. Enumerable.Range(0, 5).Select(_ => new RemoteBlocks(budget))];
        foreach (var core in cores)
            for (var page = 0UL; page < ProtocolLimits.RemotePagesMax; page++)
                core.Apply(new BitfieldMessage(page * 32_768, new uint[] { 1 }));
        Assert.Equal(ProtocolLimits.PeerRemotePagesMax, budget.RemotePages);
        var last = (ProtocolLimits.RemotePagesMax - 1UL) * 32_768;
        Assert.Equal([true, true, false, false, false], cores.Select(core => core.Has(last)));
        cores[0].Clear();
        cores[1].Apply(new RangeMessage(0, ulong.MaxValue >> 12, IsDropped: true));
        Assert.Equal(0, budget.RemotePages);
        cores[2].Apply(new BitfieldMessage(last, new uint[] { 1 }));
        Assert.True(cores[2].Has(last));
    }

    /// <summary>The rules once more, as slowly and plainly as possible.</summary>
    private sealed class BitModel(int blocks)
    {
        private readonly bool[] _bits = new bool[blocks];
        private ulong _contiguous;

        public bool Has(ulong index) => index < _contiguous || _bits[index];

        public void Apply(RangeMessage range)
        {
            var end = range.Start + range.Length;
            if (range.IsDropped)
            {
                for (var i = end; i < _contiguous; i++) _bits[i] = true;
                _contiguous = Math.Min(_contiguous, range.Start);
            }
            else if (range.Start <= _contiguous)
            {
                _contiguous = Math.Max(_contiguous, end);
                return;
            }
            for (var i = range.Start; i < end; i++) _bits[i] = !range.IsDropped;
        }

        public void Apply(BitfieldMessage bitfield)
        {
            _contiguous = Math.Min(_contiguous, bitfield.Start);
            for (var i = 0; i < bitfield.Words.Length * 32; i++)
                if (bitfield.Start + (ulong)i < (ulong)_bits.Length)
                    _bits[bitfield.Start + (ulong)i] = (bitfield.Words.Span[i / 32] >> i % 32 & 1) != 0;
        }
    }
}
