using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>Whether a new plan can be worse for the borrower than the one in force.</summary>
internal static class PlanComparison
{
    /// <summary>
    /// It is if it ends a cash-back, has harder terms for being late, or on any day asks for more: of instalments, to
    /// settle the loan, or of penalties if nothing is paid. Both accounts stand at the first day of the new plan.
    /// </summary>
    public static bool MayCostMore(LoanAccount before, LoanAccount after)
    {
        if (EndsCashBack(before) || IsHarderWhenLate(before.Terms, after.Terms))
            return true;
        var days = Days(before, after);
        if (days.Exists(day => DueBy(after, day) > DueBy(before, day)))
            return true;
        foreach (var day in days)
        {
            (before, after) = (before.AdvanceTo(day), after.AdvanceTo(day));
            if (after.Penalties > before.Penalties
                || after.PayoffOn(day) - after.Penalties > before.PayoffOn(day) - before.Penalties)
                return true;
        }
        return false;
    }

    /// <summary>A loan with a new plan earns no cash-back.</summary>
    public static bool EndsCashBack(LoanAccount before) =>
        before.IsOnTime && !before.Contract.Terms.CashBackRate.IsZero;

    private static bool IsHarderWhenLate(LoanTerms before, LoanTerms after) =>
        after.Penalty.InterestRate > before.Penalty.InterestRate
        || (after.Penalty.LateFee is { IsPositive: true } fee
            && (fee.MinorUnits > (before.Penalty.LateFee?.MinorUnits ?? 0)
                || after.Penalty.AfterDays < before.Penalty.AfterDays
                || after.ToleranceMinorUnits < before.ToleranceMinorUnits));

    private static Money DueBy(LoanAccount account, DateOnly day) =>
        account.Sum(one => one.PayBy <= day ? one.Outstanding : account.Zero);

    /// <summary>The days on which either plan begins to ask for more, and one long after both have ended.</summary>
    private static List<DateOnly> Days(LoanAccount before, LoanAccount after)
    {
        var days = before.Instalments.Concat(after.Instalments)
            .SelectMany(one => (DateOnly[])[one.DueOn, one.PayBy, one.PayBy.AddDays(1)])
            .Concat([after.AsOf, after.AsOf.AddDays(1)])
            .Where(day => day >= after.AsOf).Distinct().Order().ToList();
        return [.. days, days[^1].AddYears(1)];
    }
}
