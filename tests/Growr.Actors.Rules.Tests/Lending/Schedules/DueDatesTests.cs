using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

public sealed class DueDatesTests
{
    private static readonly WorkingDays Weekends = new()
    {
        DueOnDayOff = DueOnDayOff.Next,
        DaysOff = [Weekday.Saturday, Weekday.Sunday],
    };
    private static readonly LoanTerms Monthly = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.Parse("9.99"),
    };

    [Fact]
    public void A_first_due_date_that_was_chosen_makes_a_short_first_period()
    {
        // Vector L10: paid out on 15 January, due on the first of each month.
        var schedule = Plan(Monthly, 6, new(2026, 1, 15), new DueDates { FirstOn = new(2026, 2, 1) });
        Assert.Equal((Kesh("31.97"), Kesh("0.88")), (schedule.Rows[0].Principal, schedule.Rows[0].Interest));
        Assert.Equal((Kesh("32.60"), Kesh("0.27")), (schedule.Rows[5].Principal, schedule.Rows[5].Interest));
        Assert.Equal([new(2026, 2, 1), new(2026, 3, 1)], schedule.Rows[..2].Select(row => row.DueOn));
    }

    [Theory]
    [InlineData("2026-01-10", 31, "2026-01-31", "2026-02-28", "2026-03-31")]
    [InlineData("2028-01-20", 31, "2028-02-29", "2028-03-31", "2028-04-30")]
    [InlineData("2026-01-17", 31, "2026-01-31", "2026-02-28", "2026-03-31")] // two weeks later
    [InlineData("2026-01-20", 1, "2026-03-01", "2026-04-01", "2026-05-01")] // the first of February is too soon
    [InlineData("2026-12-01", 15, "2026-12-15", "2027-01-15", "2027-02-15")]
    public void Instalments_are_due_on_the_chosen_day_of_the_month(string paidOut, int day, params string[] due) =>
        Assert.Equal(
            due,
            Plan(
                Monthly,
                3,
                DateOnly.Parse(paidOut, System.Globalization.CultureInfo.InvariantCulture),
                new DueDates { DayOfMonth = day }
            )
                .Rows.Select(row => $"{row.DueOn:yyyy-MM-dd}")
        );

    [Fact]
    public void The_last_day_of_February_can_be_the_first_of_month_ends()
    {
        var plan = Plan(Monthly, 3, new(2026, 2, 1), new DueDates { FirstOn = new(2026, 2, 28), DayOfMonth = 31 });
        Assert.Equal([new(2026, 2, 28), new(2026, 3, 31), new(2026, 4, 30)], plan.Rows.Select(row => row.DueOn));
        Assert.Equal(
            [new(2026, 2, 28), new(2026, 3, 28)],
            Plan(Monthly, 2, new(2026, 2, 1), new DueDates { FirstOn = new(2026, 2, 28) }).Rows.Select(row => row.DueOn)
        );
    }

    [Fact]
    public void Money_that_is_paid_out_too_late_moves_the_first_due_date_by_whole_periods()
    {
        var weekly = Monthly with { PeriodUnit = PeriodUnit.Week };
        Assert.Equal(
            new DateOnly(2026, 3, 5),
            Plan(Monthly, 2, new(2026, 2, 1), new DueDates { FirstOn = new(2026, 2, 5) }).Rows[0].DueOn
        );
        Assert.Equal(
            new DateOnly(2026, 2, 11),
            Plan(weekly, 2, new(2026, 2, 4), new DueDates { FirstOn = new(2026, 1, 21) }).Rows[0].DueOn
        );
    }

    [Fact]
    public void A_loan_with_one_instalment_is_due_on_the_day_chosen()
    {
        var bullet = Monthly with { Type = LoanType.Bullet };
        var row = Assert.Single(Plan(bullet, 6, new(2026, 1, 15), new DueDates { FirstOn = new(2026, 8, 1) }).Rows);
        Assert.Equal((new DateOnly(2026, 8, 1), new DateOnly(2026, 2, 1)), (row.DueOn, row.Period.RegularFromOn));
    }

    [Theory]
    [InlineData("2026-01-20", null, "firstDueOn", "2026-01-24")]
    [InlineData("2026-03-11", null, "firstDueOn", "2026-03-10")]
    [InlineData(null, 32, "dueDay", "1 to 31")]
    [InlineData("2026-02-27", 31, "dueDay", "2026-02-28")]
    public void A_refusal_names_a_day_that_would_be_taken(string? first, int? day, string field, string taken)
    {
        var dates = new DueDates
        {
            FirstOn = first is null ? null : DateOnly.Parse(first, System.Globalization.CultureInfo.InvariantCulture),
            DayOfMonth = day,
        };
        var refusal = dates.Fault(Monthly, 6, new DateOnly(2026, 1, 10))!;
        Assert.Equal(field, refusal.Field);
        Assert.Contains(taken, refusal.Message, StringComparison.Ordinal);
        Assert.Equal(
            "dueDay",
            new DueDates { DayOfMonth = 5 }
                .Fault(Monthly with { PeriodUnit = PeriodUnit.Week }, 6, new DateOnly(2026, 1, 10))!
                .Field
        );
    }

    /// <summary>Fineract once counted the next due date from the moved one, so that all later ones drifted.</summary>
    [Theory]
    [InlineData(DueOnDayOff.Next)]
    [InlineData(DueOnDayOff.Previous)]
    public void A_daily_loan_has_one_instalment_on_each_working_day(DueOnDayOff rule)
    {
        var (terms, thursday) = (Monthly with { PeriodUnit = PeriodUnit.Day }, new DateOnly(2026, 1, 1));
        var days = new WorkingDays { DueOnDayOff = rule, DaysOff = [Weekday.Saturday, Weekday.Sunday] };
        var plan = Plan(terms, 8, thursday, new DueDates { WorkingDays = days }.For(terms));
        Assert.Equal([2, 5, 6, 7, 8, 9, 12, 13], plan.Rows.Select(row => row.PayBy.Day));
        Assert.Equal(Plan(terms, 8, thursday, null).Rows.Select(row => row.Total), plan.Rows.Select(row => row.Total));
    }

    [Fact]
    public void Paying_on_the_working_day_before_costs_what_the_table_says()
    {
        var (terms, on) = (Monthly with { Type = LoanType.Declining }, new DateOnly(2026, 1, 15));
        var days = new WorkingDays { DueOnDayOff = DueOnDayOff.Previous, DaysOff = [Weekday.Saturday, Weekday.Sunday] };
        var plan = Plan(terms, 12, on, new DueDates { WorkingDays = days }.For(terms));
        var paid = plan.Rows.Aggregate(LoanAccount.Open(plan.Contract, on),
            (account, row) => account.Add(new AccountFact.Repaid(row.PayBy, new($"p{row.Number}"), row.Total)));
        Assert.Equal((13, 15), (plan.Rows[0].PayBy.Day, plan.Rows[0].Period.MovedFrom?.Day));
        Assert.Equal((true, Plan(terms, 12, on, null).Total), (paid.IsRepaid, paid.Repaid));
    }

    [Fact]
    public void Working_days_move_due_dates_and_no_money() =>
        Gen.Select(Gen.Int[0, 3000], Gen.Int[1, 24], Gen.Int[0, 3], Gen.Int[0, 2], Gen.Int[1, 127])
            .ForAll(
                (start, count, type, rule, week) =>
                {
                    var terms = Monthly with
                    {
                        Type = (LoanType)type,
                        DayCount = DayCount.Actual365,
                        PeriodUnit = (PeriodUnit)(start % 3),
                        BulletInterest = BulletInterest.EachPeriod,
                    };
                    var days = new WorkingDays
                    {
                        DueOnDayOff = (DueOnDayOff)rule,
                        DaysOff = [.. Enum.GetValues<Weekday>().Where(day => (week >> (int)day & 1) == 0)],
                        Holidays = [new("New Year", new(2026, 1, 1), IsYearly: true)],
                    };
                    var on = new DateOnly(2026, 1, 1).AddDays(start);
                    var (plain, moved) = (
                        Plan(terms, count, on, null),
                        Plan(terms, count, on, new DueDates { WorkingDays = days })
                    );
                    Assert.Equal(
                        plain.Rows,
                        moved.Rows.Select(row => row with { Period = row.Period with { MovedTo = null } })
                    );
                    Assert.All(moved.Rows, row =>
                        Assert.True(row.PayBy > on && (rule == 0 || days.IsWorking(row.PayBy)))
                    );
                },
                count: 300
            );

    [Fact]
    public void An_instalment_that_moved_is_late_only_after_the_working_day()
    {
        // 109.00 is due on Sunday, 15 February: paid on Monday it is in time, and on Tuesday one day late.
        var (stories, monday) = (new LoanStories(), new DateOnly(2026, 2, 16));
        var loan = Disbursed(stories, new DueDates { WorkingDays = Weekends });
        Assert.Equal(
            (monday, new DateOnly(2026, 2, 15)),
            (LoanViews.Of(loan).Schedule[0].Due, LoanViews.Of(loan).Schedule[0].MovedFrom)
        );
        var open = stories.Do(loan, stories.End(monday.AddDays(8)));
        Assert.Equal((8, Kesh("5.00")), (open.DaysPastDue, open.Account!.Penalties));
        Assert.Equal(7, stories.Do(loan, stories.End(monday.AddDays(7))).DaysPastDue);
        var paid = stories.Do(
            stories.Do(loan, stories.Repay("one", "109.00", monday)),
            stories.Repay("rest", "545.00", monday.AddDays(1))
        );
        Assert.Equal((LoanStatus.Repaid, Kesh("12.00")), (paid.Status, paid.CashBack));
    }

    [Fact]
    public void A_new_plan_has_due_dates_of_its_own()
    {
        var stories = new LoanStories();
        var dates = new DueDates { DayOfMonth = 5, WorkingDays = Weekends };
        var proposed = stories.Do(
            stories.Disbursed,
            new ProposeReschedule(Id, stories.NextId, Admin, Terms, 3, "harvest") { DueDates = dates }
        );
        var loan = stories.Do(proposed, new ConfirmProposal(Id, stories.NextId, Other, new DateOnly(2026, 3, 1)));
        loan = stories.Do(loan, stories.SignPlan(loan, new DateOnly(2026, 3, 1)));
        // The fifth of April is a Sunday.
        Assert.Equal(
            [new(2026, 4, 6), new(2026, 5, 5), new(2026, 6, 5)],
            loan.Account!.Instalments[^3..].Select(one => one.PayBy)
        );
        Assert.Equal(dates, LoanViews.Of(loan).DueDates);
    }

    [Fact]
    public void A_year_of_364_days_has_52_equal_weeks()
    {
        var weekly = new LoanTerms
        {
            Type = LoanType.Flat,
            InterestRate = RateE4.Parse("26"),
            PeriodUnit = PeriodUnit.Week,
            DayCount = DayCount.Actual364,
        };
        var schedule = RepaymentSchedule.Of(new LoanContract(weekly, Kesh("5200.00"), 52), new DateOnly(2026, 1, 5));
        Assert.Equal(Kesh("1352.00"), schedule.Interest);
        Assert.All(schedule.Rows, row => Assert.Equal((Kesh("100.00"), Kesh("26.00")), (row.Principal, row.Interest)));
        Assert.Empty(weekly.Problems(Kes, 1));
        Assert.Equal("dayCount", Assert.Single((weekly with { PeriodUnit = PeriodUnit.Month }).Problems(Kes, 1)).Name);
    }

    private static Loan Disbursed(LoanStories stories, DueDates dates)
    {
        var loan = stories.Do(
            Loan.Empty(Id),
            new Apply(Id, stories.NextId, Borrower, Application with { DueDates = dates })
        );
        loan = stories.Do(stories.Do(loan, stories.Held(Growr.Actors.Projects.ApprovalMode.Auto)), stories.Funded);
        return stories.Do(
            stories.Do(loan, new Sign(Id, stories.NextId, Borrower, LoanStories.Hash, SignatureMethod.Pin)),
            stories.PayOut("out")
        );
    }

    private static RepaymentSchedule Plan(LoanTerms terms, int count, DateOnly on, DueDates? dates) =>
        RepaymentSchedule.Of(new LoanContract(terms, Kesh("192.22"), count) { DueDates = dates }, on);
}
