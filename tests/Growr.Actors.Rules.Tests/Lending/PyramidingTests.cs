using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>The agreement charges a late fee once for each late payment.</summary>
public sealed class PyramidingTests
{
    private static readonly DateOnly On = new(2027, 1, 15);
    private readonly LoanStories _stories = new();

    [Theory]
    [InlineData(LoanType.Declining, "48000", 0)]
    [InlineData(LoanType.Declining, "48000", 3)]
    [InlineData(LoanType.Flat, "48000", 3)]
    [InlineData(LoanType.Flat, "1200", 0)]
    [InlineData(LoanType.Flat, "1200", 3)]
    public void One_late_instalment_costs_one_fee(LoanType type, string amount, int daysEarly)
    {
        var loan = Lent(type, amount);
        foreach (var paid in Payments(loan, daysEarly))
        {
            loan = _stories.Do(loan, _stories.Repay(paid.Payment.Value, paid.Amount.ToDecimalString(), paid.On));
            Assert.Equal(Kesh("250"), loan.Account!.AdvanceTo(paid.On.AddDays(9)).Penalties);
        }
        Assert.All(LoanViews.Of(loan).Schedule[1..], line => Assert.Equal(0, line.DaysPastDue));
        Assert.Null(loan.Lowered);
    }

    [Fact]
    public void The_fee_stays_due_and_is_overdue_when_the_plan_has_ended()
    {
        var loan = Paid(Lent(), ("6960", On.AddMonths(1).AddDays(1)), ("6960", On.AddMonths(2)));
        Assert.Equal((Kesh("250"), 0),
            (LoanViews.Of(loan).AmountDue, loan.Account!.ArrearsOn(On.AddMonths(3)).DaysPastDue));
        var arrears = Paid(loan, ("41760", On.AddMonths(3))).Account!.ArrearsOn(On.AddMonths(8).AddDays(5));
        Assert.Equal((Kesh("250"), 5), (arrears.Total, arrears.DaysPastDue));
    }

    [Theory]
    [InlineData("6960")]
    [InlineData("7210")]
    public void An_instalment_that_is_short_by_itself_still_costs_a_fee(string first)
    {
        var loan = Paid(Lent(), (first, On.AddMonths(1).AddDays(1)), ("6959", On.AddMonths(2)));
        Assert.Equal(Kesh("500"), loan.Account!.AdvanceTo(On.AddMonths(3)).Penalties);
    }

    [Fact]
    public void A_running_loan_gets_back_what_an_earlier_release_overcharged()
    {
        _stories.WithEarlierBeginnings();
        var (loan, today) = (Lent(LoanType.Declining), On.AddMonths(8).AddDays(1));
        loan = Payments(loan, 0).Aggregate(loan, AsReleased);
        loan = loan with { Account = loan.Account!.AdvanceTo(today) };
        Assert.Equal((Kesh("2000"), Kesh("250")), (loan.Account.Penalties, loan.Account.PayoffOn(today)));
        Assert.Equal(DateOnly.MinValue, LoanDays.NextChangeOn(loan));
        var lowered = _stories.Do(loan, _stories.End(today));
        Assert.Equal((Kesh("250"), Kesh("1750")), (lowered.Account!.Outstanding, LoanViews.Of(lowered).Lowered));
        _stories.Unchanged(lowered, _stories.End(today));
    }

    [Fact]
    public void A_repaid_loan_gets_it_back_as_credit()
    {
        _stories.WithEarlierBeginnings();
        var (loan, today) = (Lent(LoanType.Declining), On.AddMonths(8).AddDays(1));
        loan = AsReleased(Payments(loan, 0).Aggregate(loan, AsReleased), new(today, new("fees"), Kesh("2000")));
        loan = _stories.Stored(loan, meta => new LoanRepaid(meta, new(Id.Key), today, Kesh("0")));
        Assert.Equal((Kesh("0"), DateOnly.MinValue), (loan.Account!.CreditBalance, LoanDays.NextChangeOn(loan)));

        loan = _stories.Do(loan, _stories.End(today.AddYears(1)));
        Assert.Equal((LoanStatus.Repaid, Kesh("1750"), Kesh("1750")),
            (loan.Status, loan.Account!.CreditBalance, loan.Lowered));
        Assert.Null(LoanDays.NextChangeOn(loan));
    }

    private Loan AsReleased(Loan loan, AccountFact.Repaid paid) =>
        _stories.StoredRepayment(loan, paid.Payment.Value, paid.Amount, paid.On);

    private Loan Lent(LoanType type = LoanType.Flat, string amount = "48000") => _stories.Lent(
        new()
        {
            Type = type,
            InterestRate = RateE4.FromPercent(24),
            Penalty = new() { LateFee = Kesh("250"), AfterDays = 0, Cap = RateE4.FromPercent(50) },
        },
        amount, 8, On);

    private Loan Paid(Loan loan, params (string Amount, DateOnly On)[] payments) => payments.Aggregate(
        loan, (one, paid) => _stories.Do(one, _stories.Repay($"p{paid.On.DayNumber}", paid.Amount, paid.On)));

    private static IEnumerable<AccountFact.Repaid> Payments(Loan loan, int daysEarly) =>
        loan.Account!.Instalments.Select(one => new AccountFact.Repaid(
            one.PayBy.AddDays(one.Number == 1 ? 1 : -daysEarly), new($"p{one.Number}"), one.Total));
}
