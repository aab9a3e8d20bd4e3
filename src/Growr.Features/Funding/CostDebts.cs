using Growr.Actors.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>Keeps an organization's own money in its projects while it has a <see cref="CostDebt"/> in any.</summary>
internal static class CostDebts
{
    /// <summary>The debt in the first currency that has one; null if there is none.</summary>
    public static async Task<Money?> CostDebtAsync(this Call call)
    {
        var accounts = await Task.WhenAll(
            call.Get<LoanLookup>().ProjectKeys(call.Tenant).Select(call.FindAccountAsync));
        Money? all = null;
        foreach (var account in accounts.OfType<FundingView>().Where(MayHaveDebt))
        {
            var debt = CostDebt.Of(account, await call.Get<FundedLoans>().SumsAsync(call.Tenant, account));
            if (debt.IsPositive && (all ?? debt).Currency == debt.Currency)
                all = all + debt ?? debt;
        }
        return all;
    }

    /// <summary>Own cash that has become free first repays what it can. A refund to investors always passes.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE.</exception>
    public static async Task RequireNoCostDebtAsync(this Call call, FundingView account, FundingRow refund)
    {
        if (!IsPartlyOwn(account, refund))
            return;
        await call.Get<ICashSharing>().ShareAsync(call.Tenant);
        if (await call.CostDebtAsync() is { } debt)
            throw new RefusedError(Codes.IllegalState, $"The organization owes its investors {debt} for costs, and can "
                + $"take nothing out until that is repaid. If the money has already left, enter it as running costs.");
    }

    public static bool MayHaveDebt(FundingView account) =>
        account.Missing is { OwedFrom: not null } missing && missing.Gone().Lost().IsPositive;

    // A refund without an intent reaches the contracts of its source once the own capital there is used up.
    private static bool IsPartlyOwn(FundingView account, FundingRow refund) =>
        refund.IntentId is null && !account.IsSenior(refund.FundingId)
        && InvestorEntries.PartsOf(account, refund).Select(share => share.Part)
            .Where(part => part.Key == refund.Key && part.IntentId is not null)
            .Sum(part => part.Amount.MinorUnits) < refund.Amount.MinorUnits;
}
