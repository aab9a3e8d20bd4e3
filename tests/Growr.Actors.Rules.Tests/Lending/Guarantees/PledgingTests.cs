using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A loan of 60,000 takes guarantees from the pledges of its group.</summary>
public sealed class PledgingTests
{
    private readonly GuaranteedLoan _loan = new(security: new(1, RateE4.FromPercent(100)));

    [Theory]
    [InlineData(0, 8571, 3)]
    [InlineData(70, 6000, 0)]
    [InlineData(200, 17142, 6)]
    public void Seven_pledges_cover_equal_parts_of_what_the_project_asks_or_of_the_whole_loan(
        int cover, int part, int oddCoins)
    {
        var loan = new GuaranteedLoan(security: new(1, RateE4.FromPercent(cover)));
        loan.Do(Take(loan, [.. Enumerable.Repeat("20000", 7)]));
        Assert.Equal(Enumerable.Range(0, 7).Select(at => Kesh($"{part + (at < oddCoins ? 1 : 0)}")), Signed(loan));
        Assert.Null(loan.Security.Shortfall);
    }

    [Theory]
    [InlineData(4, 100)]
    [InlineData(8, 100)]
    [InlineData(12, 70)]
    public void A_group_can_borrow_all_that_it_has_pledged(int members, int cover)
    {
        var rooms = Enumerable.Repeat(Kesh($"{600 * cover}"), members).ToArray();
        foreach (var borrower in Enumerable.Range(0, members))
        {
            var loan = new GuaranteedLoan(security: new(1, RateE4.FromPercent(cover)));
            loan.Do(new TakePledges(Id, loan.NextId, Borrower,
            [
                .. from member in Enumerable.Range(0, members)
                   where member != borrower
                   select new OfferedPledge($"{member}", Hash, rooms[member], Number: null),
            ]));
            foreach (var guarantee in loan.Security.Guarantees)
                rooms[int.Parse(guarantee.Guarantor!, provider: null)] -= guarantee.Figures.Amount;
        }
        Assert.All(rooms, room => Assert.True(room.IsZero));
    }

    [Fact]
    public void A_pledge_without_room_for_its_part_is_left_out()
    {
        Assert.Contains("enough room", _loan.Refusal(Take(_loan, "30000", "29999", "19999")));
        _loan.Do(Take(_loan, "14999", "20000", "50000", "20000"));
        Assert.Equal(Enumerable.Repeat(Kesh("20000"), 3), Signed(_loan));
    }

    [Fact]
    public void At_most_thirty_pledges_are_taken_and_those_with_most_room()
    {
        _loan.Do(Take(_loan, [.. Enumerable.Range(0, 40).Select(extra => $"{5000 + extra}")]));
        Assert.Equal(Enumerable.Repeat(Kesh("2000"), 30), Signed(_loan));
        Assert.DoesNotContain(_loan.Security.Guarantees, guarantee => guarantee.Guarantor == "sealed:9");
    }

    [Fact]
    public void The_payout_waits_until_each_member_was_told()
    {
        _loan.Do(Take(_loan, "40000", "40000")).Agreed();
        Assert.Contains("has not been told", _loan.Refusal(_loan.Order));
        _loan.Tell().Do(_loan.Order);
        Assert.Contains("until the payout", _loan.Refusal(Take(_loan, "40000")));
    }

    [Fact]
    public void A_withdrawal_raises_no_part_until_the_loan_is_spread_again_and_the_others_are_told()
    {
        _loan.Do(Take(_loan, "40000", "40000", "40000")).Tell().Do(_loan.Withdraw(2));
        Assert.Contains("needs 20000.00 KES more", _loan.Security.Shortfall!.Message);

        _loan.Do(Again(1, 2, 3));
        Assert.Equal([Kesh("30000"), Kesh("30000")], Signed(_loan));
        Assert.Equal((GuarantorNews.Pledged, GuaranteeStatus.Withdrawn), (_loan[1].Untold!.News, _loan[2].Status));
        Assert.False(_loan.Tell().Try(Again(1, 3)));
    }

    [Fact]
    public void Guarantees_that_stay_lower_the_parts_of_the_others()
    {
        _loan.By("30000").Do(Take(_loan, "40000", "40000"));
        Assert.Equal([Kesh("30000"), Kesh("15000"), Kesh("15000")], Signed(_loan));
    }

    private static TakePledges Take(GuaranteedLoan loan, params string[] rooms) => new(Id, loan.NextId, Borrower,
        [.. rooms.Select((room, member) => new OfferedPledge($"sealed:{member}", Hash, Kesh(room), Number: null))]);

    private TakePledges Again(params int[] numbers) => new(Id, _loan.NextId, Borrower,
        [.. numbers.Select(number => new OfferedPledge(_loan[number].Guarantor!, Hash, Kesh("40000"), number))]);

    private static IEnumerable<Money> Signed(GuaranteedLoan loan) =>
        from guarantee in loan.Security.Guarantees
        where guarantee.Status == GuaranteeStatus.Signed
        select guarantee.Figures.Amount;
}
