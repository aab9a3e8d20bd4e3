using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>38,591 at 24 % are imported with nine instalments left. Equal ones would be about 4,770.</summary>
public sealed class InstalmentCeilingTests
{
    private static readonly DateOnly ImportedOn = new(2026, 1, 25), DueOn = new(2026, 2, 15);

    private static readonly LoanTerms Reducing = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(24),
        PrepaymentMode = PrepaymentMode.ReduceInstalment,
        Penalty = new() { LateFee = Kesh("100") },
    };

    private static readonly Gen<LoanTerms> AnyTerms = Gen.Select(
        Gen.Enum<LoanType>(), Gen.Long[0, 600_000], Gen.Enum<PrepaymentMode>(), Gen.Enum<GraceMode>(), Gen.Int[0, 2],
        Gen.Bool, Gen.Bool, Gen.Enum<DayCount>().Where(count => count != DayCount.Actual364),
        (type, rate, mode, graceMode, grace, isRounded, hasCents, dayCount) => new LoanTerms
        {
            Type = type,
            InterestRate = new(rate),
            PrepaymentMode = mode,
            GraceMode = graceMode,
            GracePeriod = grace,
            InstalmentMultiple = isRounded ? 5_000 : null,
            CurrencyMultiple = hasCents ? 1 : 100,
            DayCount = dayCount,
        });

    /// <summary>How many days early each instalment is paid, and with what share of it in percent.</summary>
    private static readonly Gen<(int Days, int Percent)[]> AnyHabit =
        Gen.Select(Gen.Int[0, 25], Gen.OneOf(Gen.Const(100), Gen.Int[100, 104], Gen.Int[1, 300])).Array[1, 5];

    private readonly BookedLoan _books = new(ImportedOn);

    [Theory]
    [InlineData("4400", 3)]
    [InlineData("4500", 0)]
    public void Paying_early_or_more_keeps_the_signed_instalment_and_lowers_the_last(string amount, int daysEarly)
    {
        var before = Import("4400");

        _books.Pay("early", amount, DueOn.AddDays(-daysEarly));

        Assert.All(Unpaid()[..^1], total => Assert.Equal(Kesh("4400"), total));
        Assert.True(Unpaid()[^1] < before[^1]);
    }

    [Fact]
    public void A_large_prepayment_lowers_the_instalments_and_leaves_a_short_last_one_short()
    {
        var before = Import("5200");

        _books.Pay("early", "15000", DueOn);

        Assert.All(Unpaid()[..^1], total => Assert.True(total < Kesh("4000")));
        Assert.InRange(Unpaid()[^1].MinorUnits, before[^1].MinorUnits - 10, before[^1].MinorUnits);
    }

    [Fact]
    public void An_instalment_that_an_earlier_release_has_raised_is_put_right_and_its_late_fee_goes()
    {
        _books.Story.WithEarlierBeginnings();
        Import("4400");
        PayAsReleased("early", "4400", DueOn.AddDays(-3));
        PayAsReleased("agreed", "4400", DueOn.AddMonths(1));
        var agedOn = DueOn.AddMonths(1).AddDays(20);
        var late = _books.Loan.Account!.AdvanceTo(agedOn).ArrearsOn(agedOn);
        _books.Loan = _books.Story.Stored(_books.Loan, meta => new LoanEvents.LoanAged(
            meta, _books.Loan.Key, agedOn, late.DaysPastDue, late.Bucket, late.Total, Kesh("100")));
        var closedUntil = new DateOnly(2026, 3, 31);
        _books.Begin(closedUntil.AddDays(5)).Close(closedUntil);
        var closed = _books.Journal(closedUntil);
        Assert.Equal(Kesh("100"), _books.Loan.Account!.Penalties);
        Assert.Equal(DateOnly.MinValue, LoanDays.NextChangeOn(_books.Loan));

        _books.On(closedUntil.AddDays(6));

        Assert.Equal((Kesh("0"), 0), (_books.Loan.Account.Penalties, _books.Loan.DaysPastDue));
        Assert.All(Unpaid()[..^1], total => Assert.Equal(Kesh("4400"), total));
        Assert.Equal(closed, _books.Journal(closedUntil));
    }

    [Fact]
    public void Instalments_that_an_earlier_release_has_lowered_stay_that_low()
    {
        _books.Story.WithEarlierBeginnings();
        Import("5200");
        PayAsReleased("early", "15000", DueOn);
        var told = Unpaid();

        _books.Pay("next", told[0].ToDecimalString(), DueOn.AddMonths(1));

        Assert.Equal(told[1..], Unpaid());
    }

    [Fact]
    public void Two_payments_of_a_day_leave_the_plan_of_their_sum_and_raise_nothing_above_the_morning()
    {
        var terms = Reducing with { Type = LoanType.EqualPrincipal, PrepaymentMode = PrepaymentMode.ReduceTerm };
        var on = DueOn.AddDays(-16);
        var stories = new LoanStories();
        var morning = stories.Lent(terms, "2500", 6, DueOn.AddMonths(-1));
        var once = stories.Do(morning, stories.Repay("all", "470", on));
        var first = stories.Do(morning, stories.Repay("first", "200", on));
        var twice = stories.Do(first, stories.Repay("second", "270", on));

        Assert.Equal(Owed(once), Owed(twice));
        Assert.True(Owed(twice)[1] > Owed(first)[1]);
        Assert.All(Owed(twice).Zip(Owed(morning)), rows => Assert.True(rows.First <= rows.Second));

        static Money[] Owed(Loan loan) => [.. loan.Account!.Instalments.Select(row => row.Outstanding)];
    }

    [Fact]
    public void No_prepayment_raises_an_instalment() =>
        Gen.Select(AnyTerms, Gen.Int[4, 14], Gen.Int[0, 9_000], AnyHabit).ForAll((terms, count, stated, habit) =>
        {
            var stories = new LoanStories();
            var loan = stated < 3_000
                ? stories.Lent(terms, "38591", count, ImportedOn)
                : stories.Do(Loan.Empty(Id), ImportOf(stories, terms, $"{stated}", count));
            foreach (var (number, (days, percent)) in habit.Index())
            {
                var before = loan.Account!.Instalments;
                if (before.FirstOrDefault(row => !row.IsSettled) is not { } next)
                    return;
                var on = next.DueOn.AddDays(-days);
                if (on <= loan.Account.AsOf)
                    continue;
                var amount = new Money(Math.Max(1, next.Outstanding.MinorUnits * percent / 100), Kes);
                loan = stories.Do(loan, stories.Repay($"p{number}", amount.ToDecimalString(), on));

                // The interest of each period is rounded, and the last instalment takes the difference.
                var rounding = new Money(terms.CurrencyMultiple * count, Kes);
                Assert.All(loan.Account!.Instalments.Zip(before), rows => Assert.True(
                    rows.First.Outstanding - rows.Second.Outstanding
                        <= (rows.Second == before[^1] ? rounding : Kesh("0")),
                    $"Instalment {rows.First.Number}: {rows.Second.Outstanding} became {rows.First.Outstanding}."));
            }
        }, count: 1_000);

    private Money[] Import(string instalment)
    {
        _books.Try(ImportOf(_books.Story, Reducing, instalment, count: 9));
        return Unpaid();
    }

    private static LoanCommands.Import ImportOf(LoanStories stories, LoanTerms terms, string instalment, int count)
    {
        var interest = terms.Type == LoanType.Flat ? Kesh("3000") : Kesh("0");
        return new(Id, stories.NextId, Admin, Application with { Amount = Kesh("50000"), Duration = count + 3 }, terms,
            new(2025, 10, 15),
            new(ImportedOn, Kesh("38591"), interest, Kesh("0"), Kesh("0"), DueOn, count)
            {
                Instalment = Kesh(instalment),
            });
    }

    private void PayAsReleased(string payment, string amount, DateOnly on) =>
        _books.Loan = _books.Story.StoredRepayment(_books.Loan, payment, Kesh(amount), on);

    private Money[] Unpaid() =>
        [.. _books.Loan.Account!.Instalments.Select(row => row.Outstanding).Where(left => left.IsPositive)];
}
