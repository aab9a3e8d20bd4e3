using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>An imported daily loan has one instalment on each working day, like one that began here.</summary>
public sealed class ImportedDaysOffTests
{
    private static readonly DateOnly Friday = new(2026, 1, 9);

    private readonly LoanStories _stories = new();

    [Theory]
    [InlineData(LoanType.Flat, DueOnDayOff.Next, 1), InlineData(LoanType.Flat, DueOnDayOff.Previous, -2)]
    [InlineData(LoanType.Declining, DueOnDayOff.Next, 1), InlineData(LoanType.Declining, DueOnDayOff.Next, -2)]
    [InlineData(LoanType.Declining, DueOnDayOff.Previous, 1), InlineData(LoanType.Declining, DueOnDayOff.Next, 4)]
    public void No_two_instalments_to_come_share_a_day_and_the_loan_costs_the_same(
        LoanType type, DueOnDayOff rule, int nextDueIn)
    {
        var import = Daily(type, rule, nextDueIn);
        var calendar = import with { Opening = import.Opening with { MovesPeriods = false } };
        var piled = _stories.Do(Loan.Empty(Id), calendar).Account!;

        var loan = _stories.Do(Loan.Empty(Id), import);

        var days = ToCome(loan.Account!).ConvertAll(one => one.PayBy);
        Assert.Equal(days.Distinct().Order(), days);
        Assert.All(days, day => Assert.True(import.Application.DueDates!.WorkingDays!.IsWorking(day)));
        Assert.Equal(piled.Instalments.Select(one => one.Total), loan.Account!.Instalments.Select(one => one.Total));
        Assert.Equal(piled.ArrearsOn(Friday), loan.Account.ArrearsOn(Friday));
        _stories.Unchanged(loan, import);
    }

    [Theory, InlineData(LoanType.Flat), InlineData(LoanType.Declining)]
    public void One_instalment_on_each_working_day_repays_it_without_a_penalty(LoanType type)
    {
        var import = Daily(type, DueOnDayOff.Next, nextDueIn: 3);
        var account = _stories.Do(Loan.Empty(Id), import).Account!;
        var days = Enumerable.Range(1, 60).Select(Friday.AddDays)
            .Where(import.Application.DueDates!.WorkingDays!.IsWorking);

        foreach (var (one, day) in ToCome(account).Zip(days))
            account = account.Add(new AccountFact.Repaid(day, PaymentKey.From($"p{one.Number}"), one.Total));

        Assert.Equal((true, Kesh("0.00"), Kesh("0.00")), (account.IsRepaid, account.Penalties, account.CreditBalance));
    }

    [Theory]
    [InlineData(LoanType.Flat, DueOnDayOff.Next, 1), InlineData(LoanType.Flat, DueOnDayOff.Previous, -2)]
    [InlineData(LoanType.Declining, DueOnDayOff.Next, 1), InlineData(LoanType.Declining, DueOnDayOff.Next, -2)]
    [InlineData(LoanType.Declining, DueOnDayOff.Previous, 1), InlineData(LoanType.EqualPrincipal, DueOnDayOff.Next, 4)]
    public void A_loan_that_keeps_its_end_has_even_instalments_on_the_working_days_that_remain(
        LoanType type, DueOnDayOff rule, int nextDueIn)
    {
        var moving = Daily(type, rule, nextDueIn);
        var calendar = moving with { Opening = moving.Opening with { MovesPeriods = false } };
        var import = calendar with { Opening = calendar.Opening with { SkipsDaysOff = true } };
        var piled = _stories.Do(Loan.Empty(Id), calendar).Account!;

        var loan = _stories.Do(Loan.Empty(Id), import);

        var (account, toCome) = (loan.Account!, ToCome(loan.Account!));
        Assert.Equal(toCome.Select(one => one.PayBy).Distinct().Order(), toCome.Select(one => one.PayBy));
        Assert.All(toCome, one => Assert.True(import.Application.DueDates!.WorkingDays!.IsWorking(one.PayBy)));
        Assert.InRange(toCome.Max(one => one.Total.MinorUnits) - toCome.Min(one => one.Total.MinorUnits), 0, 200_00);
        Assert.Equal((piled.EndsOn, piled.ArrearsOn(Friday)), (account.EndsOn, account.ArrearsOn(Friday)));
        Assert.Equal(piled.OutstandingPrincipal, account.OutstandingPrincipal);
        _stories.Unchanged(loan, import);
        _stories.Unchanged(_stories.Do(Loan.Empty(Id), calendar), import);
    }

