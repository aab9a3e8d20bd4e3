using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Actors.Tests.Accounting.AccrualTests;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Accounting;

/// <summary>Only the borrower's money improves a class or the share at risk.</summary>
public sealed class RiskTests
{
    private static readonly DateOnly NextFebruary = new(2028, 2, 29);

    private static readonly LoanTerms Capitalising = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(24),
        GracePeriod = 12,
        GraceMode = GraceMode.Capitalise,
    };

    [Theory]
    [InlineData(3, 10, 56)]
    [InlineData(8, 1, 365)]
    [InlineData(2, 14, 27)]
    public void Days_late_count_on_through_new_plans(int month, int day, int everyDays)
    {
        var loan = Unpaid();
        for (var on = Day(month, day); on < NextFebruary; on = on.AddDays(everyDays))
            Assert.True(loan.On(on).Try(loan.Story.Plan(Flat, 6)));
        Assert.Equal((60_000m, 0), (ProvisionOf(loan.On(NextFebruary)), loan.Of(Interest)));
    }

    [Fact]
    public void Instalments_that_are_paid_ahead_keep_a_plan_only_when_three_have_fallen_due()
    {
        var loan = Unpaid().On(new(2028, 3, 1));
        Assert.True(loan.Try(loan.Story.Plan(Flat with { InterestRate = RateE4.FromPercent(1), GracePeriod = 3 }, 12)));
        loan.Pay("three", "3750");
        Assert.Equal((60_000m, 100), (ProvisionOf(loan.On(new(2028, 5, 31))), RiskOf(loan).AtRiskPercent));
        Assert.Equal((600m, 0), (ProvisionOf(loan.On(new(2028, 6, 1))), RiskOf(loan).AtRiskPercent));
    }

    [Fact]
    public void Paused_days_count()
    {
        var loan = Unpaid();
        Assert.True(loan.Try(Pause(loan, Day(2, 15))));
        Assert.Equal((0, 100), (RiskOf(loan.On(Day(3, 17))).AtRiskPercent, RiskOf(loan.On(Day(3, 18))).AtRiskPercent));
        Assert.Equal(60_000, ProvisionOf(loan.On(NextFebruary)));
    }

    [Fact]
    public void Days_off_that_are_declared_later_hide_at_most_a_week()
    {
        var loan = Unpaid();
        for (var month = 2; month <= 4; month++)
            Assert.True(loan.On(Day(month, 15)).Try(
                loan.Story.End(Day(month, 15)) with { NextWorkingOn = Day(month + 1, 15) }));
        Assert.Equal(0, loan.Loan.DaysPastDue);
        Assert.Equal(100, RiskOf(loan).AtRiskPercent);
        var lateness = Lateness.Of(loan.Loan.Account!, loan.Today);
        Assert.Equal((false, true), (lateness.IsAtRiskOn(Day(3, 24)), lateness.IsAtRiskOn(Day(3, 25))));
    }

    [Fact]
    public void What_a_late_fee_has_left_unpaid_is_late_from_the_end_of_the_plan()
    {
        var loan = BookedLoan.Lent(Flat with { Penalty = new() { LateFee = Kesh("250") } }, "12000", 3, Day(1, 15));
        foreach (var day in (DateOnly[])[Day(2, 25), Day(3, 15), Day(4, 15)])
            loan.On(day).Pay($"in-{day.Month}", "4120");
        Assert.Equal(
            (Kesh("0"), Kesh("250")), (RiskOf(loan.On(Day(5, 15))).AtRisk, RiskOf(loan.On(Day(5, 16))).AtRisk));
    }

    [Theory]
    [InlineData(15, 0)]
    [InlineData(400, 0)]
    [InlineData(0, 11_000_00)]
    public void No_tolerance_hides_a_loan_that_is_44_days_late(int days, long cents)
    {
        var loan = Unpaid(Flat with { ToleranceDays = days, ToleranceMinorUnits = cents }).On(Day(3, 31));
        Assert.Equal((15_000m, 100), (ProvisionOf(loan), RiskOf(loan).AtRiskPercent));
    }

    [Theory]
    [InlineData(7, 3_000)]
    [InlineData(8, 15_000)]
    [InlineData(29, 15_000)]
    [InlineData(43, 30_000)]
    [InlineData(85, 60_000)]
    public void A_weekly_loan_is_classed_by_its_missed_instalments(int daysLate, int provision)
    {
        var loan = BookedLoan.Lent(Flat with { PeriodUnit = PeriodUnit.Week }, "60000", 26, Day(1, 15));
        Assert.Equal(provision, ProvisionOf(loan.On(Day(1, 22).AddDays(daysLate))));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    [InlineData(1, 2)]
    public void Missed_instalments_must_rise_from_class_to_class(int at, int count)
    {
        var rows = ProvisionTable.Kenya.Classes;
        Assert.NotNull(new ProvisionTable(rows.SetItem(at, rows[at] with { FromInstalments = count }), 31).Fault());
    }

    [Fact]
    public void Capitalised_interest_of_a_bad_loan_is_not_income_even_at_the_write_off()
    {
        var loan = Capitalised();
        Assert.Equal((0, 100_000m, 112_616.24m), (loan.Of(Interest), ProvisionOf(loan), loan.Of(Loans)));
        Assert.Equal(Kesh("112616.24"), RiskOf(loan).Principal);
        loan.Loan = loan.Story.WriteOff(loan.On(new(2029, 11, 1)).Loan, loan.Today);
        Assert.Equal((0, 100_000m, 0), (loan.Of(Interest), loan.Of(Losses), loan.Of(Suspended)));
        Assert.True(loan.On(new(2029, 12, 1)).Try(loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today)));
        Assert.Equal((0, 0), (loan.Of(Interest), loan.Of(Losses)));
    }

    [Fact]
    public void A_month_of_the_earlier_rules_keeps_its_figures_and_the_next_one_takes_the_difference()
    {
        var (loan, end) = (Capitalised().On(new(2028, 10, 2)), new DateOnly(2028, 9, 30));
        loan.Close(end);
        loan.Calendar = loan.Calendar with { Closings = [loan.Calendar.Closings[0] with { HasEarlierRules = true }] };
        Assert.Equal((-12_616.24m, -112_616.24m), (loan.Of(Interest, end), loan.Of(Allowance, end)));
        Assert.Equal(12_616.24m, loan.Of(Interest, from: end.AddDays(1)));
    }

    [Fact]
    public void A_write_off_is_at_risk_for_twelve_months_less_what_comes_back()
    {
        var loan = Unpaid().On(Day(9, 15));
        loan.Loan = loan.Story.WriteOff(loan.Loan, loan.Today);
        loan.Pay("recovery", "10600");
        Assert.Equal(new(Kesh("0"), Kesh("50000"), Kesh("50000")), RiskOf(loan.On(new(2028, 8, 31))));
        Assert.Equal(0, RiskOf(loan.On(new(2028, 9, 1))).AtRiskPercent);
    }

    [Fact]
    public void Waived_principal_is_at_risk_like_a_write_off_and_the_rest_stays_late()
    {
        var loan = Unpaid(Flat with { InterestRate = RateE4.Zero }).On(Day(4, 1));
        Assert.True(loan.Try(loan.Story.Correct(
            new(CorrectionKind.Waive) { Charge = WaivedCharge.Principal, Amount = Kesh("20000") }, loan.Today)));
        Assert.Equal(new(Kesh("40000"), Kesh("20000"), Kesh("60000")), RiskOf(loan));
        Assert.Equal(10_000, ProvisionOf(loan));
    }

    [Fact]
    public void The_share_includes_write_offs_on_both_sides_and_is_rounded_up() =>
        Assert.Equal(14, new PortfolioRisk(Kesh("320000"), Kesh("16000"), Kesh("46000")).AtRiskPercent);

    [Fact]
    public void No_order_of_pauses_new_plans_and_write_offs_lowers_what_is_at_risk()
    {
        for (var story = 0; story < 27; story++)
        {
            var loan = Unpaid().On(Day(9, 1));
            foreach (var step in (int[])[story % 3, story / 3 % 3, story / 9])
            {
                loan.On(loan.Today.AddDays(20)).Try(step switch
                {
                    0 => Pause(loan, Day(2, 1)),
                    1 => loan.Story.Plan(Flat, 6),
                    _ => new LoanCommands.ProposeWriteOff(Id, loan.Story.NextId, Admin, loan.Today, "gone"),
                });
                Assert.Equal(Kesh("60000"), RiskOf(loan).AtRisk);
            }
        }
    }

    private static BookedLoan Unpaid(LoanTerms? terms = null) => BookedLoan.Lent(terms ?? Flat, "60000", 6, Day(1, 15));

    private static BookedLoan Capitalised()
    {
        var loan = BookedLoan.Lent(Flat, "100000", 6, Day(1, 15)).On(new(2028, 3, 1));
        Assert.True(loan.Try(loan.Story.Plan(Capitalising, 24)));
        return loan.On(new(2028, 9, 1));
    }

    private static LoanCommands.ProposeCorrection Pause(BookedLoan loan, DateOnly from) =>
        loan.Story.Pause(from, from.AddYears(1));

    private static PortfolioRisk RiskOf(BookedLoan loan) =>
        PortfolioRisk.Of(loan.Loan.Account!.Currency, Exposure.Of(loan.Loan.Account), loan.Today);

    /// <summary>The allowance in the accounts, which must be what investors are shown.</summary>
    private static decimal ProvisionOf(BookedLoan loan)
    {
        var account = loan.Loan.Account!;
        var shown = loan.Calendar.Table.ProvisionOf(account.Currency, Exposure.Of(account), loan.Today);
        Assert.Equal(-loan.Of(Allowance), shown.MinorUnits / 100m);
        return -loan.Of(Allowance);
    }
}
