using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>A new plan for <see cref="SixInstalments"/> is undone, and the old due dates are back.</summary>
public sealed class CatchingUpTests
{
    [Theory]
    [InlineData(15, 2)]
    [InlineData(20, 3)]
    public void The_pause_begins_with_the_first_due_date_that_the_plan_has_hidden(int plannedDay, int pausedMonth)
    {
        var loan = Replanned(Lent(), Day(2, plannedDay));
        Undo(loan.On(Day(3, 15)));
        Assert.Equal([new(Day(pausedMonth, 15), Day(3, 22))], loan.Loan.Account!.Pauses.ToArray());
    }

    [Fact]
    public void There_is_no_pause_if_no_due_date_has_come_since()
    {
        var loan = Replanned(Lent(), Day(2, 20));
        Undo(loan.On(Day(2, 25)));
        Assert.Empty(loan.Loan.Account!.Pauses);
    }

    [Fact]
    public void There_is_no_pause_if_the_old_instalment_was_paid_on_its_day()
    {
        var loan = Replanned(Lent(), Day(2, 10));
        loan.On(Day(2, 15)).Pay("first", "2120");
        Undo(loan.On(Day(2, 20)));
        Assert.Empty(loan.Loan.Account!.Pauses);
    }

    [Fact]
    public void A_payment_after_the_hidden_due_date_pays_no_late_fee()
    {
        var loan = Replanned(Lent(WithLateFee), Day(2, 10));
        loan.On(Day(2, 20)).Pay("some", "100");
        Undo(loan);
        Assert.Equal(Kesh("12620"), loan.Loan.Account!.Outstanding);
    }

    [Fact]
    public void A_plan_that_the_borrowers_very_first_payment_has_paid_off_stays()
    {
        var loan = Replanned(Lent(), PaidOutOn);
        loan.On(Day(1, 20)).Pay("all", "12000");
        Assert.Contains("paid this schedule off", loan.Refusal(loan.Correction(CorrectionKind.UndoPlan)).Message);
    }

    private static BookedLoan Replanned(BookedLoan loan, DateOnly on)
    {
        var terms = loan.Loan.Contract!.Terms with { InterestRate = RateE4.Zero };
        Assert.True(loan.On(on).Try(loan.Story.Plan(terms, 6)));
        return loan;
    }

    private static void Undo(BookedLoan loan) => Assert.True(loan.Try(loan.Correction(CorrectionKind.UndoPlan)));
}
