using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Leaves a refund to an admin's approval while a repayment can bounce. The borrower's code shows that she got the
/// cash, but not that her cheque exists.
/// </summary>
internal sealed class RefundGuard(RecentRepayments recent) : IEntryGuard
{
    public async Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) =>
        entry is HandEntry.PaymentConfirmation { Payment: { } payment }
        && await ObstacleAsync(call, payment) is { } obstacle
            ? new(obstacle)
            : null;

    public async Task<Refusal?> ObstacleAsync(Call call, PaymentView payment) =>
        payment.Status == PaymentStatus.Pending && !call.May(Act.MoveLoans) && await CanBounceAsync(call, payment.Facts)
            ? new(Codes.Forbidden, "A repayment of this loan can still bounce, so an admin must approve this refund.")
            : null;

    /// <summary>Whether a payment gives back money that the organization may not keep.</summary>
    public async Task<bool> CanBounceAsync(Call call, PaymentFacts facts) =>
        facts.Direction is not (PaymentDirection.Disbursement or PaymentDirection.Repayment)
        && await recent.CanBounceAsync((await call.Node.Lending.Find(call.Tenant, facts.LoanKey))!);
}
