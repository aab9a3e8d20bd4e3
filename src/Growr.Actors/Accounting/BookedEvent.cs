using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Accounting;

/// <summary>An event of a loan, and the day from which the accounts show it.</summary>
public sealed record BookedEvent(DateOnly On, ILoanEvent Event)
{
    /// <summary>A wrong import that was taken back before its month was closed: it leaves no posting.</summary>
    public bool IsVoid { get; init; }

    /// <summary>
    /// Money counts from its value date while that is open. A correction counts from the day on which it is made, and
    /// nothing that follows it counts earlier: a payment that is entered again would count twice until then.
    /// </summary>
    /// <param name="stored">The events of one loan, as the journal has them.</param>
    /// <param name="calendar">Of its organization.</param>
    /// <returns>Those that matter to reports, in the order of their days.</returns>
    public static List<BookedEvent> Of(IEnumerable<(long Offset, ILoanEvent Event)> stored, BookingCalendar calendar)
    {
        var booked = new List<BookedEvent>();
        var (earliest, lastStatusOn, overdrawnDueOn) = (DateOnly.MinValue, DateOnly.MinValue, (DateOnly?)null);
        foreach (var (offset, @event) in stored)
            switch (@event)
            {
                case ApplicationReceived or ReservationGranted or LoanApplied or LoanApproved or LoanSigned
                    or AgreementRenewed or LoanCancelled:
                    booked.Add(new(Later(earliest, calendar.EnteredOn(offset)), @event));
                    break;
                case LoanDisbursed or LoanImported:
                    earliest = DayOf(@event, offset);
                    booked = booked.ConvertAll(one => one.On > earliest ? one with { On = earliest } : one);
                    booked.Add(new(earliest, @event));
                    break;
                case ImportTakenBack when !calendar.WasClosed(booked[0].On, offset)
                    && !booked.Exists(one => one.Event is RepaymentRegistered or RecoveryReceived):
                    return [booked[0] with { IsVoid = true }, new(booked[0].On, @event) { IsVoid = true }];
                case RepaymentReversed or DisbursementReversed or ReturnReversed or ImportTakenBack or WriteOffUndone
                    or DelinquencyPaused or LoanReopened:
                    earliest = Later(booked.Max(one => one.On), calendar.EnteredOn(offset));
                    if (@event is WriteOffUndone)
                        ForgetWriteOff(booked, earliest);
                    booked.Add(new(earliest, @event));
                    break;
                case LoanDefaulted or LoanCured or LoanRepaid:
                    booked.Add(new(lastStatusOn = Later(lastStatusOn, DayOf(@event, offset)), @event));
                    break;
                // A late loan has one for each day. What being late costs follows from the date alone.
                case LoanAged aged when aged.OverdrawnDueOn != overdrawnDueOn:
                    overdrawnDueOn = aged.OverdrawnDueOn;
                    booked.Add(new(DayOf(@event, offset), @event));
                    break;
                case not LoanAged when ValueDateOf(@event) is not null:
                    booked.Add(new(DayOf(@event, offset), @event));
                    break;
            }
        // OrderBy is stable: events of one day keep their order.
        return [.. booked.OrderBy(one => one.On)];

        DateOnly DayOf(ILoanEvent @event, long offset) =>
            Later(earliest, calendar.BookedOn(ValueDateOf(@event)!.Value, offset));
    }

    /// <summary>A write-off that is undone within its month was never a loss.</summary>
    private static void ForgetWriteOff(List<BookedEvent> booked, DateOnly undoneOn)
    {
        var place = booked.FindLastIndex(one => one.Event is LoanWrittenOff);
        if (undoneOn <= BookingCalendar.EndOfMonth(booked[place].On))
            booked.RemoveAt(place);
    }

    private static DateOnly? ValueDateOf(ILoanEvent @event) => @event switch
    {
        LoanImported e => e.Opening.On,
        LoanDisbursed e => e.On,
        RepaymentRegistered e => e.On,
        RecoveryReceived e => e.On,
        MoneyReturned e => e.On,
        RestWaived e => e.On,
        ChargeWaived e => e.On,
        LoanRecounted e => e.On,
        LoanRescheduled e => e.On,
        LoanWrittenOff e => e.On,
        DueDateMoved e => e.On,
        LoanAged e => e.On,
        LoanDefaulted e => e.On,
        LoanCured e => e.On,
        LoanRepaid e => e.On,
        _ => null,
    };

    private static DateOnly Later(DateOnly one, DateOnly other) => one > other ? one : other;
}
