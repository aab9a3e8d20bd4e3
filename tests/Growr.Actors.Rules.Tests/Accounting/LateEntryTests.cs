using Growr.Actors.Accounting;
using Growr.Actors.Common;

namespace Growr.Actors.Tests.Accounting;

/// <summary>A repayment of January, which is closed, is reversed, and entered again on 2 March.</summary>
public sealed class LateEntryTests
{
    [Theory]
    [InlineData(-3, false, 210)]
    [InlineData(1, false, 210)]
    [InlineData(-3, true, 0)]
    [InlineData(1, true, 120)]
    public void February_has_the_corrected_amount_unless_an_earlier_release_has_closed_it(
        int reversedAfterDays, bool isEarlierRelease, int repaid)
    {
        var paidOn = new DateOnly(2026, 1, 20);
        var february = new DateOnly(2026, 2, 28);
        var terms = new LoanTerms { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(12) };
        var books = BookedLoan.Lent(terms, "1000", 6, new(2026, 1, 15));
        books.On(paidOn).Pay("wrong", "120");
        books.On(new(2026, 2, 2)).Close(new(2026, 1, 31), isEarlierRelease);

        Assert.True(books.On(february.AddDays(reversedAfterDays)).Try(books.Reversal("wrong") with { On = paidOn }));
        books.On(february.AddDays(2)).Pay("right", "210", paidOn);
        books.Close(february, isEarlierRelease);

        Assert.Equal(repaid - 1000, books.Of(LedgerAccount.Bank, february));
        Assert.Equal(210 - 1000, books.Of(LedgerAccount.Bank));
    }
}
