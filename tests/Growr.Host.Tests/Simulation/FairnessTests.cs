using Growr.Actors.Common;

namespace Growr.Host.Tests.Simulation;

/// <summary>A short story for each check that uses none of the node's rules.</summary>
public sealed class FairnessTests
{
    [Fact]
    public async Task What_happens_in_a_lenders_year_is_booked_fairly()
    {
        Story[] stories =
        [
            Story.Of(1, (1, 19, GroupMoves.FormAsync), (1, 25, GroupMoves.KeepHolidayAsync)),
            Story.Of(2, (1, 19, GroupMoves.FormAsync), (1, 25, GroupMoves.MoveMeetingAsync)),
            Story.Of(3, (1, 19, GroupMoves.FormAsync), (1, 25, StaffMoves.TransferAsync)),
            Story.Of(SeedOfFlatLoanWithRebate(),
                (1, 15, LendingMoves.LendAsync), (1, 25, MishapMoves.PayOffShortAsync)),
            Story.Of(5, (1, 15, MishapMoves.ReversePayoutLateAsync)),
            Story.Of(6, (1, 15, BankMoves.ChargeAsync), (1, 25, SpendingMoves.RobAsync)),
            Story.Of(7, (1, 15, LendingMoves.LendAsync), (1, 25, MishapMoves.MistypeCashAsync)),
            Story.Of(8, (1, 15, LendingMoves.LendAsync), (1, 15, MishapMoves.MistypeCashAsync),
                (1, 19, OfficeMoves.CheckEntriesAsync)),
            Story.Of(9, (1, 15, LendingMoves.LendAsync), (1, 25, MishapMoves.DieAsync)),
            Story.Of(10, (1, 15, MishapMoves.ReversePayoutLateAsync), (2, 2, OfficeMoves.CloseMonthAsync),
                (3, 2, OfficeMoves.CloseMonthAsync)),
            Story.Of(11, (1, 2, TransferMoves.PayOutJointlyAsync), (1, 15, MobileMoves.MistypeReceiptAsync),
                (1, 19, MobileMoves.PayTwiceAsync), (1, 25, WalletMoves.RepayTwoLoansAsync),
                (2, 2, LendingMoves.AbandonPayoutAsync), (2, 16, SheetMoves.MeetWithoutSheetAsync)),
            Story.Of(12, (1, 15, CapitalMoves.InvestAsync), (1, 15, LendingMoves.LendAsync),
                (1, 19, GroupMoves.FormAsync), (1, 25, CostMoves.OverspendAsync), (1, 25, CostMoves.WriteOffAsync),
                (2, 2, OfficeMoves.CloseMonthAsync)),
        ];
        await using var node = new SimulatedNode();
        var failed = (await node.PlayAsync(stories)).FindAll(play => play.Failure is not null);
        Assert.True(failed is [], string.Join("\n\n", failed));
    }

    private static int SeedOfFlatLoanWithRebate() => Enumerable.Range(1, 1_000).First(seed =>
        OfficeMoves.AnyTerms(new(seed)) is
        { Type: LoanType.Flat, PeriodUnit: PeriodUnit.Month, EarlySettlementRebate: EarlySettlementRebate.ProRata });
}
