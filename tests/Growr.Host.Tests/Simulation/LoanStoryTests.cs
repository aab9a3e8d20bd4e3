namespace Growr.Host.Tests.Simulation;

public sealed class LoanStoryTests
{
    [Fact, Slow]
    public async Task Prepayments_and_top_ups_of_late_loans_cost_nobody_else()
    {
        await using var node = new SimulatedNode();
        var plays = await node.PlayAsync([.. Enumerable.Range(1, 3).Select(StoryOf)]);

        var told = string.Join("\n\n", plays);
        Assert.True(plays.TrueForAll(play => play.Failure is null), told);
        Assert.All(["pays early", "asks the second project", "pay her top-up out", "settle her loan"],
            words => Assert.Contains(words, told, StringComparison.Ordinal));
    }

    private static Story StoryOf(int seed) => Story.Of(seed,
        (1, 2, CapitalMoves.InvestAsync), (1, 15, LendingMoves.ImportAsync), (1, 16, RepaymentMoves.PayEarlyAsync),
        (1, 17, LendingMoves.LendAsync), (1, 18, LendingMoves.LendAsync), (2, 2, TopUpMoves.PassOnAsync),
        (2, 12, RepaymentMoves.PayEarlyAsync), (3, 2, OfficeMoves.CloseMonthAsync), (3, 25, TopUpMoves.PassOnAsync),
        (3, 27, TransferMoves.TopUpAsync), (4, 2, OfficeMoves.CloseMonthAsync), (4, 15, RepaymentMoves.TransferAsync));
}
