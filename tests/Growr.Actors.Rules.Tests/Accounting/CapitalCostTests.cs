using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Funding;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Accounting;

/// <summary>25,000 of junior and 100,000 of senior capital at 12 % are lent on 1 January.</summary>
public sealed class CapitalCostTests
{
    private static readonly DateOnly First = new(2027, 1, 1), June = new(2027, 6, 30), Last = new(2027, 12, 31);

    [Fact]
    public void Yield_is_an_expense_as_time_passes_wherever_periods_are_cut()
    {
        var loan = Lent().On(Last);
        Assert.Equal((12_133.33m, -12_133.33m), (loan.Of(Yield), loan.Of(YieldOwed)));
        Assert.Equal(1_575.67m, -loan.Of(Interest) - loan.Of(Provisions) - loan.Of(Yield), precision: 0);
        Assert.Equal(12_133.33m, loan.Of(Yield, June.AddDays(9)) + loan.Of(Yield, from: June.AddDays(10)));
    }

    [Fact]
    public void A_loss_lowers_what_is_owed_to_investors_and_a_recovery_raises_it_again()
    {
        var loan = Lent().On(First.AddYears(3));
        loan.Loan = loan.Story.WriteOff(loan.Loan, loan.Today);
        Assert.Equal((100_000m, -100_000m, 0m),
            (loan.Of(LedgerAccount.Capital), loan.Of(InvestorLosses), loan.Of(YieldOwed)));
        loan.Pay("found", "60000");
        Assert.Equal(40_000m, loan.Of(LedgerAccount.Capital) + loan.Of(YieldOwed));
    }

    [Fact]
    public void Held_money_that_repays_a_loan_is_cash_of_the_project()
    {
        var loan = Lent().On(June);
        loan.Pay("moved", "60000");
        var past = loan.Past();
        var postings = new LoanPostings(
            past, loan.Calendar, payment => (payment.Value == "moved" ? null : LedgerAccount.Bank, null)).Until(June);
        Assert.Contains(postings.SelectMany(posting => posting.Lines), line => line.Account == LedgerAccount.Held);
        Assert.Equal(-65_000_00, LoanFunds.Of(past, postings, hasInvestors: true).Cash);
    }

    [Fact]
    public void A_junior_contract_is_owed_the_profit_that_senior_capital_leaves()
    {
        var loan = Lent(juniorIntent: "j").On(First.AddYears(1));
        loan.Pay("all", "140000");
        Assert.Equal(-15_000m, loan.Of(YieldOwed));
    }

    [Theory]
    [InlineData(0, 2_500)]
    [InlineData(20, 0)]
    public void Cash_back_accrues_while_a_loan_is_on_time(int daysLate, int owed)
    {
        var loan = Lent(cashBackPercent: 2).On(First.AddDays(73));
        Assert.Equal(500m, loan.Of(CashBack));
        loan.On(First.AddYears(1).AddDays(daysLate)).Pay("all", "140000");
        Assert.Equal(-owed, loan.Of(CashBackOwed));
    }

    [Fact]
    public void Months_of_the_earlier_rules_keep_their_figures_and_one_posting_makes_up_for_them()
    {
        var loan = Lent().On(Last);
        loan.Close(June);
        loan.Calendar = loan.Calendar with { Closings = [loan.Calendar.Closings[0] with { HasEarlierRules = true }] };
        Assert.Equal((0m, 0m), (loan.Of(Yield, June), loan.Of(OwnCapital, June)));
        Assert.Equal(
            [
                new(Yield, Kes(6_000)), new(YieldOwed, Kes(-6_000)), new(LedgerAccount.Capital, Kes(25_000)),
                new PostingLine(OwnCapital, Kes(-25_000)),
            ],
            Assert.Single(loan.Postings(default, Last), one => one.On == June.AddDays(1)).Lines.ToList());
        Assert.Equal(12_133.33m, loan.Of(Yield));
    }

    [Theory, InlineData(0), InlineData(250)]
    public void A_deposit_covers_a_loss_from_the_write_off_on_whether_or_not_an_entry_has_used_it(int used)
    {
        var terms = new LoanTerms
        {
            Type = LoanType.Flat,
            InterestRate = RateE4.FromPercent(12),
            RiskDepositRate = RateE4.FromPercent(10),
        };
        var loan = BookedLoan.Lent(terms, "12000", 2, First).On(First.AddMonths(1));
        loan.Pay("half", "6720");
        loan.Loan = loan.Story.WriteOff(loan.On(Last).Loan, Last);
        loan.Capital = () =>
        {
            var accruals = new CapitalAccruals(
                loan.Calendar, new Dictionary<ProjectKey, FundingView>(), _ => new HashSet<FundingKey>());
            accruals.NoteDeposits(
                CapitalPostings.OfDepositsUsed(loan.Loan.Application!.ProjectKey, "entry", Last, Kes(used)));
            return accruals;
        };
        Assert.Equal((-600m, 0m, -600m),
            (loan.Of(Deposits, June), loan.Of(Deposits) + used, loan.Of(Recoveries) - used));
    }

    private static BookedLoan Lent(int cashBackPercent = 0, string? juniorIntent = null)
    {
        var (rate, cashBack) = (RateE4.FromPercent(12), RateE4.FromPercent(cashBackPercent));
        var loan = BookedLoan.Lent(
            new() { Type = LoanType.Bullet, InterestRate = rate, CashBackRate = cashBack }, "125000", 12, First);
        var senior = Source("senior", Tranche.Senior) with { InterestRate = rate, FundingMaxAmount = Kes(100_000) };
        var account = FundingAccount.Empty(Account).After(Register())
            .After(Register(senior with { LeverageFactor = FactorE4.Parse("4") }))
            .After(Fund("own", 25_000) with { ValueDate = First, IntentId = juniorIntent }).Run()
            .After(Pool.PayIn("s", 100_000) with { ValueDate = First }).Run().View();
        var invested = new Dictionary<ProjectKey, FundingView> { [loan.Loan.Application!.ProjectKey] = account };
        loan.Capital = () =>
        {
            var accruals = new CapitalAccruals(
                loan.Calendar, invested, _ => account.Rows.Select(one => one.Row.Key).ToHashSet());
            var own = account.Rows.RemoveAll(one => !CapitalPostings.IsOwn(one.Row));
            foreach (var posting in CapitalPostings.Of(invested.Keys.Single(), own, loan.Calendar.PresentRulesFrom))
                accruals.NoteOwn(posting);
            return accruals;
        };
        return loan;
    }
}
