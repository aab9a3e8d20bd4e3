using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Simulation;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>If no day that is skipped would have left an event, skipping gives the same events as ending all.</summary>
public sealed class LoanDaysTests
{
    private readonly LoanStories _stories = new();

    [Fact]
    public void A_loan_that_is_paid_on_time_sleeps_until_its_next_due_date()
    {
        var dueOn = new DateOnly(2026, 2, 15);
        var paid = _stories.Do(_stories.Disbursed, _stories.Repay("first", "109.00", dueOn));
        Assert.Equal(dueOn, LoanDays.NextChangeOn(_stories.Disbursed));
        Assert.Equal(dueOn.AddMonths(1), LoanDays.NextChangeOn(paid));
    }

    [Fact]
    public void A_loan_that_is_over_is_never_woken() => Assert.All(
        [_stories.Repaid, _stories.Cancelled, _stories.WrittenOff], loan => Assert.Null(LoanDays.NextChangeOn(loan)));

    [Fact]
    public void No_skipped_day_would_have_changed_a_sample() =>
        Assert.InRange(LoanSamples.Lives.Sum(life => SkippedDaysOf(Id, life)), 500, int.MaxValue);

    [Fact]
    public void Money_that_went_back_and_is_owed_again_keeps_a_loan_awake()
    {
        var loan = _stories.Do(_stories.Repaid, _stories.Repay("more", "50.00", new DateOnly(2026, 2, 2)));
        loan = _stories.Do(loan, _stories.Return("back", PaymentDirection.Refund, "50.00"));
        loan = _stories.Do(loan, new LoanCommands.ReverseRepayment(Id, _stories.NextId, Admin, new("more"), "bounced"));
        Assert.Equal(0, SkippedDaysOf(loan));
    }

    [Fact]
    public void A_loan_of_the_first_release_that_is_repaid_by_todays_rules_is_woken_at_once()
    {
        var loan = _stories.PaidOut(_stories.Agreed(
            new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(24) }, "600.00", 6, PaidOutOn),
            PaidOutOn);
        var account = AsEachReleaseHasIt(loan).Last().Account!
            .Add(new AccountFact.Repaid(PaidOutOn, new("p1"), Kesh("200.00")))
            .Add(new AccountFact.Repaid(PaidOutOn, new("p2"), Kesh("400.00")));
        Assert.Equal(0, SkippedDaysOf(loan with { Account = account }));
    }

    [Fact, Slow]
    public void No_skipped_day_would_have_changed_any_loan()
    {
        var skipped = 0;
        Worlds.Play(Depth.Pick(6, 12, 200), seed =>
        {
            var random = new Random(seed);
            var node = new SimulatedNode(random);
            var people = new SimulatedPeople(random, node);
            people.Open();
            for (var said = 0; said < 200; said++)
            {
                people.SaySomething();
                node.ComeToRest();
            }
            skipped += node.Entities.Where(one => one.Value.State is Loan)
                .Sum(one => SkippedDaysOf(one.Key, one.Value.Events.Cast<ILoanEvent>()));
        }, until: _ => skipped >= 100, summary: () => $"{skipped} skipped days");
    }

    private int SkippedDaysOf(EntityId id, IEnumerable<ILoanEvent> life)
    {
        var (loan, skipped) = (Loan.Empty(id), 0);
        foreach (var happened in life)
            if ((loan = loan.Apply(happened)).Status is not (null or LoanStatus.Repaid or LoanStatus.Cancelled))
                skipped += AsEachReleaseHasIt(loan).Sum(SkippedDaysOf);
        return skipped;
    }

    /// <summary>Ends each as a holiday unless that wakes the loan, long after every code has expired.</summary>
    private int SkippedDaysOf(Loan loan)
    {
        var from = loan.Account?.AsOf ?? loan.Application!.On;
        var until = LoanDays.NextChangeOn(loan) ?? from.AddDays(40);
        for (var on = from.AddDays(-2); on < until; on = on.AddDays(1))
            Assert.IsNotType<Decision<ILoanEvent>.Accepted>(_stories.Decide(loan,
                _stories.End(on) with { NextWorkingOn = LoanDays.DueDatesOf(loan).Contains(on) ? null : on.AddDays(1) },
                Now.AddYears(30)));
        return Math.Max(0, until.DayNumber - from.DayNumber);
    }

    private static IEnumerable<Loan> AsEachReleaseHasIt(Loan loan)
    {
        yield return loan;
        if (loan.Account is not { IsImported: false } account)
            yield break;
        foreach (var isFirst in (bool[])[false, true])
        {
            var contract = EarlierContracts.WithEarlierRules(account.Contract) with { IsAsReleased = isFirst };
            var opened = LoanAccount.Open(contract, account.DisbursedOn);
            yield return loan with { Account = account.Facts.Aggregate(opened, (one, fact) => one.Add(fact)) };
        }
    }
}
