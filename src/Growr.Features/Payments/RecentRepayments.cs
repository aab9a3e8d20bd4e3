using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>
/// Says whether a repayment can still bounce. That would reopen its loan, so until then nobody alone refunds money,
/// hands collateral back or erases the borrower.
/// </summary>
internal sealed class RecentRepayments(GrowrNode node, IEnumerable<IProviderChecks> providers)
{
    public async Task<bool> CanBounceAsync(params IEnumerable<LoanView> loans)
    {
        foreach (var loan in loans)
        {
            var tenant = loan.OrganizationId;
            var since = (await node.Dates.OfAsync(tenant))?.AddDays(-BounceDays);
            var dayOf = await node.Dates.DaysOfAsync(node.FindOrganization(tenant)!);
            foreach (var paid in loan.Payments.Reverse().Where(one => !one.IsReversed))
                // A cheque can count from a day long before the bank gets it.
                if (await node.Payments.Find(tenant, paid.PaymentKey) is { } payment
                    && (paid.On > since || dayOf(payment.AddedAt) > since) && !await IsFinalAsync(tenant, payment))
                    return true;
        }
        return false;
    }

    private async Task<bool> IsFinalAsync(TenantId tenant, PaymentView payment)
    {
        if (payment.Facts.Rail is not (PaymentRail.Bank or PaymentRail.MobileMoney)
            || payment.Method == ConfirmationMethod.TopUp)
            return true;
        foreach (var provider in providers)
            if (payment.Proof is { } proof && await provider.IsFinalAsync(tenant, proof))
                return true;
        return false;
    }

    private const int BounceDays = 30;
}

internal interface IProviderChecks
{
    /// <summary>Whether a provider has reported the money of this reference, and has not taken it back since.</summary>
    Task<bool> IsFinalAsync(TenantId tenant, string proof);
}
