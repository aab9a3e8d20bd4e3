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
            if (events is [.., LoanAged before] && ofDay is [LoanAged next, ..] && OnlyCounts(before, next))
                events.RemoveAt(events.Count - 1);
            events.AddRange(ofDay);
            loan = ofDay.Aggregate(loan, (state, @event) => state.Apply(@event));
        }
        return events is [] ? AlreadyDone<ILoanEvent>() : Accept<ILoanEvent>([.. events]);
    }

    // A borrower's credit history is renewed at each full week of arrears.
    private static bool OnlyCounts(LoanAged aged, LoanAged next) => aged.PenaltiesPosted.IsZero
        && aged.DaysPastDue % 7 != 0 && aged.OverdrawnDueOn is null && next.OverdrawnDueOn is null;
}
