using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Rejects or withdraws the request to take a payment back. The payment goes on counting.</summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="RequestId">`id` of the request that you have read; CONFLICT if it is no longer open.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record RejectReversal(PaymentKey Key, string? RequestId = null) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var (payment, loan) = await call.PaymentAsync(Key);
        if (payment.Status == PaymentStatus.Reversed)
            throw new RefusedError(Codes.IllegalState, "This payment has already been reversed.");
        await call.Get<Reversals>().RequireOpenAsync(call.Tenant, loan.Key, Key, RequestId);
        await call.Get<Reversals>().ForgetAsync(Key);
        return payment;
    }
}