    [Theory, InlineData(LoanType.Flat, null), InlineData(LoanType.Declining, null)]
    [InlineData(LoanType.Flat, "1400.00"), InlineData(LoanType.Declining, "1400.00")]
    public void The_instalments_of_a_loan_that_keeps_its_end_repay_it_exactly(LoanType type, string? stated)
    {
        var daily = Daily(type, DueOnDayOff.Next, nextDueIn: 1);
        var opening = daily.Opening with { MovesPeriods = false, SkipsDaysOff = true };
        var import = daily with { Opening = opening with { Instalment = stated is null ? null : Kesh(stated) } };
        var account = _stories.Do(Loan.Empty(Id), import).Account!;

        foreach (var one in ToCome(account))
            account = account.Add(new AccountFact.Repaid(one.PayBy, PaymentKey.From($"p{one.Number}"), one.Total));

        Assert.Equal((true, Kesh("0.00"), Kesh("0.00")), (account.IsRepaid, account.Penalties, account.CreditBalance));
    }

    [Fact]
    public void An_instalment_that_moves_to_the_previous_day_earns_its_whole_interest()
    {
        var daily = Daily(LoanType.Declining, DueOnDayOff.Previous, nextDueIn: 9);
        var weekly = daily with { Terms = daily.Terms with { PeriodUnit = PeriodUnit.Week } };
        var account = _stories.Do(Loan.Empty(Id), weekly).Account!;
        var planned = ToCome(account);

        foreach (var one in planned)
            account = account.Add(new AccountFact.Repaid(one.PayBy, PaymentKey.From($"p{one.Number}"), one.Total));

        Assert.All(planned, one => Assert.Equal(DayOfWeek.Friday, one.PayBy.DayOfWeek));
        Assert.Equal((true, Kesh("0.00")), (account.IsRepaid, account.CreditBalance));
        Assert.Equal(planned.Select(one => one.Interest), ToCome(account).Select(one => one.PaidInterest));
    }

    [Fact]
    public void Other_loans_keep_their_dates()
    {
        var daily = Daily(LoanType.Flat, DueOnDayOff.Next, nextDueIn: 1);
        Import[] others =
        [
            daily with { Terms = daily.Terms with { PeriodUnit = PeriodUnit.Week } },
            daily with { Application = daily.Application with { DueDates = null } },
        ];

        var loans = others.Select(import => _stories.Do(Loan.Empty(Id), import));

        Assert.All(loans, loan => Assert.False(loan.Contract!.Opening!.MovesPeriods));
    }

    private static List<Instalment> ToCome(LoanAccount account) =>
        [.. account.Instalments.Where(one => one.DueOn > Friday)];

    private static Import Daily(LoanType type, DueOnDayOff rule, int nextDueIn) => new(
        Id, new("import"), Admin,
        Application with
        {
            Amount = Kesh("30000.00"),
            Duration = 30,
            DueDates = DueDates.Of(null, null,
                new() { DueOnDayOff = rule, DaysOff = [Weekday.Saturday, Weekday.Sunday] }),
        },
        new LoanTerms
        {
            Type = type,
            InterestRate = RateE4.FromPercent(36),
            PeriodUnit = PeriodUnit.Day,
            Penalty = Terms.Penalty,
        },
        Friday.AddDays(-14),
        new(Friday, Kesh("20000.00"), Kesh("60.00"), Kesh("0.00"), Kesh("0.00"), Friday.AddDays(nextDueIn), 20)
        {
            MovesPeriods = true,
        });
}
