using Akka.Cluster;
using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

public sealed class ClusterTimersTests
{
    [Fact]
    public void This_version_of_Akka_has_the_timers_that_a_take_over_fires_early() => Assert.Equal(
        ["ReapUnreachableTick", "LeaderActionsTick", "GossipTick", "StateInitialized", "Retry"],
        ClusterTimers.OfRemoval.Concat(ClusterTimers.OfSlots).Select(timer => timer.Message.GetType().Name));

    [Theory]
    [InlineData("InternalClusterAction+RenamedTick")]
    [InlineData("ClusterEvent+MemberUp")]
    public void No_timer_is_fired_early_if_a_message_is_missing_or_takes_arguments(string name) =>
        Assert.Empty(ClusterTimers.Find(
            ("/daemon", typeof(Cluster), "InternalClusterAction+GossipTick"), ("/daemon", typeof(Cluster), name)));
}
