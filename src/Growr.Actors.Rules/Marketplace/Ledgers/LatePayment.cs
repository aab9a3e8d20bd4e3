using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>A due date that the lender has missed. It stays in the ledger after the money has come.</summary>
/// <param name="DueOn">The due date.</param>
/// <param name="PaidOn">The day on which the last part was paid; null while something is unpaid.</param>
/// <param name="DaysLate">The days from the due date to that day, or else to today.</param>
public sealed record LatePayment(DateOnly DueOn, DateOnly? PaidOn, int DaysLate)
{
    /// <summary>The missed dates of one round. Repayments of principal and of yield each pay the oldest due first.
    /// </summary>
    internal static IEnumerable<LatePayment> Of(IReadOnlyList<CapitalDue> dues, IEnumerable<CapitalDues.Entry> entries)
    {
        var repayments = entries.Where(entry => entry.Direction == FundingDirection.Outgoing)
            .OrderBy(entry => entry.On).ToLookup(entry => entry.Kind);
        foreach (var (place, due) in dues.Index())
        {
            DateOnly?[] days =
            [
                CoveredOn(place, FundingKind.Principal, part => part.Principal),
                CoveredOn(place, FundingKind.Yield, part => part.Yield),
            ];
            if (due.DaysLate > 0)
                yield return new(due.On, null, due.DaysLate);
            else if (due.Unpaid.IsZero && days.Max() is { } paidOn && paidOn > due.On)
                yield return new(due.On, paidOn, paidOn.DayNumber - due.On.DayNumber);
        }

        DateOnly? CoveredOn(int place, FundingKind kind, Func<CapitalDue, Money> partOf)
        {
            if (!partOf(dues[place]).IsPositive) return null;
            var left = dues.Take(place + 1).Sum(due => partOf(due).MinorUnits);
            foreach (var repayment in repayments[kind])
            {
                left -= repayment.Amount.MinorUnits;
                if (left <= 0) return repayment.On;
            }
            return null;
        }
    }
}
