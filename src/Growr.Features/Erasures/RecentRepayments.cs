using Growr.Actors.Lending;

namespace Growr.Features.Erasures;

/// <summary>
/// Keeps borrowers from erasing themselves while a repayment can bounce, which would reopen a loan without a borrower.
/// The office knows when the money is final, and so need not wait.
/// </summary>
internal static class RecentRepayments
{
    public static Refusal CouldBounce => new(Codes.IllegalState, "A repayment of the last 30 days could still bounce, "
        + "so nothing is erased yet. Ask again later, or ask the office to erase your account.");

    /// <exception cref="RefusedError">ILLEGAL_STATE.</exception>
    public static async Task RequireFinalAsync(Call call, IEnumerable<LoanView> loans)
    {
        if (!call.Organization.IsSafeguarded)
            return;
        var since = (await call.Node.Dates.OfAsync(call.Tenant))?.AddDays(-BounceDays);
        foreach (var paid in loans.SelectMany(loan => loan.Payments).Where(one => !one.IsReversed && one.On > since))
            if (await call.Node.Payments.Find(call.Tenant, paid.PaymentKey)
                is { Facts.Rail: PaymentRail.Bank or PaymentRail.MobileMoney })
                throw new RefusedError(CouldBounce);
    }

    private const int BounceDays = 30;
}
