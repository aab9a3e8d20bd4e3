using Growr.Features.Accounts.Approving;
using Growr.Features.Erasures;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

[Slow]
public sealed class FileStoryTests
{
    [Fact]
    public async Task A_committee_charges_and_files_work_together_and_only_a_deposit_delays_an_erasure()
    {
        await using var node = new SimulatedNode();

        var plays = await node.PlayAsync(StoryOf(hasDeposit: false), StoryOf(hasDeposit: true));

        Assert.True(plays.TrueForAll(play => play.Failure is null), string.Join("\n\n", plays));
        Type[] wanted =
            [typeof(VoteAgainstLoan), typeof(ProposeManualEntry), typeof(ConfirmProposal), typeof(WithdrawErasure)];
        Assert.Empty(wanted.Except(node.Accepted));
    }

    private static Story StoryOf(bool hasDeposit)
    {
        var seed = Enumerable.Range(Depth.Seed, 1_000)
            .First(one => OfficeMoves.FirstTerms(new(one)).RiskDepositRate.IsZero != hasDeposit);
        var story = Story.Of(seed,
            (1, 15, CapitalMoves.InvestAsync), (1, 15, FileMoves.KeepAndEraseAsync), (1, 16, LendingMoves.LendAsync),
            (1, 25, FileMoves.KeepAndEraseAsync), (1, 25, ChargeMoves.RemitAsync), (2, 2, OfficeMoves.CloseMonthAsync),
            (2, 15, RepaymentMoves.TransferAsync), (3, 2, OfficeMoves.CloseMonthAsync));
        return story with { HasCharges = true };
    }
}
