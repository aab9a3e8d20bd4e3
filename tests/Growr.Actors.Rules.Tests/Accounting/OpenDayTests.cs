using Growr.Actors.Lending;
using Growr.Actors.Payments;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Accounting.AccrualTests;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Accounting;

/// <summary>Which of the open days gets an entry that comes late or out of order. The loan is 12,000.</summary>
public sealed class OpenDayTests
{
    [Fact]
    public void A_payout_counts_from_its_value_date_even_if_the_application_was_entered_later()
    {
        var loan = new BookedLoan(Day(1, 20));
        loan.Loan = loan.Story.Lent(Flat, "12000", 3, Day(1, 15));
        Assert.Equal((0m, 12_000m), (loan.Of(Loans, Day(1, 14)), loan.Of(Loans, Day(1, 15))));
    }

    [Fact]
    public void A_first_payout_that_is_dated_in_a_closed_month_counts_from_the_day_of_its_entry()
    {
        var loan = AfterFebruary();
        PayOut(loan, "late", Day(2, 26));
        Assert.Equal([(Day(3, 5), -12_000m)], MoneyOf(loan));
    }

    [Fact]
    public void In_a_month_of_an_earlier_release_the_right_payout_follows_the_wrong_one_without_a_gap()
    {
        var loan = AfterFebruary();
        PayOut(loan, "wrong", Day(3, 2));
        Assert.True(loan.Try(PayoutReversal(loan, "wrong", Day(3, 2)) with { EnteredWrongly = true }));
        PayOut(loan, "right", Day(2, 26));

        loan.On(Day(4, 2)).CloseBeforeUpgrade(Day(3, 31));

        Assert.Equal([(Day(3, 2), -12_000m), (Day(3, 2), 12_000m), (Day(3, 2), -12_000m)], MoneyOf(loan));
    }

