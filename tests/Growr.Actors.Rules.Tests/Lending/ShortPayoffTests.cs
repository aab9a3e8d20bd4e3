using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>The loan is 24,000, flat at 24 % for a year: 2,480 a month.</summary>
public sealed class ShortPayoffTests
{
    private static readonly DateOnly FirstDueOn = PaidOutOn.AddMonths(1);

    private static readonly LoanTerms ProRata = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.FromPercent(24),
        EarlySettlementRebate = EarlySettlementRebate.ProRata,
    };

    private readonly LoanStories _stories = new();

    [Fact]
    public void The_rest_is_due_on_the_next_due_date()
    {
        var loan = LoanViews.Of(Pay(Lent(ProRata), Kesh("24380"), FirstDueOn));
        Assert.Equal((9, Kesh("100")), (loan.AgreementVersion, loan.OutstandingAmount));
        Assert.Equal((FirstDueOn.AddMonths(1), Kesh("100")), (loan.NextDue!.On, loan.NextDue.Amount));
    }

    [Theory]
    [InlineData(EarlySettlementRebate.ProRata, true)]
    [InlineData(EarlySettlementRebate.ProRata, false)]
    [InlineData(EarlySettlementRebate.Actuarial, true)]
    [InlineData(EarlySettlementRebate.Actuarial, false)]
    public void A_shortfall_stays_what_it_is_on_any_day_and_under_any_grace(EarlySettlementRebate rebate, bool isNew)
    {
        if (!isNew)
            _stories.WithEarlierBeginnings();
        foreach (var grace in Enum.GetValues<GraceMode>())
            for (var on = PaidOutOn; on < PaidOutOn.AddYears(1); on = on.AddDays(23))
            {
                var loan = Lent(ProRata with { EarlySettlementRebate = rebate, GracePeriod = 2, GraceMode = grace });
                loan = Pay(loan, Kesh("9000"), on);
                loan = Pay(loan, loan.Account!.PayoffOn(on) - Kesh("100"), on);
                var account = loan.Account!;
                Assert.All(
                    [account.Outstanding, account.PayoffOn(on), account.PayoffOn(on.AddDays(400))],
                    owed => Assert.Equal(Kesh("100"), owed));
                Assert.Equal(LoanStatus.Repaid, Pay(loan, Kesh("100"), on.AddDays(1)).Status);
            }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public void Instalments_that_are_paid_as_planned_earn_no_rebate(int daysEarly)
    {
        var loan = Lent(ProRata);
        for (var month = 1; month <= 11; month++)
            loan = Pay(loan, Kesh("2500"), PaidOutOn.AddMonths(month).AddDays(-daysEarly));
        Assert.Equal(Kesh("2260"), loan.Account!.Outstanding);
    }

    [Theory]
    [InlineData("22000", "7760")]
    [InlineData("22001", "2479")]
    public void The_rest_must_be_less_than_one_instalment(string paid, string left) =>
        Assert.Equal(Kesh(left), Pay(Lent(ProRata), Kesh(paid), FirstDueOn).Account!.Outstanding);

    [Fact]
    public void A_bounce_takes_the_rebate_back_and_a_new_plan_does_not()
    {
        var loan = Pay(Lent(ProRata), Kesh("24380"), FirstDueOn);
        Assert.Equal(Kesh("29760"), loan.Account!.Reverse(loan.Receipts.Keys.Single()).Outstanding);
        var replanned = _stories.Replanned(loan, ProRata, 2, FirstDueOn.AddDays(9));
        Assert.Equal(Kesh("104"), replanned.Account!.Outstanding);
    }

    [Fact]
    public void A_running_loan_gets_its_missed_rebate_without_becoming_late_or_changing_a_closed_month()
    {
        var books = new BookedLoan(PaidOutOn) { Story = _stories.WithEarlierBeginnings(), Loan = Lent(ProRata) };
        books.On(FirstDueOn);
        books.Loan = books.Story.StoredRepayment(books.Loan, "short", Kesh("24380"), FirstDueOn);
        Assert.Equal(Kesh("5380"), books.Loan.Account!.Outstanding);
        Assert.Equal(DateOnly.MinValue, LoanDays.NextChangeOn(books.Loan));
        var february = new DateOnly(2026, 2, 28);
        books.Begin(february.AddDays(1));
        books.Close(february);
        var closed = books.Journal(february);

        var loan = LoanViews.On(books.On(new(2026, 7, 1)).Loan, books.Today);
        Assert.Equal((Kesh("100"), Kesh("5280"), 0), (loan.OutstandingAmount, loan.Lowered, loan.DaysPastDue));
        Assert.Equal(100, books.Of(LedgerAccount.Loans));
        Assert.Equal(closed, books.Journal(february));
    }

    [Fact]
    public void A_small_prepayment_lowers_only_the_next_instalment_and_the_last()
    {
        var loan = Lent(ProRata with { Type = LoanType.Declining, PrepaymentMode = PrepaymentMode.ReduceInstalment });
        var after = Pay(loan, Kesh("1000"), PaidOutOn.AddDays(5)).Account!.Instalments;
        var lowered = loan.Account!.Instalments.Where(row => after[row.Number - 1].Outstanding < row.Outstanding);
        Assert.Equal([1, 12], lowered.Select(row => row.Number));
    }

    private Loan Lent(LoanTerms terms) => _stories.Lent(terms, "24000", 12, PaidOutOn);

    private Loan Pay(Loan loan, Money amount, DateOnly on) =>
        _stories.Do(loan, _stories.Repay($"p{loan.Receipts.Count}", amount.ToDecimalString(), on));
}
