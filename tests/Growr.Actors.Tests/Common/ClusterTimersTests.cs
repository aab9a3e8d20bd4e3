using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

public sealed class ClusterTimersTests
{
    [Fact]
    public void This_version_of_Akka_has_the_timers_that_a_take_over_fires_early() => Assert.Equal(
        ["ReapUnreachableTick", "LeaderActionsTick", "GossipTick", "StateInitialized", "Retry"],
        ClusterTimers.OfRemoval.Concat(ClusterTimers.OfSlots).Select(timer => timer.Message.GetType().Name));
}
