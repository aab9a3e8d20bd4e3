using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Accounting;

/// <summary>Takes a loan through its days as the accounts have them, forward only. For one thread.</summary>
public sealed class PastLoan(EntityId id, IReadOnlyList<BookedEvent> events)
{
    private Loan _loan = Loan.Empty(id) with { IsReordered = true };
    private readonly Dictionary<PaymentKey, (DateOnly On, RepaymentAllocation Allocation)> _reversed = [];
    private int _next;
    private int _daysLateBeforePlan;

    public IReadOnlyList<BookedEvent> Events => events;

    /// <summary>The day that it has reached.</summary>
    public DateOnly On { get; private set; }

    /// <summary>On that day. The status follows the money: what settled the loan may be booked later.</summary>
    public Loan State => _loan.Account is not { } account ? _loan : _loan with
    {
        Status = account.IsStopped ? LoanStatus.WrittenOff
            : account.IsRepaid ? LoanStatus.Repaid
            : _loan.Status == LoanStatus.Defaulted ? LoanStatus.Defaulted : LoanStatus.Disbursed,
    };

    public bool IsRunning => _loan.Account is { IsStopped: false, IsRepaid: false };

    /// <summary>Whether it has ever left the branch of its application.</summary>
    public bool HasMoved => _loan.LaterBranch is not null;

    /// <summary>The days that it ends in another branch than it began them.</summary>
    public IEnumerable<DateOnly> DaysOfMoves()
    {
        var branch = Loan.Empty(id).Apply(events[0].Event).Branch;
        foreach (var day in events.Where(booked => booked.Event is LoanEvents.BranchChanged).GroupBy(move => move.On))
        {
            var to = ((LoanEvents.BranchChanged)day.Last().Event).Branch;
            if (to != branch)
                yield return day.Key;
            branch = to;
        }
    }

    /// <summary>Whether no later day changes what it is worth.</summary>
    public bool HasEnded => _next == events.Count && !IsRunning;

    /// <summary>Whether it adds the same to every period from a day on. A loss counts as risk for a year.</summary>
    public bool HasEndedBefore(DateOnly day)
    {
        var lastOn = events[^1].On;
        if (lastOn >= day || IsSurelyRunning())
            return false;
        var ended = new PastLoan(_loan.Id, events).GoTo(lastOn);
        var state = ended.State;
        return ended.HasEnded && !(state.Application?.On >= day) && state.Account?.NextCapitalisedOn(lastOn) is null
            && Exposure.Of(state.Account).All(exposure => exposure.From <= day);
    }

    /// <summary>
    /// With the default that its money shows at the end of that day, whenever it was declared. Today has not ended,
    /// and the months of earlier releases keep what was declared.
    /// </summary>
    public Loan StateIn(BookingCalendar calendar) =>
        !IsRunning || On < calendar.PresentJournalFrom || On >= calendar.Today ? State
        : _loan with
        {
            Status = Defaulting.StandsAfter(_loan, _loan.Account!, On) ? LoanStatus.Defaulted : LoanStatus.Disbursed,
        };

    /// <summary>What a repayment pays on that day, or paid just before its reversal; null for other payments.</summary>
    public RepaymentAllocation? AllocationOf(PaymentKey payment, BookingCalendar calendar) =>
        _reversed.TryGetValue(payment, out var last) && last.On >= calendar.PresentJournalFrom
            ? last.Allocation
            : _loan.Account?.Allocations.GetValueOrDefault(payment)
                ?? _loan.Receipts.GetValueOrDefault(payment)?.Allocation;

    /// <summary>The days by which it is classed.</summary>
    public int DaysLateIn(BookingCalendar calendar) => On < calendar.PresentRulesFrom
        ? EarlierDaysLateOn(On)
        : calendar.TableOn(On).DaysOf(Lateness.Of(_loan.Account!, On), On);

    /// <summary>Goes to the end of a day.</summary>
    /// <param name="day">Not before <see cref="On"/>.</param>
    /// <param name="stepped">Called after each event, and with null when interest has become principal.</param>
    public PastLoan GoTo(DateOnly day, Action<BookedEvent?>? stepped = null)
    {
        while (true)
        {
            var next = _next < events.Count && events[_next].On <= day ? events[_next] : null;
            if (_loan.Account?.NextCapitalisedOn(On) is { } due && due <= (next?.On ?? day))
                (On, next) = (due, null);
            else if (next is not null)
                Take(next);
            else
                break;
            stepped?.Invoke(next);
        }
        On = day;
        return this;
    }

    // This spares most running loans a second replay.
    private bool IsSurelyRunning() =>
        events.Any(booked => booked.Event is LoanEvents.LoanDisbursed or LoanEvents.LoanImported)
        && !events.Any(booked => booked.Event is LoanEvents.LoanRepaid or LoanEvents.LoanWrittenOff
            or LoanEvents.DisbursementReversed or LoanEvents.ImportTakenBack);

    private void Take(BookedEvent next)
    {
        if (next.Event is LoanEvents.LoanRescheduled plan)
            _daysLateBeforePlan = EarlierDaysLateOn(plan.On);
        if (next.Event is LoanEvents.RepaymentReversed { PaymentKey: var payment }
            && _loan.Account!.Allocations.TryGetValue(payment, out var allocation))
            _reversed[payment] = (next.On, allocation);
        (_loan, On, _next) = (LoanHistory.After(_loan, next.Event), next.On, _next + 1);
    }

    /// <summary>Months that release 1.2.0 has closed leave out pauses, and stop counting at a new plan.</summary>
    private int EarlierDaysLateOn(DateOnly day) => Math.Max(
        Arrears.Of(_loan.Account!, day).DaysPastDue,
        _loan.Account is { ScheduleVersion: > 1, IsPlanKept: false } ? _daysLateBeforePlan : 0);
}
