using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>What guarantors were told and asked outlasts a payout that is entered again.</summary>
public sealed class CorrectedPayoutTests
{
    private static readonly DateOnly AskedOn = new(2026, 3, 20);

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_demand_keeps_its_amount_and_its_days_and_nothing_is_told_twice(int daysLater)
    {
        var loan = Asked().Until(new(2026, 4, 20));

        var amina = Correct(loan, PaidOutOn.AddDays(daysLater))[Amina];

        Assert.Equal((Kesh("5501"), AskedOn), (amina.Figures.Due, amina.Figures.DueSince));
        Assert.Equal((AskedOn.AddDays(30), null), (amina.Figures.PayBy, amina.Untold));
        Assert.Null(loan.Until(loan.Today.AddDays(1), tells: false)[Amina].Untold);
        Assert.Equal(Kesh("8252"), loan.Agree(loan.Demand)[Amina].Figures.Due);
    }

    [Theory]
    [InlineData(0, 10, "5501")]
    [InlineData(10, 0, "8252")]
    public void A_demand_asks_for_what_was_overdue_on_its_day_after_the_right_payout(int wrong, int right, string due)
    {
        var askedOn = PaidOutOn.AddMonths(3).AddDays(5);
        var (careful, careless) = (PaidOutAfter(right), PaidOutAfter(wrong));
        foreach (var loan in (GuaranteedLoan[])[careful, careless])
            loan.Until(askedOn).Agree(loan.Demand).Tell().After(10);

        Correct(careless, PaidOutOn.AddDays(right));

        Assert.Equal(Kesh(due), careless[Amina].Figures.Due);
        Assert.Equal(GuarantorNews.Demanded, careless[Amina].Untold?.News);
        Assert.All([Amina, Beth], number => Assert.Equal(careful[number].Figures, careless[number].Figures));
    }

    [Fact]
    public void A_demand_counts_the_money_that_had_come_before_it_even_if_that_has_bounced_since()
    {
        var (careful, careless) = (PaidOutAfter(0), PaidOutAfter(10));
        var (paidOn, askedOn) = (PaidOutOn.AddDays(20), PaidOutOn.AddMonths(3).AddDays(5));
        foreach (var loan in (GuaranteedLoan[])[careful, careless])
        {
            var cheque = loan.Until(paidOn).Pay("1000");
            loan.Until(askedOn).Agree(loan.Demand).After(5).Bounce(cheque);
        }

        Correct(careless, PaidOutOn);

        Assert.Equal(careful[Amina].Figures, careless[Amina].Figures);
        Assert.True(careless[Amina].Figures.Due < careless[Amina].Figures.Overdue);
    }

    [Fact]
    public void News_that_was_not_told_still_waits()
    {
        var loan = Late();
        Assert.Equal(GuarantorNews.Demanded, Correct(loan.Agree(loan.Demand), PaidOutOn)[Amina].Untold?.News);
    }

    [Fact]
    public void A_demand_ends_if_the_loan_could_not_have_been_thirty_days_late_on_its_day()
    {
        var amina = Correct(Asked(), PaidOutOn.AddDays(20))[Amina];
        Assert.Equal((Kesh("0"), false, GuarantorNews.Lapsed),
            (amina.Figures.Due, amina.WasDemanded, amina.Untold?.News));
    }

    [Fact]
    public void A_payout_that_came_back_leaves_no_demand()
    {
        var loan = Asked();
        loan.Do(new ReverseDisbursement(Id, loan.NextId, Admin, new("out"), "bounced")).PaidOut("again");
        Assert.Equal((false, GuarantorNews.PaidOut), (loan[Amina].WasDemanded, loan[Amina].Untold?.News));
    }

    [Fact]
    public void She_who_has_signed_for_a_place_still_gets_it_and_lowers_no_share()
    {
        const int Chebet = 3;
        var loan = Running();
        loan.Do(loan.Name("30000") with { Replaces = Amina }).Do(loan.Sign(Chebet));

        Correct(loan, PaidOutOn).Agree(loan.Release(Amina));

        Assert.Equal((GuaranteeStatus.Running, Kesh("30000")), (loan[Chebet].Status, loan[Chebet].Figures.Exposure));
    }

    private static GuaranteedLoan Late() =>
        new GuaranteedLoan().By("30000").By("30000").Agreed().PaidOut().Until(AskedOn);

    private static GuaranteedLoan PaidOutAfter(int days) =>
        new GuaranteedLoan().By("30000").By("30000").Agreed().After(days).PaidOut();

    private static GuaranteedLoan Asked()
    {
        var loan = Late();
        return loan.Agree(loan.Demand).Tell();
    }

    private static GuaranteedLoan Correct(GuaranteedLoan loan, DateOnly paidOutOn) => loan
        .Do(new ReverseDisbursement(Id, loan.NextId, Admin, new("out"), "wrong") { EnteredWrongly = true })
        .Do(loan.Story.PayOut("again") with { Amount = loan.Loan.Contract!.Payout, On = paidOutOn });
}
