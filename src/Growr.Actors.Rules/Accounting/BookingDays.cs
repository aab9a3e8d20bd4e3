using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using static Growr.Actors.Accounting.BookedEvent;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Accounting;

/// <summary>
/// Gives the events of one loan their days in the accounts. An entry or a reversal counts from its value date while
/// that is open, and otherwise from the day on which it is made, or the end of the first open month. A mistake
/// that is corrected while its day is open leaves no trace.
/// </summary>
internal sealed class BookingDays(BookingCalendar calendar, Func<PaymentKey, (PaymentRail, string?)>? transferOf)
{
    // A pause, and the undoing of a write-off or an import, count from the day of their entry. A write-off for a closed
    // month, and the undoing of a new plan or a pause, count from the first open day. If the month of a write-off is
    // closed, payments stay recoveries until the day on which it is undone.

    // For the value date of each reversed payment, the day until which that payment counts.
    private readonly Dictionary<DateOnly, DateOnly> _countedUntil = [];
    private DateOnly _earliest, _correctedOn, _statusOn;
    private DateOnly? _overdrawnDueOn;
    private (List<BookedEvent> Booked, DateOnly Earliest) _beforePayout = ([], default);

    // What really happened after a wrongly entered payout. It waits for the right one; null while none is missing.
    private List<BookedEvent>? _carried;

    /// <summary>The events that matter to reports, in the order of the journal.</summary>
    public List<BookedEvent> Booked { get; private set; } = [];

    public void Add(ILoanEvent @event, long offset)
    {
        if (Place(@event, offset) is not { } day)
            return;
        if (@event is RepaymentRegistered paid && IsRecoveryOn(day, paid))
            @event = new RecoveryReceived(
                paid.Meta, paid.LoanKey, paid.PaymentKey, paid.Amount, paid.On, paid.Allocation, paid.OutstandingAfter)
            { Guarantee = paid.Guarantee };
        Booked.Add(new(day, @event));
        if (@event is LoanDisbursed payout)
            TakeCarried(payout, day);
    }

    /// <summary>Whether the day still shows an earlier write-off, which was undone before the payment's entry.
    /// </summary>
    private bool IsRecoveryOn(DateOnly day, RepaymentRegistered paid)
    {
        if (paid is not { TopUp: null, IsCorrected: false })
            return false;
        var losses = Booked.FindAll(one => one.Event is LoanWrittenOff or WriteOffUndone);
        return losses.FindLast(one => one.On <= day)?.Event is LoanWrittenOff lost && paid.On > lost.On
            && losses.Find(one => one.On > day)?.Event is WriteOffUndone { KeepsRecoveries: true };
    }

    private DateOnly? Place(ILoanEvent @event, long offset)
    {
        switch (@event)
        {
            case ApplicationReceived or ReservationGranted or LoanApplied or LoanApproved or LoanSigned
                or OfferChanged or AgreementRenewed or LoanCancelled:
                return Later(_earliest, calendar.EnteredOn(offset));
            // The money has been out all along, so no open day may show it as back.
            case LoanDisbursed again when _carried is not null
                || Booked.FindLast(booked => PaymentOf(booked.Event) is not null)?.Event
                    is DisbursementReversed { EnteredWrongly: true }:
                return PayOutOn(Later(again.On, FirstOpenDay(offset)));
            case LoanDisbursed or LoanImported:
                return PayOutOn(DayOf(@event, offset));
            case DisbursementReversed { On: not null, EnteredWrongly: true }
                when PayoutEndsOn(@event, offset) >= calendar.PresentJournalFrom:
                return CorrectPayout(@event, offset);
            case DisbursementReversed { On: not null }:
                return _statusOn = BeginOn(PayoutEndsOn(@event, offset));
            case RepaymentReversed { On: not null } or ReturnReversed { On: not null }:
                return Reverse(@event, offset);
            case RepaymentReversed { Reason: ArrivalProcess.TakenBack }:
                return _correctedOn = Reverse(@event, offset);
            case DelinquencyPaused:
                return _correctedOn = Today(offset);
            case WriteOffUndone:
                ForgetWriteOff(_statusOn = _correctedOn = Today(offset), offset);
                return _correctedOn;
            // The payment counts until today, and would count twice if it were entered again for an earlier day.
            case RepaymentReversed or DisbursementReversed or ReturnReversed or ImportTakenBack:
                return _earliest = Today(offset);
            case LoanRecounted { GivesRebate: true } or LoanRecounted { RaisesUntil: not null }:
            case MeetingNoted or MeetingStatusSet or RefinancingCorrected or ArrearsCapitalised:
                return FirstOpenDay(offset);
            case LoanWrittenOff { DecidedOn: not null } lost:
                return ReplaceWriteOffs(Later(lost.On, FirstOpenDay(offset)));
            case PlanUndone undone:
                return Undo(earlier => earlier is LoanRescheduled plan && plan.On == undone.On, offset);
            case PauseUndone undone:
                return Undo(earlier => earlier is DelinquencyPaused pause
                    && pause.FromOn == undone.FromOn && pause.UntilOn == undone.UntilOn, offset);
            case BounceFeeCharged fee:
                var bounced = Booked.Find(booked => PaymentOf(booked.Event) == fee.Bounced);
                return Later(bounced?.On ?? _earliest, DayOf(fee, offset));
            case BounceFeeRemoved removed:
                return Undo(
                    earlier => earlier is BounceFeeCharged charged && charged.Bounced == removed.Bounced, offset);
            case LoanReopened:
                return _statusOn = Later(_statusOn, Booked[^1].On);
            case LoanDefaulted or LoanCured or LoanRepaid:
                return _statusOn = Later(_statusOn, DayOf(@event, offset));
            // A late loan has one for each day. What being late costs follows from the date alone.
            case LoanAged aged when aged.OverdrawnDueOn != _overdrawnDueOn:
                _overdrawnDueOn = aged.OverdrawnDueOn;
                return DayOf(@event, offset);
            // A payment that is entered again takes over where the reversed one ends.
            case RepaymentRegistered or RecoveryReceived or MoneyReturned:
                ForgetBounce(@event, DayOf(@event, offset));
                return Later(_countedUntil.GetValueOrDefault(ValueDateOf(@event)!.Value), DayOf(@event, offset));
            default:
                return @event is LoanAged || ValueDateOf(@event) is null ? null : DayOf(@event, offset);
        }
    }

