using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Why `confirmReturn` would refuse you while a repayment can still bounce; otherwise null.</summary>
/// <param name="Key">Key of the payment.</param>
[Named("refundObstacle"), Needs(Act.ReadLoans)]
internal sealed record GetRefundObstacle(PaymentKey Key) : Query<Refusal?>
{
    protected override async Task<Refusal?> RunAsync(Call call)
    {
        var (payment, _) = await call.PaymentAsync(Key);
        return await call.Get<RefundGuard>().ObstacleAsync(call, payment);
    }
}
