using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>
/// After a correction, <see cref="SixInstalments"/> is in default exactly if it would have been without the mistake.
/// Without a payment, that begins on 17 May.
/// </summary>
public sealed class CorrectedDefaultTests
{
    private readonly BookedLoan _careful = Lent(), _careless = Lent();

    private BookedLoan[] Both => [_careful, _careless];

    [Theory]
    [InlineData(10, 2)]
    [InlineData(20, 1)]
    public void A_mistyped_payment_neither_hides_nor_ends_a_default(int paidOn, int instalmentsLeft)
    {
        Until(_careless, Day(5, paidOn)).Pay("typo", $"{12_720 - 2_120 * instalmentsLeft}");
        foreach (var loan in Both)
            Until(loan, Day(5, 25)).Pay("paid", "2120");

        Assert.True(_careless.Try(_careless.Reversal("typo") with { On = Day(5, paidOn) }));

        Assert.All(Both, loan => Assert.Equal(LoanStatus.Defaulted, Until(loan, Day(5, 26)).Loan.Status));
    }

    [Fact]
    public void A_payment_of_the_last_day_before_the_default_undoes_it()
    {
        Until(_careful, Day(5, 17)).Pay("paid", "2120");
        Until(_careless, Day(5, 20)).Pay("paid", "2120", Day(5, 17));
        Assert.All(Both, loan => Assert.Equal((LoanStatus.Disbursed, null), (loan.Loan.Status, loan.Loan.DefaultedOn)));
    }

    [Fact]
    public void A_forgotten_payment_ends_a_second_default_and_leaves_the_mark_of_the_first()
    {
        foreach (var loan in Both)
            Until(loan, Day(5, 20)).Pay("arrears", "8480");
        Until(_careful, Day(6, 15)).Pay("fifth", "2120");
        Assert.Equal(LoanStatus.Defaulted, Until(_careless, Day(9, 20)).Loan.Status);

        _careless.Pay("fifth", "2120", Day(6, 15));

        Assert.All(Both, loan => Assert.Equal(LoanStatus.Disbursed, Until(loan, Day(9, 21)).Loan.Status));
        Assert.All(Both, loan => Assert.NotNull(loan.Loan.DefaultedOn));
    }

    [Fact]
    public void A_pause_that_is_entered_late_ends_a_default_that_it_would_have_prevented()
    {
        Until(_careful, Day(3, 1));
        Until(_careless, Day(5, 20));
        foreach (var loan in Both)
            Assert.True(loan.Try(loan.Story.Pause(Day(3, 1), Day(4, 1))));
        Assert.All(Both, loan => Assert.Equal(LoanStatus.Disbursed, Until(loan, Day(5, 21)).Loan.Status));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_mistaken_pause_or_waiver_hides_no_default(bool isWaiver)
    {
        var pause = new LoanCorrection(CorrectionKind.Pause) { FromOn = Day(5, 10), UntilOn = Day(6, 10) };
        LoanCorrection interest = new(CorrectionKind.Waive) { Charge = WaivedCharge.Interest, Amount = Kesh("120") };
        var principal = interest with { Charge = WaivedCharge.Principal, Amount = Kesh("2000") };
        LoanCorrection[] mistakes = isWaiver ? [interest, principal] : [pause];
        foreach (var mistake in mistakes)
            Assert.True(Until(_careless, Day(5, 10)).Try(_careless.Story.Correct(mistake, Day(5, 10))));
        foreach (var loan in Both)
            Until(loan, Day(5, 25)).Pay("paid", "2120");

        LoanCorrection[] undoings = isWaiver
            ? [new(CorrectionKind.UndoWaiver) { Waiver = 2 }, new(CorrectionKind.UndoWaiver) { Waiver = 1 }]
            : [pause with { Kind = CorrectionKind.UndoPause }];
        foreach (var undoing in undoings)
            Assert.True(_careless.Try(_careless.Story.Correct(undoing, Day(5, 25))));

        Assert.All(Both, loan => Assert.Equal(LoanStatus.Defaulted, Until(loan, Day(5, 26)).Loan.Status));
    }

    private static BookedLoan Until(BookedLoan loan, DateOnly day)
    {
        while (loan.Today < day)
            loan.On(loan.Today.AddDays(1));
        return loan;
    }
}
