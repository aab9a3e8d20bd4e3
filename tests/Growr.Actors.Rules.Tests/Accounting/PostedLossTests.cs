using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Lending;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Actors.Tests.Accounting.AccrualTests;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Accounting;

/// <summary>What the accounts show of a write-off that is backdated or undone. By default the loan is 12,000.</summary>
public sealed class PostedLossTests
{
    [Fact]
    public void A_backdated_write_off_that_is_the_last_entry_before_the_closing_is_in_its_month()
    {
        var loan = ThreeMonths().On(Day(3, 5));
        WriteOff(loan, Day(2, 10));

        loan.Close(Day(2, 28));
        var closing = loan.Calendar.Closings[0];
        loan.Calendar = loan.Calendar with { Closings = [closing with { Offset = closing.Offset - 1 }] };

        Assert.Equal(12_000, loan.Of(Losses, Day(2, 10)));
    }

    [Theory]
    [InlineData(9, 30, 0)]
    [InlineData(10, 1, 12_000)]
    public void A_month_of_an_earlier_release_shows_the_loss_unless_it_was_undone_by_its_last_day(
        int month, int day, int lost)
    {
        var loan = ThreeMonths().On(Day(9, 15));
        WriteOff(loan);
        Undo(loan.On(Day(month, day)));

        loan.On(Day(10, 5)).CloseBeforeUpgrade(Day(9, 30));

        Assert.Equal(lost, loan.Of(Losses, Day(9, 15)));
    }

    [Theory]
    [InlineData(10)]
    [InlineData(15)]
    public void In_a_month_of_an_earlier_release_a_backdated_write_off_replaces_an_undone_one(int day)
    {
        var loan = ThreeMonths().On(Day(9, 15));
        WriteOff(loan);
        Undo(loan.On(Day(10, 2)));
        WriteOff(loan, Day(9, day));

        loan.CloseBeforeUpgrade(Day(9, 30));

        var lost = Assert.Single(loan.Past().Events, booked => booked.Event is LoanEvents.LoanWrittenOff);
        Assert.Equal((Day(9, day), 12_000m), (lost.On, loan.Of(Losses, Day(9, 30))));
    }

    [Fact]
    public void A_payment_of_the_day_on_which_a_write_off_was_undone_is_a_repayment()
    {
        var loan = ThreeMonths().On(Day(9, 15));
        WriteOff(loan);
        loan.On(Day(10, 2)).Close(Day(9, 30));
        Undo(loan);
        WriteOff(loan.On(Day(10, 10)));
        Undo(loan.On(Day(10, 12)));

        loan.Pay("found", "4120", Day(10, 2));

        var then = LoanViews.Of(loan.Past().GoTo(Day(10, 2)).State);
        Assert.Equal((Kesh("8240"), Kesh("0")), (then.OutstandingAmount, then.RecoveredAfterWriteOff));
    }

    [Fact]
    public void A_payment_that_ends_the_rules_of_the_first_release_does_not_become_a_recovery()
    {
        var story = new LoanStories().WithEarlierBeginnings()
            .Storing<LoanEvents.ReservationGranted>(granted => granted with { IsByBalance = false });
        var loan = new BookedLoan(Day(1, 15)) { Story = story, Loan = story.Lent(Flat, "12000", 3, Day(1, 15)) };
        WriteOff(loan.On(Day(9, 15)));
        loan.On(Day(10, 2)).Close(Day(9, 30));
        Undo(loan.On(Day(11, 2)));

        loan.Pay("found", "4120", Day(10, 25));

        Assert.Equal(0, loan.Of(Recoveries, Day(10, 31)));
        Assert.False(loan.Past().GoTo(loan.Today).State.Account!.IsAsReleased);
    }

    [Fact]
    public void A_guarantors_payment_that_is_posted_as_a_recovery_still_names_the_guarantor()
    {
        var demanded = GuaranteedLoan.Demanded();
        var loan = new BookedLoan(demanded.Today) { Story = demanded.Story, Loan = demanded.Loan };
        WriteOff(loan);
        loan.On(new(2026, 9, 20)).Close(new(2026, 8, 31));
        Undo(loan);
        var payment = loan.Story.Repay("found", "1000", new(2026, 9, 10));

        Assert.True(loan.Try(payment with { Guarantee = GuaranteedLoan.Beth }));

        var posting = loan.Postings(default, loan.Today).Single(one => one.Document == "found");
        Assert.Equal(("Recovery from a guarantor", GuaranteedLoan.Beth), (posting.Text, posting.Guarantee));
    }

