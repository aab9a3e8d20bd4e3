using Growr.Actors.Payments;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Origination;

/// <summary>
/// The earlier loan can become late while a top-up waits for its confirmation. A payout that was entered wrongly is
/// only recorded again.
/// </summary>
// A bounced payment can show later that a top-up settled a late loan. The top-up then stays, because its money has left
// and both agreements are signed.
internal sealed class LateTopUpGuard(LateTopUps topUps) : IEntryGuard
{
    public async Task<RefusedError?> RefusalAsync(Call call, HandEntry entry)
    {
        if (entry is not HandEntry.PaymentConfirmation
            {
                Payment: { Status: PaymentStatus.Pending, Facts: { Settles: { } kept } payout } payment,
            })
            return null;
        if (!payout.WasNeverPaid && await call.FindAnyLoanAsync(payout.LoanKey) is { } loan
            && await topUps.KeptBeforeAsync(loan, kept.LoanKey) is not null)
            return null;
        var dayOf = await call.Node.Dates.DaysOfAsync(call.Organization);
        var on = entry.NamedOn ?? (payout.On < dayOf(payment.AddedAt) ? payout.On : await call.TodayAsync());
        return await topUps.ObstacleAsync(call.Tenant, payout.ProjectKey, kept.LoanKey, on) is { } obstacle
            ? new(obstacle)
            : null;
    }
}
