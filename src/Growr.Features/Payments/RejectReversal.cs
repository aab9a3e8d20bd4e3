using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Rejects or withdraws the request to take a payment back. The payment goes on counting.</summary>
/// <param name="Key">Key of the payment.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record RejectReversal(PaymentKey Key) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var (payment, _) = await call.PaymentAsync(Key);
        if (payment.Status == PaymentStatus.Reversed)
            throw new RefusedError(Codes.IllegalState, "This payment has already been reversed.");
        await call.Get<Reversals>().ForgetAsync(Key);
        return payment;
    }
}
