using CsCheck;
using Growr.Hypercore.Replication;

namespace Growr.Hypercore.Tests.Replication;

public sealed class RequestWindowTests
{
    private const int Max = 256;

    [Fact]
    public void It_grows_by_one_with_each_steady_answer_while_used_up_and_to_no_more_than_allowed()
    {
        var window = new RequestWindow(Max);
        for (var i = 1; i <= 1000; i++)
        {
            window.Answered(new Instant(i - 1), new Instant(i), isFull: true);
            Assert.Equal(Math.Min(Max, ProtocolLimits.RequestWindowStart + i), window.Size);
        }
    }

    [Fact]
    public void It_does_not_grow_while_it_is_not_used_up()
    {
        var window = new RequestWindow(Max);
        for (var i = 0; i < 100; i++) window.Answered(new Instant(i), new Instant(i + 1), isFull: false);
        Assert.Equal(ProtocolLimits.RequestWindowStart, window.Size);
    }

    [Fact]
    public void It_settles_at_what_the_peer_works_off_in_time()
    {
        var window = new RequestWindow(Max);
        for (var i = 0; i < 400; i++) window.Answered(new Instant(0), new Instant(100 * (i + 1)), isFull: true);
        Assert.InRange(window.Size, 19, 20);
        Assert.Equal(100_000, window.PaceMicroseconds);
    }

    [Fact]
    public void A_timeout_takes_it_back_to_one_and_answers_let_it_grow_again()
    {
        var window = new RequestWindow(Max);
        window.TimedOut();
        Assert.Equal(1, window.Size);
        for (var i = 0; i < 5; i++) window.Answered(new Instant(i), new Instant(i + 1), isFull: true);
        Assert.Equal(6, window.Size);
    }

    [Fact]
    public void Being_overtaken_takes_it_back_to_one_and_counts_the_wait()
    {
        var window = new RequestWindow(Max);
        window.Answered(new Instant(0), new Instant(1), isFull: true);
        window.Overtaken(new Instant(1), new Instant(3001));
        Assert.Equal((1, 3_000_000L), (window.Size, window.PaceMicroseconds));
    }

    [Fact]
    public void Whatever_happens_it_stays_between_one_and_what_is_allowed() =>
        Gen.Select(Gen.Int[1, 300], Gen.Select(Gen.Int[0, 3], Gen.Int[0, 5000], Gen.Bool).Array[0, 200]).ForAll((max, steps) =>
        {
            var window = new RequestWindow(max);
            var now = new Instant(0);
            foreach (var (kind, time, isFull) in steps)
            {
                var before = now;
                now += TimeSpan.FromMilliseconds(time);
                if (kind == 0) window.TimedOut();
                else if (kind == 1) window.Overtaken(before, now);
                else window.Answered(before, now, isFull);
                Assert.InRange(window.Size, 1, max);
                Assert.True(window.PaceMicroseconds > 0);
            }
        });
}
