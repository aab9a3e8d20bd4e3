using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>What a waiver does to the instalments, payments and payoff of <see cref="SixInstalments"/>.</summary>
public sealed class WaivedInstalmentTests
{
    [Theory]
    [InlineData("2000", "120", 10)]
    [InlineData("2000", "20", 18)]
    [InlineData("2100", "20", 0)]
    public void An_instalment_is_late_until_no_more_than_the_tolerance_is_left(string paid, string waived, int days)
    {
        var account = Opened(Flat with { ToleranceMinorUnits = 5000 })
            .Paid("p", paid, Day(2, 15)).Waiving(WaivedCharge.Principal, waived, Day(2, 25));
        Assert.Equal(days, account.DaysPastDue(account.Instalments[0], Day(3, 5)));
    }

    [Fact]
    public void Paid_interest_is_freed_from_the_newest_instalment_and_its_payments_in_the_order_of_their_keys()
    {
        var account = Opened(Flat).Paid("a", "2120", Day(2, 15)).Paid("b", "60", Day(3, 15))
            .Paid("c", "2060", Day(3, 15)).Waiving(WaivedCharge.Interest, "60", Day(3, 16));
        Assert.Equal([1, 3, 2],
            "abc".Select(key => Assert.Single(account.Allocations[new($"{key}")].Lines).Instalment));
    }

    [Fact]
    public void A_waiver_of_release_1_2_frees_nothing_that_was_paid()
    {
        var waiver = new AccountFact.Waived(Day(2, 26), WaivedCharge.Penalty, Kesh("300"), 1) { IsOfUnpaidOnly = true };
        var account = Opened(WithLateFee).Paid("p", "2420", Day(2, 25)).Add(waiver);
        Assert.Equal((Kesh("0"), Kesh("10600")), (account.Waived, account.Outstanding));
    }

    [Fact]
    public void A_waiver_that_settles_a_flat_loan_early_earns_the_rebate()
    {
        var account = Opened(Flat with { EarlySettlementRebate = EarlySettlementRebate.ProRata })
            .Paid("first", "2120", Day(2, 15)).Waiving(WaivedCharge.Principal, "10000", Day(2, 15));
        Assert.Equal((Kesh("0"), Kesh("10000")), (account.Outstanding, account.WaivedPrincipal));
    }

    [Theory]
    [InlineData(false, "0")]
    [InlineData(true, "600")]
    public void A_waiver_of_release_1_2_earns_none(bool isOfThatRelease, string left)
    {
        var account = Opened(Flat with { EarlySettlementRebate = EarlySettlementRebate.ProRata })
            .Waiving(WaivedCharge.Principal, "12000", Day(2, 15));
        var last = new AccountFact.Waived(Day(2, 15), WaivedCharge.Interest, Kesh("120"), 2);
        Assert.Equal(Kesh(left), account.Add(last with { IsOfUnpaidOnly = isOfThatRelease }).Outstanding);
    }

    [Fact]
    public void Waived_interest_lowers_the_payoff_by_its_amount_and_leaves_the_rebate_alone()
    {
        var account = Opened(Flat with { EarlySettlementRebate = EarlySettlementRebate.Actuarial });
        var waived = account.Waiving(WaivedCharge.Interest, "120", Day(2, 25));
        Assert.Equal(Kesh("120"), account.PayoffOn(Day(2, 25)) - waived.PayoffOn(Day(2, 25)));
    }

    [Fact]
    public void A_waiver_does_not_move_before_the_new_plan_of_its_day()
    {
        var loan = Lent().On(Day(2, 15));
        loan.Pay("first", "2120");
        Assert.True(loan.Try(loan.Story.Plan(InterestFree, 5)));

        Assert.True(loan.Try(loan.Waiver(WaivedCharge.Principal, "1000")));

        var instalments = loan.Loan.Account!.Instalments;
        Assert.Equal((Kesh("2000"), Kesh("1000")), (instalments[1].Total, instalments[^1].Total));
    }
}