    [Fact]
    public void A_guarantors_recovery_becomes_her_repayment_when_the_write_off_is_undone()
    {
        var demanded = GuaranteedLoan.Demanded();
        var loan = new BookedLoan(demanded.Today) { Story = demanded.Story, Loan = demanded.Loan };
        WriteOff(loan);
        loan.On(loan.Today.AddDays(1));
        Assert.True(loan.Try(loan.Story.Repay("found", "1000", loan.Today) with { Guarantee = GuaranteedLoan.Beth }));
        Assert.Equal(-1000, loan.Of(Recoveries));

        Undo(loan);

        var posting = loan.Postings(default, loan.Today).Single(one => one.Document == "found");
        Assert.Equal((0, GuaranteedLoan.Beth), (loan.Of(Recoveries), posting.Guarantee));
        Assert.DoesNotContain(loan.Past().Events, booked => booked.Event is LoanEvents.RecoveryReceived);
    }

    [Fact]
    public void A_month_of_an_earlier_release_lacks_a_backdated_write_off_that_was_undone_before_it_closed()
    {
        var loan = ThreeMonths().On(Day(10, 2));
        WriteOff(loan, Day(9, 10));
        Undo(loan.On(Day(10, 3)));

        loan.CloseBeforeUpgrade(Day(9, 30));

        Assert.Equal(0, loan.Of(Losses, Day(9, 30)));
    }

    [Fact]
    public void A_forgotten_payment_of_the_day_of_an_undone_write_off_is_no_recovery()
    {
        var loan = ThreeMonths().On(Day(9, 15));
        WriteOff(loan);
        loan.On(Day(10, 2)).Close(Day(9, 30));
        Undo(loan.On(Day(11, 2)));

        loan.Pay("found", "4120", Day(9, 15));

        Assert.DoesNotContain(loan.Past().Events, booked => booked.Event is LoanEvents.RecoveryReceived);
    }

    [Theory]
    [InlineData(16)]
    [InlineData(17)]
    public void A_refund_that_is_written_off_is_as_late_as_before_once_a_mistyped_payment_is_reversed(int day)
    {
        var loan = ThreeMonths().On(Day(2, 15));
        loan.Pay("all", "12360");
        Assert.True(loan.Try(loan.Story.Repay("cheque", "500", loan.Today) with { AllowCredit = true }));
        Assert.True(loan.Try(loan.Story.Return("back", PaymentDirection.Refund, "500") with { On = loan.Today }));
        Assert.True(loan.On(Day(3, 1)).Try(loan.Reversal("cheque") with { On = loan.Today }));
        WriteOff(loan.On(Day(3, 2)).On(Day(3, 16)));
        Assert.True(loan.On(Day(3, day)).Try(loan.Story.Repay("typo", "1000", loan.Today) with { AllowCredit = true }));

        Assert.True(loan.Try(loan.Reversal("typo") with { On = loan.Today }));

        Assert.Equal(17, LoanViews.On(loan.On(Day(3, 18)).Loan, loan.Today).DaysPastDue);
    }

    [Fact]
    public void A_write_off_that_is_too_early_names_a_day_only_if_that_is_past()
    {
        var loan = ThreeMonths().On(Day(3, 5));
        Assert.StartsWith("The loan is 18 days late.", FaultOn(Day(3, 5)));
        Assert.StartsWith("On 2027-03-04 the loan was 17 days late.", FaultOn(Day(3, 4)));
        Assert.Null(WritingOff.LatenessFault(LoanViews.On(loan.On(Day(12, 1)).Loan, loan.Today)));

        string? FaultOn(DateOnly day) => WritingOff.Fault(loan.Loan, loan.Today, isEarly: false, day)?.Message;
    }

    private static void WriteOff(BookedLoan loan, DateOnly? day = null) => Assert.True(loan.Try(
        new LoanCommands.ProposeWriteOff(Id, loan.Story.NextId, Admin, loan.Today, "gone")
        {
            IsEarly = true,
            ValueDate = day,
        }));

    private static void Undo(BookedLoan loan) =>
        Assert.True(loan.Try(loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today)));
}