    private DateOnly Reverse(ILoanEvent reversal, long offset)
    {
        var entry = Booked.First(one => PaymentOf(one.Event) == PaymentOf(reversal));
        var day = Later(entry.On, ValueDateOf(reversal) ?? Today(offset));
        if (!calendar.WasClosed(day, offset))
            return _countedUntil[ValueDateOf(entry.Event)!.Value] = day;
        var lateOn = calendar.LateOn(offset);
        return _earliest = lateOn < calendar.EnteredOn(offset) ? Later(_earliest, lateOn) : Today(offset);
    }

    /// <summary>If the same money is entered again for its open day, it has never bounced.</summary>
    private void ForgetBounce(ILoanEvent again, DateOnly day)
    {
        if (day < calendar.PresentJournalFrom || !_countedUntil.ContainsKey(ValueDateOf(again)!.Value))
            return;
        var bounce = Booked.FindLast(one => one.Event is RepaymentReversed or ReturnReversed
            && EntryOf(one, Booked) is var entry && entry.On == day && IsSameMoney(entry.Event, again));
        if (bounce is null)
            return;
        Booked.RemoveAll(one => PaymentOf(one.Event) == PaymentOf(bounce.Event));
        _countedUntil.Remove(ValueDateOf(again)!.Value);
    }

    private DateOnly PayOutOn(DateOnly day)
    {
        _beforePayout = (Booked, _earliest);
        return BeginOn(day);
    }

    private DateOnly PayoutEndsOn(ILoanEvent reversal, long offset)
    {
        var lastMoneyOn = Booked.Where(one => PaymentOf(one.Event) is not null).Max(one => one.On);
        return calendar.BookedOn(Later(lastMoneyOn, DayOf(reversal, offset)), offset);
    }

    /// <returns>Null if the wrong payout's day is open, so that the loan is as it was before.</returns>
    private DateOnly? CorrectPayout(ILoanEvent reversal, long offset)
    {
        var payout = Booked.FindLastIndex(one => one.Event is LoanDisbursed);
        _carried = Booked[(payout + 1)..].FindAll(one =>
            (PaymentOf(one.Event) is not null || IsDecision(one.Event)) && IsOpen(EntryOf(one, Booked).On, offset));
        if (IsOpen(Booked[payout].On, offset))
        {
            Booked = _beforePayout.Booked;
            _statusOn = _earliest = Later(_beforePayout.Earliest, calendar.PresentJournalFrom);
            return null;
        }
        Booked.RemoveAll(_carried.Contains);
        return _statusOn = BeginOn(Later(PayoutEndsOn(reversal, offset), calendar.PresentJournalFrom));
    }

    private void TakeCarried(LoanDisbursed payout, DateOnly day)
    {
        var carried = _carried ?? [];
        Booked.AddRange(
            from one in carried
            where payout.KeepsDecisions || !IsDecision(one.Event)
            where !(ValueDateOf(EntryOf(one, carried).Event) < payout.On)
            select one with { On = Later(one.On, day) });
        _carried = null;
    }

