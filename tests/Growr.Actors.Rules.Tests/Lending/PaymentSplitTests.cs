using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>Where a payment on <see cref="SixInstalments"/> goes. A deposit is 200 with each instalment.</summary>
public sealed class PaymentSplitTests
{
    private static readonly LoanTerms Community = WithLateFee with { RiskDepositRate = RateE4.FromPercent(10) };
    private static readonly LoanTerms Rebated = Flat with { EarlySettlementRebate = EarlySettlementRebate.ProRata };

    [Fact]
    public void Each_payment_names_only_its_own_part_of_the_deposit()
    {
        var account = Opened(Community)
            .Paid("a", "2320", Day(2, 15)).Paid("b", "2120", Day(3, 15)).Paid("c", "150", Day(3, 15));
        Assert.Equal([Kesh("200"), null, Kesh("150")],
            "abc".Select(key => account.Allocations[new($"{key}")].Deposited));
    }

    [Fact]
    public void A_payoff_repays_a_refund_that_is_owed_again_before_it_fills_the_deposit()
    {
        var account = Opened(Community).Add(new AccountFact.Returned(Day(2, 1), new("back"), Kesh("500"), false));
        account = account.Paid("all", "13320", Day(2, 15));
        Assert.Equal((Kesh("0"), Kesh("100")), (account.Outstanding, account.RiskDeposit));
    }

    [Theory]
    [InlineData("2420")]
    [InlineData("2520")]
    public void Money_that_a_waiver_frees_joins_the_deposit_of_its_payment(string paid)
    {
        var account = Opened(Community).Paid("p", paid, Day(2, 25)).Waiving(WaivedCharge.Penalty, "300", Day(2, 26));
        var allocation = account.Allocations[new("p")];
        Assert.Equal((Kesh("200"), Kesh(paid)), (allocation.Deposited, allocation.Total));
    }

    [Fact]
    public void Money_that_a_waiver_frees_joins_the_credit_of_its_payment()
    {
        var account = Opened(WithLateFee).Paid("p", "13120", Day(2, 25));
        account = account.Waiving(WaivedCharge.Penalty, "300", Day(2, 26));
        Assert.Equal(Kesh("400"), account.Allocations[new("p")].Credited);
    }

    [Fact]
    public void Money_that_a_waiver_frees_pays_the_rest_of_the_fee_first()
    {
        var terms = WithLateFee with { FeeMode = FeeMode.Add, DisbursementFeeFixed = Kesh("360") };
        var account = Opened(terms).Paid("p", "400", Day(2, 25)).Waiving(WaivedCharge.Penalty, "300", Day(2, 26));
        Assert.Equal([new(1, Kesh("0"), Kesh("360"), Kesh("40"), Kesh("0"))],
            account.Allocations[new("p")].Lines.ToArray());
    }

    [Theory]
    [InlineData(10, 10)]
    [InlineData(25, 15)]
    public void An_instalment_that_is_within_the_tolerance_as_a_whole_is_never_paid_late(int day, int countsOn)
    {
        var terms = Flat with { GracePeriod = 1, ToleranceMinorUnits = 15_000 };
        var account = Opened(terms).Paid("interest", "120", Day(2, day));
        Assert.Equal((Day(2, countsOn), true), (account.Instalments[0].PaidOn, account.IsOnTime));
    }

    [Fact]
    public void A_payoff_earns_the_rebate_also_while_a_cash_back_is_owed_again()
    {
        // Of 24 instalments of 620, two are due. The others lose their interest of 120.
        var contract = new LoanContract(Rebated with { CashBackRate = RateE4.FromPercent(6) }, Kesh("12000"), 24);
        var account = LoanAccount.Open(contract, PaidOutOn) with { CashBackPaidMinorUnits = 72_000 };
        Assert.Equal(Kesh("720"), account.Paid("all", "12240", Day(3, 15)).Outstanding);
    }

    [Theory]
    [InlineData("12120", "0")]
    [InlineData("12200", "80")]
    public void A_full_payoff_under_earlier_rules_earns_the_rebate_without_a_recount(string paid, string credit)
    {
        var story = new LoanStories().WithEarlierBeginnings();
        var loan = story.Lent(Rebated, "12000", 6, PaidOutOn);

        loan = story.Do(loan, story.Repay("all", paid, Day(2, 15)) with { AllowCredit = true });

        Assert.Equal((LoanStatus.Repaid, Kesh(credit)), (loan.Status, loan.Account!.CreditBalance));
        Assert.Empty(story.Events.OfType<LoanEvents.LoanRecounted>());
    }
}
