using Akka.Actor;
using Akka.TestKit;
using Growr.Actors.Common;
using Growr.Actors.Feeds;

namespace Growr.Actors.Tests.Feeds;

/// <summary>A feed has an actor only while it gets commands, in virtual time.</summary>
public sealed class FeedSleepTests() : FeedTestKit(
    "akka.scheduler.implementation = \"Akka.TestKit.TestScheduler, Akka.TestKit\"\n",
    new FeedPatrol { BlocksPerSecondMax = 0 })
{
    [Fact]
    public void A_subscriber_wakes_no_feed_and_hears_of_the_next_append()
    {
        var core = OpenOwn();
        var peer = CreateTestProbe();
        Catalog.Tell(new FeedCommands.Subscribe(core.Key), peer);
        peer.ExpectMsg<FeedEvents.FeedGrew>();
        Assert.Null(AwakeFeed());

        Append(core, "one");

        Assert.Equal(1UL, peer.ExpectMsg<FeedEvents.FeedGrew>().Head.LengthBlocks);
    }

    [Fact]
    public void An_idle_feed_ends_and_goes_on_with_its_subscribers_at_the_next_command()
    {
        var core = OpenOwn();
        Append(core, "one");
        var peer = CreateTestProbe();
        Catalog.Tell(new FeedCommands.Subscribe(core.Key), peer);
        peer.ExpectMsg<FeedEvents.FeedGrew>();
        var feed = Watch(AwakeFeed()!);

        PassLook();
        PassLook();
        ExpectTerminated(feed);

        Append(core, "two");
        Assert.Equal(2UL, peer.ExpectMsg<FeedEvents.FeedGrew>().Head.LengthBlocks);
    }

    [Fact]
    public void A_feed_that_is_used_between_the_looks_stays_awake()
    {
        var core = OpenOwn();
        Append(core, "one");
        var feed = AwakeFeed();

        PassLook();
        Append(core, "two");
        PassLook();
        Append(core, "three");

        Assert.Equal(feed, AwakeFeed());
    }

    [Fact]
    public void No_command_is_lost_while_a_feed_falls_asleep()
    {
        var core = OpenOwn();
        for (var length = 1UL; length <= 100; length++)
        {
            Assert.Equal(length, Append(core, "next").LengthBlocks);
            PassLook();
            PassLook();
        }
    }

    [Fact]
    public void A_feed_that_has_seen_another_head_still_signs_nothing_after_its_sleep()
    {
        var core = OpenOwn();
        Append(core, "one");
        Ask(new FeedCommands.HeadSeen(core.Key, HeadOfACopy(core, "elsewhere")));
        var feed = Watch(AwakeFeed()!);
        PassLook();
        PassLook();
        ExpectTerminated(feed);

        Ask(AppendTo(core.Key, core.Head, "two"));

        Assert.Equal(AppendRefusal.AnotherHeadExists, ExpectMsg<FeedReplies.AppendRefused>().Reason);
    }

    private void PassLook() => ((TestScheduler)Sys.Scheduler).Advance(Sleep.After);

    private IActorRef? AwakeFeed()
    {
        var asker = CreateTestProbe();
        Catalog.Tell(new Identify(null), asker);
        asker.ExpectMsg<ActorIdentity>();
        return ((ActorRefWithCell)Catalog).Children.SingleOrDefault();
    }
}
