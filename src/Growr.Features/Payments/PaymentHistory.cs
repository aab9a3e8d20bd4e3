using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>Reads what the rows of payments lack, without waking their entities.</summary>
internal static class PaymentHistory
{
    /// <summary>Each payment with its newest event of a type. One without such an event is left out.</summary>
    public static List<PaymentWith<TEvent>> WithLast<TEvent>(this Call call, IEnumerable<PaymentEntry> payments)
        where TEvent : IPaymentEvent
    {
        var wanted = payments.ToDictionary(payment => call.IdOf(payment.Key));
        if (wanted.Count == 0)
            return [];
        var events = call.Node.Journal.ReadSome(wanted.Keys, [call.Node.Features.Messages.Of(typeof(TEvent))]);
        return
        [
            .. from stored in events
               group stored by stored.Entity into life
               let last = life.Last()
               select new PaymentWith<TEvent>(wanted[life.Key], (TEvent)last.Event, last.Offset),
        ];
    }
}

/// <summary>A payment, one of its events, and the place of that in the journal.</summary>
internal sealed record PaymentWith<TEvent>(PaymentEntry Payment, TEvent Event, long Offset);
