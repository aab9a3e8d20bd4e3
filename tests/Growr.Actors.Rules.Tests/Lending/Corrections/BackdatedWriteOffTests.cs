using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A borrower dies on 1 November, the family pays on 5 December, and the office learns it late.</summary>
public sealed class BackdatedWriteOffTests
{
    private static readonly DateOnly DiedOn = new(2026, 11, 1), YearEnd = new(2026, 12, 31), Today = new(2027, 1, 10);

    private readonly BookedLoan _books = Lent();

    [Theory]
    [InlineData(null)]
    [InlineData(0)]
    [InlineData(20)]
    [InlineData(80)]
    public void The_accounts_equal_those_of_an_office_that_knew_at_once(int? wrongDaysBack)
    {
        var twin = Lent().On(DiedOn);
        Assert.True(twin.Try(WriteOff(twin, null)));
        foreach (var books in new[] { _books, twin })
        {
            books.On(new(2026, 12, 5)).Pay("family", "3000");
            books.On(Today);
        }
        if (wrongDaysBack is { } days)
        {
            Assert.True(_books.Try(WriteOff(_books, Today.AddDays(-days))));
            Assert.True(_books.Try(_books.Story.Correct(new(CorrectionKind.UndoWriteOff), Today)));
        }

        Assert.True(_books.Try(WriteOff(_books, DiedOn)));
        Assert.Equal(twin.Journal(Today), _books.Journal(Today));
        Assert.Equal(twin.Loan.Account!.Outstanding, _books.Loan.Account!.Outstanding);
        Assert.Equal(Kesh("3000"), LoanViews.Of(_books.Loan).RecoveredAfterWriteOff);
        Assert.Equal(Kesh("20000"), Assert.IsType<LoanEvents.LoanWrittenOff>(_books.Story.Events[^1]).Principal);
    }

    [Fact]
    public void A_closed_month_stays_and_the_loss_counts_as_a_risk_for_a_whole_year()
    {
        var november = new DateOnly(2026, 11, 30);
        var owed = _books.Loan.Account!.PayoffOn(DiedOn);
        _books.On(Today).Close(november);
        var closed = _books.Journal(november);

        Assert.True(_books.Try(WriteOff(_books, DiedOn)));
        Assert.Equal(closed, _books.Journal(november));
        Assert.Equal((owed, 20_000), (_books.Loan.Account!.Outstanding, _books.Of(LedgerAccount.Losses, YearEnd)));
        Assert.True(LoanRisk.Of(Kes, Exposure.Of(_books.Loan.Account), YearEnd.AddYears(1)).IsAtRisk);
    }

    [Fact]
    public void Its_day_is_neither_in_the_future_nor_before_the_present_schedule()
    {
        Assert.True(_books.On(Today).Try(_books.Story.Plan(Terms, 6)));
        Assert.All([Today.AddDays(1), DiedOn, DateOnly.MinValue], day =>
            Assert.Equal("valueDate", _books.Story.Refused(_books.Loan, WriteOff(_books, day)).Field));
    }

    private static BookedLoan Lent() =>
        BookedLoan.Lent(Terms with { Type = LoanType.Declining }, "20000", 12, new(2026, 10, 5));

    private static LoanCommands.ProposeWriteOff WriteOff(BookedLoan books, DateOnly? day) =>
        new(Id, books.Story.NextId, Admin, books.Today, "died") { IsEarly = true, ValueDate = day };
}
