using Growr.Actors.Funding;

namespace Growr.Features.Loans;

/// <summary>What a project can lend without the cash that it has set aside for cash-back.</summary>
internal static class FreeCapital
{
    /// <summary>Income covers cash-back first.</summary>
    public static Money Of(FundingView account, Money cashBack) => Money.Max(
        Money.Zero(account.Currency), Money.Min(account.Available, account.Available + account.Income - cashBack));

    public static async Task<Money> OfAsync(GrowrNode node, TenantId tenant, FundingView account) => Of(account,
        (await ProjectCapital.OfAsync(node, tenant, account.ProjectKey)).SumsIn(account.Currency, default).CashBack);

    /// <returns>What is free if that is less than a payout, or else null.</returns>
    /// <remarks>
    /// LIMIT: the account does not know the cash-back, so approvals at the same instant can still reserve it. To spare
    /// most applications the reading of all loans' sums, half of the project's capital is taken to cover it.
    /// </remarks>
    public static async Task<Money?> ShortOfAsync(GrowrNode node, TenantId tenant, ProjectKey project, Money payout)
    {
        if (await node.Funding.Find(tenant, project) is not { } account)
            return Money.Zero(payout.Currency);
        var capital = account.JuniorInPlace + account.SeniorInPlace;
        if (capital.IsPositive && (account.Available - payout).MinorUnits > capital.MinorUnits / 2)
            return null;
        return await OfAsync(node, tenant, account) is var free && payout > free ? free : null;
    }
}
