using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>Ends a run of days in one decision, each by the rule of a single day.</summary>
internal static class MissedDays
{
    public static Decision<ILoanEvent> Decide(Loan loan, DateOnly first, EndDay last, EventMeta meta)
    {
        var events = new List<ILoanEvent>();
        for (var on = first; on <= last.On; on = on.AddDays(1))
        {
            var day = on == last.On ? last : last with { On = on, NextWorkingOn = null };
            var decision = loan.Decide(day, meta);
            if (decision is Decision<ILoanEvent>.Refused)
                return decision;
            if (decision is not Decision<ILoanEvent>.Accepted { Events: var ofDay })
                continue;
            events.AddRange(ofDay);
            loan = ofDay.Aggregate(loan, (state, @event) => state.Apply(@event));
        }
        return events is [] ? AlreadyDone<ILoanEvent>() : Accept<ILoanEvent>([.. WithoutMereCounts(events)]);
    }

    // A full week of arrears renews the borrower's credit history, so the last one stays.
    private static IEnumerable<ILoanEvent> WithoutMereCounts(List<ILoanEvent> events)
    {
        var week = events.FindLastIndex(one => one is LoanAged { DaysPastDue: > 0 and var days } && days % 7 == 0);
        return events.Where((one, at) => at == week || !OnlyCounts(one, events.ElementAtOrDefault(at + 1)));
    }

    private static bool OnlyCounts(ILoanEvent one, ILoanEvent? next) =>
        one is LoanAged { PenaltiesPosted.IsZero: true, OverdrawnDueOn: null }
        && next is LoanAged { OverdrawnDueOn: null };
}
