using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

public sealed class StandbyFactsTests
{
    private static readonly ReplicationClient[] Clients =
        [new("node-2", MayReplay: true), new("barman_receive_wal", MayReplay: true), new("Reports", MayReplay: false)];

    [Theory]
    [InlineData("", "")]
    [InlineData("*", "barman_receive_wal Reports")]
    [InlineData("ANY 1 (\"node-2\",\"node-3\")", "")]
    [InlineData("FIRST 1 (\"node-2\", reports)", "Reports")]
    [InlineData("\"node-2\",\"*\"", "barman_receive_wal Reports")]
    public void A_client_that_cannot_be_promoted_is_a_danger_only_if_commits_may_wait_for_it(
        string awaited, string impostors)
    {
        var facts = StandbyFacts.Of(awaited, Clients);

        Assert.Equal(impostors, string.Join(' ', facts.Impostors));
        Assert.Equal(["node-2"], facts.Names);
    }
}
