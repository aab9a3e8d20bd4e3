using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Tests.Lending;

public sealed class MonthlyBurdenTests
{
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly DateOnly Start = new(2026, 1, 15);

    // 1,200.00 without interest in 12 instalments of 100.00.
    [Theory]
    [InlineData(PeriodUnit.Month, 1, "100.00")]
    [InlineData(PeriodUnit.Month, 3, "33.34")]
    [InlineData(PeriodUnit.Week, 1, "433.34")]
    [InlineData(PeriodUnit.Week, 2, "216.67")]
    [InlineData(PeriodUnit.Day, 1, "3041.67")]
    [InlineData(PeriodUnit.Day, 10, "304.17")]
    public void An_instalment_is_spread_over_its_period(PeriodUnit unit, int every, string burden) =>
        Assert.Equal(Money.Parse(burden, Kes), Burden(Terms with { PeriodUnit = unit, PeriodEvery = every }));

    [Fact]
    public void The_heaviest_instalment_counts() =>
        Assert.Equal(Money.Parse("124.00", Kes), Burden(Terms with { Type = LoanType.EqualPrincipal, InterestRate = RateE4.FromPercent(24) }));

    [Theory]
    [InlineData(PeriodUnit.Month, "124.00")]
    [InlineData(PeriodUnit.Week, "457.60")]
    public void A_loan_due_in_one_sum_is_spread_over_all_of_it(PeriodUnit unit, string burden) =>
        Assert.Equal(Money.Parse(burden, Kes), Burden(Terms with { Type = LoanType.Bullet, InterestRate = RateE4.FromPercent(24), PeriodUnit = unit }));

    [Fact]
    public void A_balance_paid_as_one_likes_is_spread_over_all_of_it() =>
        Assert.Equal(Money.Parse("100.00", Kes), Burden(Terms with { RepaymentModel = RepaymentModel.AdHoc }));

    [Fact]
    public void Principal_at_the_end_is_saved_for_besides_the_interest_of_each_period()
    {
        var terms = Terms with { Type = LoanType.Bullet, BulletInterest = BulletInterest.EachPeriod, InterestRate = RateE4.FromPercent(24) };
        Assert.Equal(Money.Parse("124.00", Kes), Burden(terms));
        Assert.Equal(Money.Parse("180.00", Kes), Burden(terms with { DisbursementFeeFixed = Money.Parse("156.00", Kes), FeeMode = FeeMode.Add }));
    }

    [Fact]
    public void A_tiers_rate_makes_it_lighter_and_never_heavier()
    {
        var terms = Terms with { InterestRate = RateE4.FromPercent(24) };
        Assert.Equal(Money.Parse("124.00", Kes), Burden(terms));
        Assert.Equal(Money.Parse("112.00", Kes), Burden(terms, RateE4.FromPercent(12)));
        Assert.Equal(Money.Parse("124.00", Kes), Burden(terms, RateE4.FromPercent(36)));
    }

    private static LoanTerms Terms => new() { Type = LoanType.Flat, InterestRate = RateE4.Zero };

    private static Money Burden(LoanTerms terms, RateE4? priced = null) =>
        MonthlyBurden.Of(new LoanContract(terms, Money.Parse("1200.00", Kes), 12), Start, priced);
}
