using Growr.Actors.Books;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Registers;

namespace Growr.Features.Rails;

/// <summary>The payouts of one loan in one direction, one after the other.</summary>
internal sealed class PayoutAttempts(GrowrNode node)
{
    /// <summary>The order for a payment, numbered after the earlier ones.</summary>
    public async Task<PayoutOrder> OrderAsync(Rail rail, PaymentView payment, DateOnly today)
    {
        var order = new PayoutOrder(rail.Kind.Name, rail.Account, payment.Facts.Net(), today);
        var number = PayoutAttempt.NumberOf(order, await BeforeAsync(rail.Tenant, payment));
        return order with { Attempt = new(payment.Facts.LoanKey, payment.Facts.Direction, number) };
    }

    /// <summary>The payouts that came before a payment that waits.</summary>
    public async Task<List<PayoutView>> BeforeAsync(TenantId tenant, PaymentView payment)
    {
        var earlier = await Task.WhenAll(
            from key in await OthersAsync(tenant, payment)
            select node.Entities.Query<PayoutView>(new GetPayout(Payout.IdOf(tenant, key))));
        return [.. earlier.OfType<PayoutView>()];
    }

    /// <summary>The other payments of a payment's loan and direction.</summary>
    public async Task<List<PaymentKey>> OthersAsync(TenantId tenant, PaymentView payment)
    {
        var books = node.BooksOf(tenant);
        await books.WholeAsync();
        return
        [
            .. from row in books.Read("payments").Rows(BookKeys.PaymentsOf(payment.Facts.LoanKey))
               let other = PaymentEntry.Of(row.Value)
               where other.Direction == payment.Facts.Direction && other.Key != payment.Key
               select other.Key,
        ];
    }
}
