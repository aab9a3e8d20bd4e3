using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Rails.ArrivalCommands;
using static Growr.Actors.Rails.ArrivalEvents;
using static Growr.Actors.Rails.ArrivalStatus;
using static Growr.Actors.Rails.SightCommands;
using static Growr.Actors.Rails.SightEvents;

namespace Growr.Actors.Rails;

/// <summary>
/// The rules of an arrival on a watched rail. It counts only while it has its confirmations. When it has them again, it
/// is booked by itself, unless it was left to people before.
/// </summary>
internal static class SightRules
{
    public static Decision<IArrivalEvent> Decide(Arrival money, IArrivalCommand command, EventMeta meta) =>
        command switch
        {
            Sight sight => See(money, sight, meta),
            LeaveUnmatched left => IsOpen(money) && money.Doubt != left.Doubt
                ? Then(new ArrivalUnmatched(meta, left.Doubt, left.Likely))
                : Nothing,
            Unbook undone => money.Status == Booked && undone.PaymentKey == money.Payment
                ? Unbooked(money, meta)
                : Nothing,
            Book book when money.Divided is null
                && (book.By == ActorId.System ? IsOpen(money) : money.Status is Unmatched or Dismissed) =>
                Begin(money, book, meta),
            Dismiss dismiss when (dismiss.By == ActorId.System ? IsOpen(money) : IsListed(money)) =>
                Then(new ArrivalDismissed(meta, dismiss.Reason)),
            _ => Refuse(Codes.IllegalState, "This money does not wait for a decision. Read the list again."),
        };

    public static Arrival Apply(Arrival money, ArrivalSighted sighted)
    {
        var state = sighted.State;
        if (IsOther(money, sighted.Facts))
            money = money with { Facts = sighted.Facts, Status = Gone, LastBooking = null, LoanKey = null };
        money = money with { Sight = state };
        if (money.Status == Booked && state is SightState.Confirmed or SightState.Missing)
            return money with { Doubt = state == SightState.Missing ? ArrivalDoubt.NotConfirmed : null };
        if (state == SightState.Confirmed)
            return money with { Status = money.Left?.Status ?? Seen, Doubt = money.Left?.Doubt, Left = null };
        var hasParts = money.Divided is not null;
        return money with
        {
            Status = state == SightState.Confirming ? Confirming : Gone,
            Doubt = money.IsEnteredByHand || hasParts ? ArrivalDoubt.StillCounted : null,
            Left = money.Status is Unmatched or Dismissed ? (money.Status, money.Doubt)
                : money.Status == Booked && hasParts ? (Booked, null)
                : money.Left,
            CleanUp = money.Status == Booked && !hasParts ? ArrivalCleanUp.Look : money.CleanUp,
            Wish = null,
        };
    }

    // After a reorganization the same proof can mean another transfer of its transaction. The old one goes first.
    private static Decision<IArrivalEvent> See(Arrival money, Sight sight, EventMeta meta)
    {
        var isOther = IsOther(money, sight.Facts);
        if (isOther && (money.Facts is null || money.Status == Gone))
            return Then(new ArrivalSighted(meta, sight.Facts, sight.State));
        var state = isOther ? SightState.Gone : sight.State;
        return state == money.Sight ? Nothing : Then(new ArrivalSighted(meta, money.Facts!, state));
    }

    private static Decision<IArrivalEvent> Unbooked(Arrival money, EventMeta meta)
    {
        var unmatched = new ArrivalUnmatched(
            meta, money.LoanKey is null ? ArrivalDoubt.CapitalReverted : ArrivalDoubt.RepaymentReversed, money.LoanKey);
        return money.Sight == SightState.Confirmed
            ? Then(unmatched)
            : Then(unmatched, new ArrivalSighted(meta, money.Facts!, money.Sight!.Value));
    }

    private static Decision<IArrivalEvent> Begin(Arrival money, Book book, EventMeta meta)
    {
        var booking = book.Booking;
        // What was dismissed may have been sent back.
        if ((book.NeedsSecond || money.Status == Dismissed) && !book.IsAlone
            && (money.Wish?.For != booking.For || money.Wish.By == book.By))
            return Then(new BookingWished(meta, booking.For));
        if (money.LastBooking is { } last && last.Value.Amount.Currency == booking.Value.Amount.Currency)
            booking = booking with { Value = last.Value };
        if (money.LastBooking is { ValueDate: var day } && book.By == ActorId.System)
            booking = booking with { ValueDate = day };
        return Then(new BookingBegun(meta, booking));
    }

    private static bool IsOpen(Arrival money) => money.Status == Seen || Arrival.WaitsForPrice(money.Doubt);

    private static bool IsListed(Arrival money) => money.Doubt is not null || money.Wish is not null;

    private static bool IsOther(Arrival money, ArrivalFacts facts) =>
        (money.Facts?.Place, money.Facts?.Token) != (facts.Place, facts.Token);

    private static Decision<IArrivalEvent> Then(params IArrivalEvent[] events) => Accept(events);

    private static Decision<IArrivalEvent> Nothing => AlreadyDone<IArrivalEvent>();
}
