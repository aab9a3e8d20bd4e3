using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Hypercore.Tests.Replication;

public sealed class SpeakingTurnsTests
{
    private static readonly ReplicationOptions Serving = new() { Download = false };

    [Fact]
    public void Cores_with_much_to_send_differ_by_no_more_than_a_turn_and_a_message_each() =>
        Gen.Select(Gen.Int[2, 5], Gen.Int[1, 500_000].Array[1, 20], Gen.Int[1, 400]).ForAll((cores, sizes, messages) =>
        {
            var turns = new SpeakingTurns();
            var line = Cores(cores);
            foreach (var core in line) turns.Join(core);
            var sent = new Dictionary<PeerCore, long>();
            var largest = line.Select((core, i) => (core, sizes[i % sizes.Length])).ToDictionary();
            for (var i = 0; i < messages; i++)
            {
                Assert.True(turns.TryNext(out var core));
                sent[core] = sent.GetValueOrDefault(core) + largest[core];
                turns.Sent(largest[core]);
                Assert.All(line, one => Assert.All(line, other => Assert.InRange(
                    sent.GetValueOrDefault(one) - sent.GetValueOrDefault(other), long.MinValue,
                    2 * ProtocolLimits.TurnBytes + largest[one] + largest[other])));
            }
        }, count: 100);

    [Fact]
    public void A_core_that_sent_a_large_message_and_left_still_owes_it_when_it_comes_back()
    {
        var turns = new SpeakingTurns();
        var (large, small) = (Cores(1)[0], Cores(1)[0]);
        turns.Join(large);
        turns.Join(small);
        Assert.True(turns.TryNext(out var first) && first == large);
        turns.Sent(10 * ProtocolLimits.TurnBytes);
        for (var i = 0; i < 9; i++)
        {
            Assert.True(turns.TryNext(out var next) && next == small);
            turns.Sent(ProtocolLimits.TurnBytes);
        }
        Assert.True(turns.TryNext(out var paid) && paid == small);
        turns.Sent(ProtocolLimits.TurnBytes);
        Assert.True(turns.TryNext(out paid) && paid == large);
    }

    [Fact]
    public void Who_is_alone_owes_nothing_and_who_has_nothing_leaves_the_line()
    {
        var turns = new SpeakingTurns();
        var core = Cores(1)[0];
        turns.Join(core);
        turns.Join(core);
        for (var i = 0; i < 3; i++)
        {
            Assert.True(turns.TryNext(out _));
            turns.Sent(1_000_000);
        }
        Assert.True(turns.TryNext(out _));
        turns.Leave();
        Assert.False(turns.TryNext(out _));
    }

    private static PeerCore[] Cores(int count) =>
        [.. Enumerable.Range(0, count).Select(i => new PeerCore(
            new MemoryCoreStorage().Open(new CoreKey(Blake2b.Hash256([(byte)i]).Span)), null, Serving, new PeerBudget()))];
}
