using Akka.Actor;
using Akka.TestKit;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Feeds;

/// <summary>Stored blocks are read again at a stated pace, in virtual time.</summary>
public sealed class FeedPatrolTests() : FeedTestKit(
    "akka.scheduler.implementation = \"Akka.TestKit.TestScheduler, Akka.TestKit\"\n",
    new FeedPatrol { BlocksPerSecondMax = 10, BytesPerSecondMax = 100, PassTimeMin = TimeSpan.FromSeconds(20), IdlePassTimeMin = TimeSpan.FromSeconds(60) })
{
    private TestScheduler Time => (TestScheduler)Sys.Scheduler;

    [Fact]
    public void Damage_nobody_asked_for_is_found_when_the_patrol_comes_by_and_not_before()
    {
        var core = Book(45, sizeBytes: 1);
        Storage.Blocks[(core.Key, 42)] = [9];
        Pass(TimeSpan.FromSeconds(4));
        Assert.Equal(Enumerable.Range(0, 40).Select(i => (ulong)i), Storage.Read.Distinct());
        Assert.False(Quarantine.Contains(core.Key));
        Pass(TimeSpan.FromSeconds(1));
        AwaitAssert(() => Assert.Contains("block 42 ", Quarantine.Found(core.Key), StringComparison.Ordinal));
    }

    [Fact]
    public void Large_blocks_are_read_at_the_pace_of_bytes()
    {
        Book(10, sizeBytes: 60);
        Pass(TimeSpan.FromSeconds(3));
        Assert.Equal([0UL, 1, 2, 3, 4, 5], Storage.Read.Distinct());
    }

    [Fact, Slow]
    public void A_book_that_stands_idle_is_read_again_later_than_one_that_grows()
    {
        var core = Book(5, sizeBytes: 1);
        Pass(TimeSpan.FromSeconds(1));
        Storage.Read.Clear();
        Pass(TimeSpan.FromSeconds(55));
        Assert.Empty(Storage.Read);
        Pass(TimeSpan.FromSeconds(10));
        Assert.Equal(5, Storage.Read.Distinct().Count());
        Append(core, "x");
        Pass(TimeSpan.FromSeconds(20));
        Assert.Equal(6, Storage.Read.Distinct().Count());
    }

    [Fact, Slow]
    public void A_pass_begins_anew_after_its_time_and_finds_what_was_damaged_since()
    {
        var core = Book(5, sizeBytes: 1);
        Pass(TimeSpan.FromSeconds(1));
        Assert.Equal(5, Storage.Read.Distinct().Count());
        Storage.Read.Clear();
        Assert.True(core.TryGetNode(3, out var node));
        Storage.Nodes[(core.Key, 3)] = node with { Hash = Blake2b.Hash256([1]) };
        Pass(TimeSpan.FromSeconds(55));
        Assert.Empty(Storage.Read);
        Pass(TimeSpan.FromSeconds(10));
        AwaitAssert(() => Assert.Contains(core.Key.ToId(), Quarantine.Found(core.Key), StringComparison.Ordinal));
    }

    [Fact]
    public void A_disk_that_refuses_for_a_while_is_no_damage()
    {
        var core = Book(5, sizeBytes: 1);
        Storage.NextRead = new IOException("the disk is away");
        Pass(TimeSpan.FromSeconds(1));
        Assert.Null(Storage.NextRead);
        Pass(TimeSpan.FromSeconds(30));
        Assert.Equal(5, Storage.Read.Distinct().Count());
        Assert.False(Quarantine.Contains(core.Key));
    }

    private ICoreReader Book(int blocks, int sizeBytes)
    {
        var core = OpenOwn();
        Append(core, [.. Enumerable.Range(0, blocks).Select(_ => new string('x', sizeBytes))]);
        Storage.Read.Clear();
        return core;
    }

    // Second by second, and each only once the one before was acted upon; the first once the patrol has begun.
    private void Pass(TimeSpan time)
    {
        AwaitAll();
        for (var second = 0; second < time.TotalSeconds; second++)
        {
            Time.Advance(TimeSpan.FromSeconds(1));
            AwaitAll();
        }
    }

    // The patrol, and then those who look again at what it suspects: it tells the catalog, which tells the feed.
    private void AwaitAll()
    {
        foreach (var actors in (string[])["/patrol", "", "/*"])
            AwaitAssert(() =>
            {
                // Each time somebody else asks: a late answer must not be taken for one to what is asked later.
                var asker = CreateTestProbe();
                Sys.ActorSelection(Catalog.Path + actors).Tell(new Identify(null), asker);
                asker.ExpectMsg<ActorIdentity>(TimeSpan.FromSeconds(1));
            });
    }
}
