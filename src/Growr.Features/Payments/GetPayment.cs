using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>A payment by its key; null if there is none that you may see.</summary>
/// <param name="Key">Key of the payment.</param>
[Named("payment"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadPayments)]
internal sealed record GetPayment(PaymentKey Key) : Query<PaymentView?>
{
    protected override async Task<PaymentView?> RunAsync(Call call) => (await call.FindPaymentAsync(Key))?.Payment;
}
