using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Accounting;

/// <summary>An event of a loan, and the day from which the accounts show it.</summary>
public sealed record BookedEvent(DateOnly On, ILoanEvent Event)
{
    /// <summary>A wrong import that was taken back before its month was closed: it leaves no posting.</summary>
    public bool IsVoid { get; init; }

    /// <summary>Gives events their days by the rules of <see cref="BookingDays"/>.</summary>
    /// <param name="stored">The events of one loan, as the journal has them.</param>
    /// <param name="calendar">Of its organization.</param>
    /// <param name="hasBounced">Tells a payment that went back on its own day from a mistake.</param>
    /// <param name="transferOf">A payment's rail and reference, which tell it from others of its amount.</param>
    /// <returns>Those that matter to reports, in the order of their days.</returns>
    public static List<BookedEvent> Of(
        IEnumerable<(long Offset, ILoanEvent Event)> stored, BookingCalendar calendar,
        Func<PaymentKey, bool>? hasBounced = null, Func<PaymentKey, (PaymentRail, string?)>? transferOf = null)
    {
        var days = new BookingDays(calendar, transferOf);
        var moves = new List<BookedEvent>();
        foreach (var (offset, @event) in stored)
            if (@event is ImportTakenBack && days.Booked is [var import, ..] && !calendar.WasClosed(import.On, offset)
                && !days.Booked.Exists(one => one.Event is RepaymentRegistered or RecoveryReceived))
                return [import with { IsVoid = true }, new(import.On, @event) { IsVoid = true }];
            // No correction of money changes the day on which a borrower went to another branch.
            else if (@event is BranchChanged move)
                moves.Add(new(calendar.BookedOn(move.On, offset), move));
            else
                days.Add(@event, offset);
        var mistakes = MistakesIn(days.Booked, calendar, hasBounced).ToHashSet(ReferenceEqualityComparer.Instance);
        // OrderBy is stable: events of one day keep their order.
        return [.. days.Booked.Where(one => !mistakes.Contains(one)).Concat(moves).OrderBy(one => one.On)];
    }

    /// <summary>The payment that an event enters or reverses; null if it moves no money.</summary>
    public static PaymentKey? PaymentOf(ILoanEvent @event) => @event switch
    {
        LoanDisbursed e => e.PaymentKey,
        DisbursementReversed e => e.PaymentKey,
        RepaymentRegistered e => e.PaymentKey,
        RecoveryReceived e => e.PaymentKey,
        RepaymentReversed e => e.PaymentKey,
        MoneyReturned e => e.PaymentKey,
        ReturnReversed e => e.PaymentKey,
        _ => null,
    };

    internal static DateOnly? ValueDateOf(ILoanEvent @event) => @event switch
    {
        LoanImported e => e.Opening.On,
        LoanDisbursed e => e.On,
        DisbursementReversed e => e.On,
        RepaymentReversed e => e.On,
        ReturnReversed e => e.On,
        RepaymentRegistered e => e.On,
        RecoveryReceived e => e.On,
        MoneyReturned e => e.On,
        RestWaived e => e.On,
        ChargeWaived e => e.On,
        WaiverUndone e => e.On,
        BounceFeeCharged e => e.On,
        GuaranteeEvents.RefundWrittenOff e => e.On,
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

    /// <summary>The entries that were taken back before their month was closed, each with its reversal.</summary>
    private static IEnumerable<BookedEvent> MistakesIn(
        List<BookedEvent> booked, BookingCalendar calendar, Func<PaymentKey, bool>? hasBounced) =>
        from end in booked
        where end.On >= calendar.PresentJournalFrom && end.Event is RepaymentReversed or ReturnReversed or WaiverUndone
        from entry in booked
        where entry.On == end.On && Cancels(end.Event, entry.Event)
            && !(PaymentOf(entry.Event) is { } payment && hasBounced?.Invoke(payment) == true)
        from one in (BookedEvent[])[entry, end]
        select one;

    private static bool Cancels(ILoanEvent end, ILoanEvent entry) => entry switch
    {
        ChargeWaived waived => end is WaiverUndone undone && undone.Number == waived.Number,
        // A payment that has changed the rules of its loan must stay.
        RepaymentRegistered { IsCorrected: false } or RecoveryReceived or MoneyReturned =>
            PaymentOf(end) == PaymentOf(entry) && ValueDateOf(end) == ValueDateOf(entry),
        _ => false,
    };
}
