namespace Growr.Chaos.Tests.Cluster;

public sealed class FailoverTests
{
    [Fact]
    public void The_slowest_organization_counts_and_its_first_wait_is_no_later_stall() => Assert.Equal(
        new Failover(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(7), TimeSpan.FromSeconds(4)),
        Failover.Of([Seconds(1, 2, 6, 8), Seconds(7, 8)]));

    private static TimeSpan[] Seconds(params int[] times) => [.. times.Select(time => TimeSpan.FromSeconds(time))];
}
