using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Four instalments of 1,040 are due on Tuesdays. Days count from the payout.</summary>
public sealed class ExcusingTests
{
    private static readonly DateOnly Tuesday = new(2026, 1, 13);

    private static readonly LoanTerms Weekly = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.FromPercent(52),
        PeriodUnit = PeriodUnit.Week,
        DayCount = DayCount.Actual364,
        Penalty = new() { LateFee = Kesh("50"), InterestRate = RateE4.FromPercent(20) },
    };

    private readonly BookedLoan _books = BookedLoan.Lent(Weekly, "4000", 4, Tuesday);

    private LoanView View => LoanViews.On(_books.Loan, _books.Today);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Holidays_on_two_meeting_days_in_a_row_cost_no_fee(bool isSheetOpenedAhead)
    {
        Assert.True(_books.Try(_books.Story.End(Day(7)) with { NextWorkingOn = Day(8) }));
        if (isSheetOpenedAhead)
            Assert.True(_books.On(Day(14)).Try(new NoteMeeting(Id, _books.Story.NextId, Agent, new(Day(21), Day(0)))));
        Assert.True(_books.Try(_books.Story.End(Day(14)) with { NextWorkingOn = Day(15) }));
        if (!isSheetOpenedAhead)
            Meet(21, previous: 0);
        _books.On(Day(21));
        Assert.Equal((Kesh("3120"), 0), (View.AmountDue, View.DaysPastDue));
    }

    [Fact]
    public void A_top_up_that_is_entered_late_keeps_back_no_later_charge()
    {
        Assert.True(_books.Try(_books.Story.End(Day(10))));
        var quote = Assert.IsType<TopUpRisk>(_books.Loan.Answer(new LoanQueries.GetTopUpRisk(Id, Day(5))));
        Assert.Equal(Kesh("4160"), quote.Payoff);
    }

    [Fact]
    public void A_member_who_pays_at_each_moved_meeting_is_never_late()
    {
        for (var day = 9; day <= 30; day += 7)
        {
            Meet(day, previous: day - 7);
            Assert.Equal((Kesh("1040"), 0), (View.AmountDue, View.DaysPastDue));
            _books.Pay($"p{day}", "1040");
        }
        var account = _books.Loan.Account!;
        Assert.True(LoanViews.OutcomeOf(_books.Loan, account).IsOnTime);
        Assert.All(account.Instalments, row => Assert.True(Lateness.IsOnTime(account, row, row.PaidOn)));
        Assert.Equal(0, _books.Of(LedgerAccount.Penalties));
    }

    [Theory]
    [InlineData(DueOnDayOff.Next, 1, 14, "2080")]
    [InlineData(DueOnDayOff.Previous, 1, 14, "2080")]
    [InlineData(DueOnDayOff.Next, 13, 21, "3120")]
    public void The_meeting_after_holidays_costs_no_fee(DueOnDayOff move, int holidays, int meeting, string due)
    {
        var calendar = new WorkingDays
        {
            DueOnDayOff = move,
            Holidays = [.. Enumerable.Range(7, holidays).Select(day => new Holiday("Break", Day(day)))],
        };
        _books.Loan = _books.Story.Lent(Weekly, "4000", 4, Tuesday, DueDates.Of(null, null, calendar));
        Meet(meeting, previous: 0);
        Assert.Equal((Kesh(due), 0), (View.AmountDue, View.DaysPastDue));
    }

    [Fact]
    public void A_member_who_does_not_pay_at_the_first_meeting_is_late_from_the_due_date()
    {
        var unexcused = _books.Loan.Account!.ArrearsOn(Day(12));
        Meet(9, previous: 2);
        Meet(12, previous: 9);
        Assert.Equal(unexcused, _books.Loan.Account!.ArrearsOn(Day(12)));
    }

    [Fact]
    public void A_meeting_excuses_at_most_one_period()
    {
        Meet(15, previous: 0);
        Assert.Equal([8, 0, 0, 0], View.Schedule.Select(line => line.DaysPastDue));
    }

    [Fact]
    public void A_loan_that_owes_only_excused_charges_is_repaid()
    {
        _books.On(Day(9)).Pay("all", "4160");
        Meet(9, previous: 2);
        Assert.Equal(LoanStatus.Repaid, View.Status);
    }

    [Fact]
    public void Days_that_were_closed_too_early_cost_nothing_even_after_a_payoff()
    {
        _books.On(Day(10)).Pay("all", "5000");
        var credit = _books.Loan.Account!.CreditBalance;
        var charged = PausedDays.ChargedOn(_books.Loan, new(Day(6), Day(10)));
        Assert.Equal((LoanStatus.Repaid, Kesh("51.64")), (View.Status, charged));

        Assert.True(_books.Try(new ExcuseEarlyDays(Id, _books.Story.NextId, Admin, Day(6), Day(10))));

        Assert.Equal(credit + Kesh("51.64"), _books.Loan.Account!.CreditBalance);
        Assert.Equal(0, _books.Of(LedgerAccount.Penalties));
        _books.Story.Unchanged(_books.Loan, new ExcuseEarlyDays(Id, _books.Story.NextId, Admin, Day(6), Day(10)));
    }

    [Fact]
    public void Days_that_were_closed_too_early_do_not_excuse_the_days_before_them()
    {
        _books.On(Day(12));
        Assert.Null(PausedDays.ChargedOn(_books.Loan, new(Day(3), Day(7))));

        Assert.True(_books.Try(new ExcuseEarlyDays(Id, _books.Story.NextId, Admin, Day(9), Day(12))));

        Assert.Equal((2, Kesh("51.10")), (View.DaysPastDue, View.Penalties));
    }

    [Fact]
    public void A_holiday_that_is_entered_late_takes_the_fee_back_once()
    {
        _books.On(Day(8)).Pay("first", "1040");
        var move = new MoveDueDate(Id, _books.Story.NextId, Admin, Day(7), Day(8));
        Assert.True(_books.On(Day(10)).Try(move));
        Assert.Equal((Kesh("3120"), 0), (View.OutstandingAmount, _books.Of(LedgerAccount.Penalties)));
        _books.Story.Unchanged(_books.Loan, move);
    }

    [Theory]
    [InlineData("1040")]
    [InlineData("4160")]
    [InlineData(null)]
    public void A_holiday_also_moves_what_a_wrong_payment_or_plan_has_hidden(string? wrongAmount)
    {
        var story = _books.On(Day(2)).Story;
        Assert.True(_books.Try(wrongAmount is null
            ? story.Plan(Weekly with { InterestRate = RateE4.Zero, Penalty = new() }, 8)
            : story.Repay("wrong", wrongAmount, Day(2))));
        Assert.True(_books.Try(story.End(Day(7)) with { NextWorkingOn = Day(8) }));
        Assert.True(_books.On(Day(8)).Try(wrongAmount is null
            ? story.Correct(new(CorrectionKind.UndoPlan), Day(8))
            : _books.Reversal("wrong")));
        Assert.Equal(Day(8), View.Schedule[0].Due);
        Assert.Equal((Kesh("1040"), 0), (View.AmountDue, View.DaysPastDue));
    }

    [Theory]
    [InlineData("10")]
    [InlineData("1040")]
    [InlineData("4160")]
    public void A_meeting_excuses_nothing_while_it_is_cancelled(string paid)
    {
        _books.On(Day(9)).Pay("bank", paid);
        var unexcused = Standing();
        Meet(9, previous: 2);
        var excused = Standing();
        Assert.NotEqual(unexcused, excused);

        Assert.True(SetStatus(9, isCancelled: true));
        Assert.False(SetStatus(9, isCancelled: true));
        Assert.Equal(unexcused, Standing());
        Assert.True(SetStatus(9, isCancelled: false));
        Assert.Equal(excused, Standing());

        object Standing() =>
            (View.Status, View.OutstandingAmount, View.Schedule[0].DaysPastDue, _books.Of(LedgerAccount.Penalties));
    }

    [Theory]
    [InlineData(9, 11, LoanStatus.Disbursed)]
    [InlineData(7, 11, LoanStatus.Disbursed)]
    [InlineData(9, 9, LoanStatus.Repaid)]
    [InlineData(6, 11, LoanStatus.Repaid)]
    public void A_restored_meeting_ends_the_excuse_of_the_next_one(int restored, int paid, LoanStatus status)
    {
        Assert.True(SetStatus(restored, isCancelled: true));
        _books.On(Day(paid)).Pay("all", "4160");
        Meet(11, previous: 2);

        Assert.True(SetStatus(restored, isCancelled: false, isInserted: true));

        Assert.Equal(status, View.Status);
        Assert.False(SetStatus(restored, isCancelled: false, isInserted: true));
        Assert.True(SetStatus(restored, isCancelled: true));
        Assert.Equal(LoanStatus.Repaid, View.Status);
    }

    [Fact]
    public void An_excuse_that_is_approved_later_also_ends_at_an_inserted_meeting()
    {
        Assert.True(SetStatus(9, isCancelled: false, isInserted: true));
        Meet(11, previous: 2);
        Assert.Equal(4, View.DaysPastDue);
    }

    [Fact]
    public void A_postponed_meeting_excuses_by_its_new_day_and_not_by_a_late_approval_of_the_old_one()
    {
        Assert.True(SetStatus(9, isCancelled: true));
        Meet(9, previous: 2);
        Assert.Equal(2, View.DaysPastDue);
        Meet(11, previous: 2);
        Assert.Equal((Kesh("1040"), 0), (View.AmountDue, View.DaysPastDue));
    }

    [Theory]
    [InlineData(16, 0, new[] { 9 })]
    [InlineData(15, 0, new[] { 9 })]
    [InlineData(23, 0, new[] { 9, 16 })]
    [InlineData(16, 0, new[] { 10 })]
    [InlineData(25, 0, new[] { 12, 19 })]
    [InlineData(18, 11, new[] { 10 })]
    [InlineData(16, 9, new[] { 3, 15 })]
    [InlineData(30, 23, new[] { 9, 23 })]
    [InlineData(23, 16, new[] { 9 })]
    [InlineData(23, 16, new[] { 16 })]
    public void A_holiday_on_any_day_of_the_excused_period_starts_it_again(int day, int daysLate, int[] holidays)
    {
        var calendar = new WorkingDays { Holidays = [.. holidays.Select(off => new Holiday("Break", Day(off)))] };
        var meeting = new GroupMeeting(Day(day), Day(2)).In(calendar);

        Assert.True(_books.On(Day(day)).Try(new NoteMeeting(Id, _books.Story.NextId, Agent, meeting)));

        Assert.Equal(daysLate, View.DaysPastDue);
        _books.Story.Unchanged(_books.Loan, new NoteMeeting(Id, _books.Story.NextId, Agent, meeting.In(calendar)));
    }

    [Theory]
    [InlineData(LoanType.Flat)]
    [InlineData(LoanType.Declining)]
    public void A_payoff_that_is_reversed_after_months_keeps_the_holidays_since(LoanType type)
    {
        var books = BookedLoan.Lent(Weekly with { Type = type }, "4000", 20, Tuesday);
        books.On(Day(2)).Pay("wrong", "5000");
        Assert.True(books.Try(books.Story.End(Day(98)) with { NextWorkingOn = Day(99) }));
        Assert.True(books.Try(books.Story.End(Day(99)) with { NextWorkingOn = Day(100) }));

        Assert.True(books.On(Day(100)).Try(books.Reversal("wrong")));

        Assert.Equal(Day(100), LoanViews.Of(books.Loan).Schedule[13].Due);
    }

    [Theory]
    [InlineData(LoanType.Flat)]
    [InlineData(LoanType.Declining)]
    public void A_delayed_top_up_settles_the_loan_and_is_posted_on_the_day_of_its_payout(LoanType type)
    {
        var books = BookedLoan.Lent(Weekly with { Type = type }, "4000", 4, Tuesday);
        var payoff = books.Loan.Account!.PayoffOn(Day(6)).ToDecimalString();
        var topUp = new TopUpLink(new("next"), new("payout"), null) { QuotedOn = Day(6) };

        Assert.True(books.On(Day(10)).Try(books.Story.Repay("settlement", payoff, Day(10)) with { TopUp = topUp }));

        Assert.Equal(LoanStatus.Repaid, books.Loan.Status);
        Assert.Equal(-4000, books.Of(LedgerAccount.Bank, Day(9)));
        Assert.Equal(0, books.Of(LedgerAccount.Loans));
    }

    private bool SetStatus(int day, bool isCancelled, bool isInserted = false) => _books.Try(
        new SetMeetingStatus(Id, _books.Story.NextId, Admin, Day(day), isCancelled) { IsInserted = isInserted });

    private static DateOnly Day(int day) => Tuesday.AddDays(day);

    private void Meet(int day, int previous) => Assert.True(
        _books.On(Day(day)).Try(new NoteMeeting(Id, _books.Story.NextId, Agent, new(Day(day), Day(previous)))));
}
