using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>How much of <see cref="SixInstalments"/> can be waived, and for which day.</summary>
public sealed class WaiverLimitTests
{
    [Fact]
    public void On_the_day_of_the_payout_all_principal_can_be_waived_and_no_more()
    {
        var loan = Lent();
        Assert.Contains($"up to {Kesh("12000")}.", loan.Refusal(loan.Waiver(WaivedCharge.Principal, "12001")).Message);
        Assert.True(loan.Try(loan.Waiver(WaivedCharge.Principal, "12000")));
        Assert.Equal(Kesh("720"), loan.Loan.Account!.Outstanding);
    }

    [Fact]
    public void A_second_waiver_can_take_only_what_the_first_has_left()
    {
        var loan = Lent(WithLateFee).On(Day(2, 25));
        Assert.True(loan.Try(loan.Waiver(WaivedCharge.Penalty, "100")));
        Assert.Contains($"up to {Kesh("200")}.", loan.Refusal(loan.Waiver(WaivedCharge.Penalty, "201")).Message);
    }

    [Theory]
    [InlineData(15, "0")]
    [InlineData(15, "4240")]
    [InlineData(16, "4240")]
    public void Interest_can_be_waived_from_its_due_date_even_if_more_was_paid_ahead(int day, string paid)
    {
        var loan = Lent().On(Day(2, day));
        if (paid != "0")
            loan.Pay("ahead", paid, Day(2, 10));
        Assert.Contains($"up to {Kesh("120")}.", loan.Refusal(loan.Waiver(WaivedCharge.Interest, "121")).Message);
    }

    [Fact]
    public void Interest_that_a_write_off_has_made_due_can_be_waived_on_the_same_day()
    {
        var loan = Lent().On(Day(2, 25));
        Assert.True(loan.Try(loan.EarlyWriteOff()));
        Assert.True(loan.Try(loan.Waiver(WaivedCharge.Interest, "720")));
        Assert.Equal(Kesh("12000"), loan.Loan.Account!.Outstanding);
    }

    [Fact]
    public void On_the_day_of_the_payoff_all_the_principal_that_it_paid_can_still_be_waived()
    {
        var loan = Lent();
        loan.On(Day(2, 15)).Pay("first", "2120");
        loan.On(Day(3, 15)).Pay("rest", "10600");
        Assert.True(loan.Try(loan.Waiver(WaivedCharge.Principal, "10000")));
        Assert.Equal(Kesh("10000"), loan.Loan.Account!.CreditBalance);
    }

    [Theory]
    [InlineData(WaivedCharge.Principal, "100")]
    [InlineData(WaivedCharge.Penalty, "500")]
    public void Under_earlier_rules_only_principal_is_waived_as_the_present_ones_count_it(
        WaivedCharge charge, string most)
    {
        var loan = Overcharged();
        Assert.Contains($"up to {Kesh(most)}.", loan.Refusal(loan.Waiver(charge, "501")).Message);
    }

    [Fact]
    public void The_recount_that_a_waiver_of_principal_needs_has_the_day_of_that_waiver()
    {
        var loan = Overcharged();
        Assert.True(loan.Try(loan.Waiver(WaivedCharge.Principal, "100", Day(2, 24))));
        var recount = loan.Story.Events.OfType<LoanEvents.LoanRecounted>().Single();
        Assert.Equal((Day(2, 24), Kesh("300"), LoanStatus.Repaid), (recount.On, recount.Lowered, loan.Loan.Status));
    }

    /// <summary>200 were late. Earlier rules charged 500 for that, where today's allow 200. Then 300 were paid.
    /// </summary>
    private static BookedLoan Overcharged()
    {
        var story = new LoanStories().WithEarlierBeginnings();
        var loan = story.Lent(InterestFree with { Penalty = new() { LateFee = Kesh("500") } }, "12000", 1, PaidOutOn);
        loan = story.StoredRepayment(loan, "most", Kesh("11800"), Day(2, 15));
        return new(Day(2, 25)) { Story = story, Loan = story.StoredRepayment(loan, "more", Kesh("300"), Day(2, 24)) };
    }
}
