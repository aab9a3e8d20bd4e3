using Growr.Actors.Lending;

namespace Growr.Features.Erasures;

/// <summary>
/// Keeps borrowers from erasing themselves while a repayment can bounce, which would reopen a loan without a borrower.
/// The office knows when the money is final, and so need not wait.
/// </summary>
internal static class RecentRepayments
{
    /// <summary>For the erasure of an account, whose request stays and stops new loans.</summary>
    public static Refusal CouldBounce => new(Codes.IllegalState, "A repayment of the last 30 days could still bounce, "
        + "so nothing is erased yet, and no new loan can begin. Ask again later, ask the office to erase your account, "
        + "or take the request back with `withdrawErasure`.");

    public static async Task<bool> CanBounceAsync(Call call, IEnumerable<LoanView> loans)
    {
        var since = (await call.Node.Dates.OfAsync(call.Tenant))?.AddDays(-BounceDays);
        var dayOf = await call.Node.Dates.DaysOfAsync(call.Organization);
        foreach (var paid in loans.SelectMany(loan => loan.Payments).Where(one => !one.IsReversed))
            // A cheque can count from a day long before the bank gets it.
            if (await call.Node.Payments.Find(call.Tenant, paid.PaymentKey)
                    is { Facts.Rail: PaymentRail.Bank or PaymentRail.MobileMoney } payment
                && (paid.On > since || dayOf(payment.AddedAt) > since))
                return true;
        return false;
    }

    private const int BounceDays = 30;
}