    /// <summary>A mistake leaves no trace while its day is open, and otherwise ends on the first open day.</summary>
    private DateOnly? Undo(Predicate<ILoanEvent> isMistake, long offset)
    {
        var place = Booked.FindLastIndex(booked => isMistake(booked.Event));
        if (calendar.WasClosed(Booked[place].On, offset))
            return FirstOpenDay(offset);
        Booked.RemoveAt(place);
        return null;
    }

    /// <summary>Nothing that was stored before counts after this day, and nothing that follows before it.</summary>
    private DateOnly BeginOn(DateOnly day)
    {
        Booked = Booked.ConvertAll(one => one.On > day ? one with { On = day } : one);
        return _earliest = day;
    }

    /// <summary>
    /// A write-off that is undone while its day is open was never a loss. In the months that a release before 2.0.0
    /// has closed, that holds only if it was undone within its month, or backdated.
    /// </summary>
    private void ForgetWriteOff(DateOnly undoneOn, long offset)
    {
        var place = Booked.FindLastIndex(one => one.Event is LoanWrittenOff);
        var lost = Booked[place];
        if (IsOpen(lost.On, offset))
            Booked = [.. Booked[..place], .. Booked[(place + 1)..].Select(AsRepayment)];
        else if (undoneOn <= BookingCalendar.EndOfMonth(lost.On)
            || (lost.Event is LoanWrittenOff { DecidedOn: not null } && !calendar.WasClosed(lost.On, offset)))
            Booked.RemoveAt(place);

        BookedEvent AsRepayment(BookedEvent one) => one.On >= lost.On && one.Event is RecoveryReceived paid
            ? new(one.On, new RepaymentRegistered(paid.Meta, paid.LoanKey, paid.PaymentKey, paid.Amount, paid.On,
                paid.Allocation, paid.OutstandingAfter, [])
            { Guarantee = paid.Guarantee })
            : one;
    }

    /// <summary>Earlier write-offs, which were all undone, end before the one that counts from this day.</summary>
    private DateOnly ReplaceWriteOffs(DateOnly day)
    {
        Booked.RemoveAll(booked => booked.On >= day && booked.Event is LoanWrittenOff);
        Booked = Booked.ConvertAll(booked => booked.On > day && booked.Event is WriteOffUndone undone
            ? new(day, undone with { On = day })
            : booked);
        return day;
    }

    private DateOnly DayOf(ILoanEvent @event, long offset)
    {
        var day = Later(_earliest, calendar.BookedOn(ValueDateOf(@event)!.Value, offset));
        // Release 1.2.0 posted nothing before the last correction of a loan.
        return day < calendar.PresentRulesFrom ? Later(day, _correctedOn) : day;
    }

    /// <summary>For what has always been true of the loan, and was only learned late.</summary>
    private DateOnly FirstOpenDay(long offset) => Later(
        _earliest, calendar.Closings.LastOrDefault(closing => closing.Offset < offset)?.Until.AddDays(1) ?? _earliest);

    private DateOnly Today(long offset) => Later(Booked.Max(one => one.On), calendar.EnteredOn(offset));

    /// <summary>Whether a correction with this offset can still change the postings of a day.</summary>
    private bool IsOpen(DateOnly day, long offset) =>
        day >= calendar.PresentJournalFrom && !calendar.WasClosed(day, offset);

    /// <summary>For the reversal of a payment, that payment; otherwise the event itself.</summary>
    private static BookedEvent EntryOf(BookedEvent booked, List<BookedEvent> all) =>
        PaymentOf(booked.Event) is { } payment ? all.First(one => PaymentOf(one.Event) == payment) : booked;

    /// <summary>Whether it makes or ends one of the <see cref="KeptDecisions"/>.</summary>
    private static bool IsDecision(ILoanEvent @event) => @event
        is BounceFeeCharged or BounceFeeRemoved or ChargeWaived or WaiverUndone or DelinquencyPaused or PauseUndone;

    private bool IsSameMoney(ILoanEvent one, ILoanEvent other) => MoneyOf(one) is { } money && money == MoneyOf(other)
        && transferOf?.Invoke(PaymentOf(one)!.Value) == transferOf?.Invoke(PaymentOf(other)!.Value);

    /// <summary>The amount, day and guarantee of a payment. One that has changed the loan's rules has none.</summary>
    private static (Money, DateOnly, int?)? MoneyOf(ILoanEvent @event) => @event switch
    {
        RepaymentRegistered { IsCorrected: false } e => (e.Amount, e.On, e.Guarantee),
        RecoveryReceived e => (e.Amount, e.On, e.Guarantee),
        MoneyReturned e => (-e.Amount, e.On, e.Guarantee),
        _ => null,
    };

    private static DateOnly Later(DateOnly one, DateOnly other) => one > other ? one : other;
}
