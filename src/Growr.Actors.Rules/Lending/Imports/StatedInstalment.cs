using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// An imported loan keeps the instalment that its borrower has signed. If the balance is not that of the plan, the loan
/// ends sooner, or its last instalment takes the difference.
/// </summary>
internal static class StatedInstalment
{
    /// <summary>Whether the instalments that are left are equal, and the stated one is above their interest.</summary>
    public static bool Fits(LoanTerms terms, int duration, LoanOpening opening)
    {
        if (opening.Instalment is not { IsPositive: true } stated || stated.Currency != opening.Principal.Currency
            || terms.IsOneInstalment || terms.GracePeriod > duration - opening.Instalments)
            return false;
        var period = new LoanContract(terms, opening.Principal, 1).Periods(opening.On, opening.On).Single();
        return terms.IsFixedPlan
            ? opening.Principal.IsPositive && stated.Exact() * opening.Instalments > opening.Interest.Exact()
            : terms.Type == LoanType.Declining && stated.Exact() > opening.Principal.Exact() * terms.Factor(period);
    }

    /// <summary>Each instalment of a flat loan has the same share of interest.</summary>
    internal static IEnumerable<ScheduleRow> Flat(LoanTerms terms, IReadOnlyList<ScheduleRow> rows, LoanOpening opening)
    {
        var principalLeft = opening.Principal;
        var left = opening.Principal + opening.Interest;
        for (var at = 0; left.IsPositive; at++)
        {
            var total = at == rows.Count - 1 ? left : Money.Min(opening.Instalment!.Value, left);
            var share = terms.Fix(total.Exact() * principalLeft.Exact() / left.Exact(), left.Currency);
            var least = total - (left - principalLeft);
            var principal = Money.Max(least, Money.Min(share, Money.Min(total, principalLeft)));
            principalLeft -= principal;
            left -= total;
            yield return rows[at] with { Principal = principal, Interest = total - principal };
        }
    }

    /// <summary>The rows to come of a declining loan. The first leaves room for the interest that is owed.</summary>
    internal static IReadOnlyList<ScheduleRow> Declining(
        LoanTerms terms, ImmutableArray<InterestPeriod> periods, Money balance, Money accrued, Money stated)
    {
        var plan = new BalancePlan(terms, periods.Length) { Level = stated - accrued };
        var first = plan.Rows(balance, [periods[0]], firstNumber: 1)[0];
        plan.Level = stated;
        return [first, .. plan.Rows(first.BalanceAfter, periods[1..], firstNumber: 2)];
    }
}
