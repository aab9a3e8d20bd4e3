using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>A new plan for everything unpaid. What was paid stays where it is; principal is planned anew; interest earned so
/// far, fees and penalties are collected with the first new instalment, without interest on them. The cap of the contract holds for all plans together.</summary>
internal static class Rescheduling
{
    public static LoanAccount Apply(LoanAccount account, AccountFact.Rescheduled fact)
    {
        var on = fact.On;
        if (account.IsRecalculating) account = account with { Held = account.Held.To(account, on) };
        var interest = InterestEarned(account, on);
        var ahead = Money.Max(account.Zero, -interest);
        interest += ahead;
        if (fact.IsAheadPrincipal && !account.IsRecalculating)
            (account, ahead) =
                (InterestAhead.AsPrincipal(account, Money.Min(ahead, PrincipalOwed(account, on))), account.Zero);
        var (fee, penalty) = (account.Sum(one => one.UnpaidFee), account.Sum(one => one.UnpaidPenalty));
        var keptCount = 1 + Enumerable.Range(0, account.Instalments.Length)
            .LastOrDefault(at => account.Instalments[at].Paid.IsPositive || account.Instalments[at].DueOn <= on, -1);
        var kept = account.Instalments[..keptCount]
            .Select(one => one.ReducedToPaid(on) with { IsReplaced = one.IsReplaced || !one.IsSettled })
            .ToImmutableArray();
        // The fee for paying out was settled by the first plan.
        var terms = fact.Terms.AfterPayout();
        var (principal, hasEarlierRules) = (PrincipalOwed(account, on), account.Contract.HasEarlierRules);
        var left = account.Contract.CostMax - account.Penalties - account.Waived - interest - Sum(one => one.Interest);
        if (!hasEarlierRules)
            left -= Money.Max(account.Zero,
                Sum(one => one.Principal) + principal + account.WaivedPrincipal - account.Contract.Principal);
        var contract = new LoanContract(terms, principal, fact.DurationPeriods)
        {
            DueDates = fact.DueDates,
            IsAsReleased = account.Contract.IsAsReleased,
            HasEarlierRules = hasEarlierRules,
            InterestLimit = hasEarlierRules ? null : Money.Max(account.Zero, left),
        };
        var plan = RepaymentSchedule.Of(contract, on);
        var room = fact.IsCostCapped ? Money.Min(left, contract.CostMax) : contract.InterestMax;
        var held = HeldBalance.Of(on, contract.Principal, interest - ahead, room);
        var fresh = plan.Rows.Select(row => Instalment.Of(Without(ref ahead, fact.IsCostCapped ? Within(ref left, row) : row), kept.Length)).ToArray();
        fresh[0] = fresh[0] with
        {
            Interest = fresh[0].Interest + interest, AccruedBefore = fresh[0].AccruedBefore + interest,
            Fee = fee, Penalty = penalty,
        };
        var replanned = account with
        {
            Terms = terms, Instalments = [.. kept, .. fresh], Level = plan.Level, Held = held, NumberOffset = kept.Length,
            PlannedCount = kept.Length + fresh.Length,
            ScheduleVersion = account.ScheduleVersion + 1,
            HasEarnedRebate = false,
        };
        // What was paid ahead beyond all interest of a flat plan is not lost.
        return ahead.IsPositive && terms.IsFixedPlan && !hasEarlierRules
            ? InterestAhead.AsPrincipal(replanned, Money.Min(ahead, principal))
            : replanned;

        Money Sum(Func<Instalment, Money> part) => kept.Aggregate(account.Zero, (sum, one) => sum + part(one));
    }

    /// <summary>The row with as much interest as the contract still allows.</summary>
    private static ScheduleRow Within(ref Money left, ScheduleRow row)
    {
        var interest = Money.Max(Money.Zero(left.Currency), Money.Min(row.Interest, left));
        left -= interest;
        return row with { Interest = interest };
    }

    /// <summary>The row without interest that was paid before.</summary>
    private static ScheduleRow Without(ref Money ahead, ScheduleRow row)
    {
        var paid = Money.Min(row.Interest, ahead);
        ahead -= paid;
        return row with { Interest = row.Interest - paid };
    }

    /// <summary>Unpaid principal, without interest that would have become principal later. Who paid ahead may have paid that, too.</summary>
    public static Money PrincipalOwed(LoanAccount account, DateOnly on) => account is { IsAsReleased: false, IsRecalculating: true }
        ? account.Held.Balance + account.Sum(one => one.DueOn <= on ? one.UnpaidPrincipal : account.Zero)
        : Money.Max(account.Zero, account.OutstandingPrincipal - account.Sum(one => one.DueOn > on ? one.CapitalisedInterest : account.Zero));

    /// <summary>Interest due and unpaid, and what the running period earned until today; less than nothing when more was paid ahead.</summary>
    public static Money InterestEarned(LoanAccount account, DateOnly on)
    {
        if (account.HasEarnedRebate) return account.Sum(row => row.UnpaidInterest);
        var due = account.Sum(one => one.DueOn <= on ? one.UnpaidInterest : account.Zero);
        if (!account.IsAsReleased) return account.IsRecalculating ? due + account.Held.Interest(account.Terms) : FlatEarned(account, on);
        if (account.IsRecalculating) return due + (AccrualPosition.Of(account, on)?.Interest ?? account.Zero);
        if (account.Instalments.FirstOrDefault(one => one.DueOn > on && one.Period.FromOn <= on) is not { } running) return due;
        var share = new Rational(on.DayNumber - running.Period.FromOn.DayNumber, running.Period.Days);
        var earned = account.Terms.Fix(running.Interest.Exact() * share, account.Currency);
        return due + Money.Max(account.Zero, earned - running.PaidInterest);
    }

    /// <summary>Flat interest of the periods until today, the running one by its days, less what was paid.</summary>
    private static Money FlatEarned(LoanAccount account, DateOnly on)
    {
        var earned = Rational.Zero;
        foreach (var one in account.Instalments[account.NumberOffset..])
        {
            if (one.Number == account.NumberOffset + 1) earned += one.AccruedBefore.Exact();
            var days = Math.Clamp(on.DayNumber - one.Period.FromOn.DayNumber, 0, one.Period.Days);
            // What became principal is asked for as principal.
            earned += (one.DueOn <= on ? one.OwnInterest - one.CapitalisedInterest : one.OwnInterest).Exact() * new Rational(days, one.Period.Days);
        }
        var paid = account.Instalments[account.NumberOffset..]
            .Aggregate(account.Zero, (sum, one) => sum + one.PaidInterest);
        // The cap cuts deferred interest only in the instalment that asks for it.
        var asked = account.Sum(one => one.UnpaidInterest + (one.DueOn > on ? one.CapitalisedInterest : account.Zero));
        return Money.Min(account.Terms.Fix(earned, account.Currency) - paid, asked);
    }
}