    [Fact]
    public void A_wrong_payout_on_the_first_day_after_the_months_of_an_earlier_release_leaves_no_trace()
    {
        var loan = AfterFebruary();
        PayOut(loan, "wrong", Day(3, 1));
        Assert.True(loan.Try(PayoutReversal(loan, "wrong", Day(3, 1)) with { EnteredWrongly = true }));

        PayOut(loan, "right", Day(3, 2));

        Assert.Equal([(Day(3, 2), -12_000m)], MoneyOf(loan));
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 3)]
    public void A_cheque_that_is_entered_again_has_never_bounced_unless_an_earlier_release_has_closed_its_month(
        bool isClosed, int lines)
    {
        var loan = AfterFebruary();
        PayOut(loan, "out", Day(3, 1));
        loan.Pay("cheque", "100", Day(3, 1));
        Assert.True(loan.Try(loan.Reversal("cheque") with { On = Day(3, 3) }));
        loan.Pay("again", "100", Day(3, 1));

        if (isClosed)
            loan.On(Day(4, 2)).CloseBeforeUpgrade(Day(3, 31));

        Assert.Equal(lines, MoneyOf(loan).Count(money => Math.Abs(money.Item2) == 100));
    }

    [Fact]
    public void A_payout_comes_back_no_earlier_than_the_last_money_of_its_loan()
    {
        var loan = ThreeMonths();
        loan.On(Day(2, 5)).Pay("cheque", "100");
        Assert.True(loan.On(Day(2, 10)).Try(loan.Reversal("cheque") with { On = loan.Today }));

        Assert.True(loan.On(Day(2, 12)).Try(PayoutReversal(loan, "out", Day(2, 1))));

        Assert.Equal([(Day(1, 15), -12_000m), (Day(2, 5), 100m), (Day(2, 10), -100m), (Day(2, 10), 12_000m)],
            MoneyOf(loan));
    }

    [Fact]
    public void A_reversal_for_a_closed_day_follows_money_that_is_ahead_of_the_business_date()
    {
        var loan = ThreeMonths();
        loan.On(Day(2, 15)).Pay("wrong", "4120");
        loan.On(Day(3, 5)).Close(Day(2, 28));
        loan.Pay("ahead", "100", Day(3, 6));

        Assert.True(loan.Try(loan.Reversal("wrong") with { On = Day(2, 15) }));

        Assert.Equal([(Day(3, 6), 100m), (Day(3, 6), -4120m)], MoneyOf(loan.Begin(Day(3, 6))).TakeLast(2));
    }

    [Fact]
    public void A_bounce_fee_that_is_confirmed_as_the_day_turns_does_not_come_before_its_payment()
    {
        var terms = Flat with { Penalty = new() { BounceFee = Kesh("500") } };
        var loan = BookedLoan.Lent(terms, "12000", 3, Day(1, 15)).On(Day(3, 5));
        loan.Close(Day(2, 28));
        loan.Pay("cheque", "4120", Day(2, 15));
        Assert.True(loan.Try(loan.Reversal("cheque") with { On = Day(2, 20) }));
        var fee = loan.Story.Correct(new(CorrectionKind.ChargeBounceFee) { Payment = new("cheque") }, Day(3, 4));

        loan.Loan = loan.Story.Agree(loan.Loan, fee, Day(3, 4));

        Assert.Equal((Kesh("0"), Kesh("500")), (PastOf(loan, Day(3, 4)).Penalties, PastOf(loan, Day(3, 5)).Penalties));
    }

    [Theory]
    [InlineData(false, false, 20)]
    [InlineData(true, false, 1)]
    [InlineData(false, true, 1)]
    public void A_missed_rebate_or_a_raised_instalment_is_put_right_on_the_first_open_day(
        bool givesRebate, bool endsRaising, int day)
    {
        var loan = ThreeMonths().On(Day(3, 20));
        loan.Close(Day(2, 28));
        var owed = Kesh("12360");

        loan.Story.Stored(loan.Loan, meta => new LoanRecounted(meta, loan.Loan.Key, loan.Today, Kesh("0"), owed)
        {
            GivesRebate = givesRebate,
            RaisesUntil = endsRaising ? Day(1, 15) : null,
        });

        Assert.Equal(Day(3, day), loan.Past().Events.Single(booked => booked.Event is LoanRecounted).On);
    }

    [Fact]
    public void Undoing_a_pause_leaves_the_one_that_begins_on_the_same_day()
    {
        var loan = ThreeMonths().On(Day(3, 5));
        var wrong = loan.Story.Pause(Day(2, 15), Day(12, 25)).Correction;
        LoanCorrection[] steps =
            [wrong, wrong with { UntilOn = Day(2, 25) }, wrong with { Kind = CorrectionKind.UndoPause }];

        Assert.All(steps, step => Assert.True(loan.Try(loan.Story.Correct(step, loan.Today))));

        Assert.Equal(8, PastOf(loan, loan.Today).ArrearsOn(loan.Today).DaysPastDue);
    }

    [Fact]
    public void After_a_pause_a_forgotten_payment_reaches_the_first_day_of_the_present_rules()
    {
        var loan = ThreeMonths().On(Day(3, 5));
        loan.Close(Day(2, 28));
        loan.Calendar = loan.Calendar with { Closings = [loan.Calendar.Closings[0] with { HasEarlierRules = true }] };
        Assert.True(loan.Try(loan.Story.Pause(Day(2, 20), loan.Today)));

        loan.Pay("forgotten", "4120", Day(3, 1));

        Assert.Equal((Day(3, 1), 4120m), MoneyOf(loan).Last());
    }

    [Fact]
    public void In_a_month_of_an_earlier_release_money_is_a_recovery_on_the_day_that_gets_the_write_off()
    {
        var loan = ThreeMonths().On(Day(9, 30)).Begin(Day(10, 2));
        loan.Close(Day(9, 30));
        loan.Loan = loan.Story.WriteOff(loan.Loan, Day(9, 30));
        Assert.True(loan.On(Day(11, 2)).Try(loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today)));
        loan.Pay("found", "4400", Day(10, 2));

        loan.CloseBeforeUpgrade(Day(10, 31));

        Assert.Equal(Day(10, 2), loan.Past().Events.Single(booked => booked.Event is RecoveryReceived).On);
        Assert.Equal(-4400, loan.Of(Recoveries, Day(10, 2)));
    }

    [Fact]
    public void A_refund_whose_payment_has_bounced_is_late_in_the_accounts_too()
    {
        var loan = ThreeMonths().On(Day(2, 15));
        loan.Pay("all", "12360");
        Assert.True(loan.Try(loan.Story.Repay("cheque", "500", loan.Today) with { AllowCredit = true }));
        Assert.True(loan.Try(loan.Story.Return("back", PaymentDirection.Refund, "500") with { On = loan.Today }));
        Assert.True(loan.On(Day(2, 20)).Try(loan.Reversal("cheque") with { On = loan.Today }));

        loan.On(Day(2, 21)).On(Day(3, 2));

        var arrears = PastOf(loan, loan.Today).ArrearsOn(loan.Today);
        Assert.Equal((10, Kesh("500")), (arrears.DaysPastDue, arrears.Total));
    }

    /// <summary>The loan was agreed in February, which a release before 2.0.0 has closed.</summary>
    private static BookedLoan AfterFebruary()
    {
        var loan = new BookedLoan(Day(2, 23));
        loan.Loan = loan.Story.Agreed(Flat, "12000", 3, loan.Today);
        loan.Begin(Day(3, 5)).CloseBeforeUpgrade(Day(2, 28));
        return loan;
    }

    private static void PayOut(BookedLoan loan, string key, DateOnly on) =>
        Assert.True(loan.Try(loan.Story.PayOut(key) with { Amount = Kesh("12000"), On = on }));

    private static LoanCommands.ReverseDisbursement PayoutReversal(BookedLoan loan, string key, DateOnly on) =>
        new(Id, loan.Story.NextId, Admin, new(key), "came back") { On = on };

    private static LoanAccount PastOf(BookedLoan loan, DateOnly day) => loan.Past().GoTo(day).State.Account!;

    private static IEnumerable<(DateOnly, decimal)> MoneyOf(BookedLoan loan) =>
        from posting in loan.Postings(default, loan.Today)
        from line in posting.Lines
        where line.Account == Bank
        select (posting.On, line.Amount.MinorUnits / 100m);
}
