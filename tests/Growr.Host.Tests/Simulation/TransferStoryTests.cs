namespace Growr.Host.Tests.Simulation;

public sealed class TransferStoryTests
{
    [Fact, Slow]
    public async Task Joint_transfers_top_ups_and_withheld_tax_agree_with_the_bank()
    {
        await using var node = new SimulatedNode();

        var plays = await node.PlayAsync([.. Enumerable.Range(2, 2).Select(StoryOf)]);

        var told = string.Join("\n\n", plays);
        Assert.True(plays.TrueForAll(play => play.Failure is null), told);
        Assert.All(["one transfer", "by bank for two", "paybill for two", "settle her loan", "of tax"],
            words => Assert.Contains(words, told, StringComparison.Ordinal));
    }

    [Fact, Slow]
    public async Task Held_money_and_repeated_references_agree_with_the_bank()
    {
        await using var node = new SimulatedNode();

        var plays = await node.PlayAsync([.. Enumerable.Range(1, 2).Select(HeldStoryOf)]);

        var told = string.Join("\n\n", plays);
        Assert.True(plays.TrueForAll(play => play.Failure is null), told);
        Assert.All(
            ["of savings", "are sent on", "her new loan", "reports it late", "standing order", "presented again"],
            words => Assert.Contains(words, told, StringComparison.Ordinal));
    }

    [Fact, Slow]
    public async Task An_employers_lists_agree_with_the_bank_and_its_delay_is_paused()
    {
        await using var node = new SimulatedNode();

        var play = (await node.PlayAsync(Story.Of(seed: 2,
            (1, 2, LendingMoves.LendAsync), (1, 15, LendingMoves.LendAsync), (2, 16, ListMoves.DeductAsync),
            (3, 1, OfficeMoves.CloseMonthAsync), (3, 16, ListMoves.PauseAsync), (3, 25, ListMoves.DeductAsync)) with
        {
            EndsWithRefusals = true,
        }))[0];

        Assert.True(play.Failure is null, $"{play}");
        Assert.Matches("(?s)with a list.*her group is paused.*with a list", $"{play}");
    }

    [Fact, Slow]
    public async Task Members_change_their_branches_around_corrections_top_ups_and_closed_months()
    {
        await using var node = new SimulatedNode();

        var plays = await node.PlayAsync([.. ((int[])[1, 3, 5, 7]).Select(BranchStoryOf)]);

        var told = string.Join("\n\n", plays);
        Assert.True(plays.TrueForAll(play => play.Failure is null), told);
        Assert.Contains("goes to branch 2", told, StringComparison.Ordinal);
    }

    private static Story BranchStoryOf(int seed) => Story.Of(seed,
        (1, 2, LendingMoves.LendAsync), (1, 15, RepaymentMoves.TransferAsync), (1, 16, BranchMoves.MoveAsync),
        (1, 25, CashMoves.CollectAsync), (1, 25, CashMoves.BankAgentsCashAsync), (2, 2, OfficeMoves.CloseMonthAsync),
        (2, 15, RepaymentMoves.TransferAsync), (2, 16, TransferMoves.TopUpAsync), (2, 25, BranchMoves.MoveAsync),
        (3, 2, ChangeMoves.WriteOffAsync), (3, 2, BranchMoves.MoveAsync), (3, 15, OfficeMoves.CloseMonthAsync));

    private static Story HeldStoryOf(int seed) => Story.Of(seed,
        (1, 2, LendingMoves.LendAsync), (1, 15, HeldMoves.ReceiveFromStrangerAsync),
        (1, 16, ReferenceMoves.PayByStandingOrderAsync), (1, 25, RepaymentMoves.TransferAsync),
        (1, 26, ReferenceMoves.PresentAgainAsync), (2, 15, ReferenceMoves.PayByStandingOrderAsync),
        (2, 16, HeldMoves.MoveOverpaymentAsync), (2, 25, HeldMoves.RepayWithSavingsAsync),
        (3, 1, OfficeMoves.CloseMonthAsync), (3, 2, HeldMoves.SaveByPhoneAsync));

    private static Story StoryOf(int seed) => Story.Of(seed,
        (1, 2, CapitalMoves.InvestAsync), (1, 14, TransferMoves.PayOutJointlyAsync),
        (1, 26, TransferMoves.RepayJointlyAsync), (2, 7, TransferMoves.RepayJointlyByPhoneAsync),
        (2, 19, TransferMoves.TopUpAsync), (3, 3, TransferMoves.WithholdTaxAsync), (3, 27, TransferMoves.TopUpAsync));
}
