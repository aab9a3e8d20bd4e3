using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>The loan is 60,000, flat at 24 % for a year, and its first instalment is paid.</summary>
public sealed class UndoingTests
{
    private static readonly DateOnly On = PaidOutOn.AddMonths(1);

    private static readonly LoanTerms Flat = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.FromPercent(24),
        Penalty = new() { LateFee = Kesh("200") },
    };

    private readonly BookedLoan _books = Lent();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_undone_plan_leaves_the_loan_of_an_office_that_never_made_it(bool isClosed)
    {
        var twin = Lent();
        var february = new DateOnly(2026, 2, 28);
        Replan(rate: 2);
        foreach (var books in new[] { _books, twin })
            books.On(On.AddMonths(1)).Pay("second", "6200");
        if (isClosed)
            _books.Close(february);
        var expected = (isClosed ? _books : twin).Journal(february);

        Assert.True(_books.Try(Proposal(new(CorrectionKind.UndoPlan))));
        Assert.Equal(expected, _books.Journal(february));
        var loan = LoanViews.Of(_books.Loan);
        Assert.Equal(Kesh("62000"), loan.OutstandingAmount);
        Assert.False(loan.IsRescheduledNotCured || Lateness.Of(_books.Loan.Account!, On).IsAtRiskOn(On));
        Assert.All([LedgerAccount.Loans, LedgerAccount.Interest], kept => Assert.Equal(twin.Of(kept), _books.Of(kept)));
        Assert.Contains("first schedule", RefusalOf(new(CorrectionKind.UndoPlan)));
    }

    [Theory]
    [InlineData("5000", 7, "0")]
    [InlineData("5000", 8, "200")]
    [InlineData("4000", 0, "200")]
    public void A_borrower_who_has_kept_an_undone_plan_has_a_week_for_the_rest(string paid, int days, string fee)
    {
        Replan(rate: 0);
        _books.On(On.AddMonths(1)).Pay("second", paid);
        Assert.True(_books.On(On.AddDays(30)).Try(Proposal(new(CorrectionKind.UndoPlan))));

        var day = _books.Today.AddDays(days);
        Assert.Equal(Kesh(fee), LoanViews.On(_books.Loan, day).Penalties);
        Assert.Equal(2 + days, Lateness.Of(_books.Loan.Account!, day).DaysOn(day));
    }

    [Fact]
    public void A_signed_plan_stays_also_when_a_later_one_is_undone()
    {
        Replan(rate: 42);
        Replan(rate: 2);
        Assert.True(_books.Try(Proposal(new(CorrectionKind.UndoPlan))));
        Assert.Contains("has signed", RefusalOf(new(CorrectionKind.UndoPlan)));
    }

    [Fact]
    public void A_plan_can_be_undone_for_30_days_unless_it_is_paid_off()
    {
        Replan(rate: 0);
        _books.On(On.AddDays(20)).Pay("all", "55000");
        Assert.Contains("paid this schedule off", RefusalOf(new(CorrectionKind.UndoPlan)));

        Assert.True(_books.On(On.AddDays(30)).Try(_books.Reversal("all")));

        var late = Proposal(new(CorrectionKind.UndoPlan)) with { On = On.AddDays(31) };
        Assert.Contains("for 30 days", _books.Story.Refused(_books.Loan, late).Message);
        Assert.True(_books.Try(Proposal(new(CorrectionKind.UndoPlan))));
    }

    [Fact]
    public void A_pause_is_shortened_by_entering_the_right_one_and_undoing_the_wrong_one()
    {
        var wrong = new LoanCorrection(CorrectionKind.Pause) { FromOn = On, UntilOn = On.AddYears(1) };
        Assert.True(_books.Try(Proposal(wrong)));
        Assert.True(_books.On(new(2026, 7, 15)).Try(Proposal(wrong with { UntilOn = new(2026, 3, 25) })));
        Assert.Equal(0, LoanViews.On(_books.Loan, _books.Today).DaysPastDue);

        var undo = wrong with { Kind = CorrectionKind.UndoPause };
        Assert.True(_books.Try(Proposal(undo)));
        var loan = LoanViews.On(_books.Loan, _books.Today);
        Assert.Equal((112, Kesh("800")), (loan.DaysPastDue, loan.Penalties));
        Assert.Equal(55_000, _books.Of(LedgerAccount.Loans));
        Assert.Contains("no such pause", RefusalOf(undo));
    }

    private static BookedLoan Lent()
    {
        var books = BookedLoan.Lent(Flat, "60000", 12, PaidOutOn).On(On);
        books.Pay("first", "6200");
        return books;
    }

    private void Replan(int rate) =>
        Assert.True(_books.Try(_books.Story.Plan(Flat with { InterestRate = RateE4.FromPercent(rate) }, 11)));

    private LoanCommands.ProposeCorrection Proposal(LoanCorrection change) =>
        _books.Story.Correct(change, _books.Today);

    private string RefusalOf(LoanCorrection change) => _books.Story.Refused(_books.Loan, Proposal(change)).Message;
}
