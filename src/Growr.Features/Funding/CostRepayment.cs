using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>Shares missing cash anew while investors cover some of it, also if that debt is written off.</summary>
internal sealed class CostRepayment(GrowrNode node, FundedLoans loans, ICashSharing sharing) : ICostRepayment
{
    public async Task RepayAsync(TenantId tenant)
    {
        if (await AreCoveredByInvestorsAsync(tenant))
            await sharing.ShareAsync(tenant);
    }

    private async Task<bool> AreCoveredByInvestorsAsync(TenantId tenant)
    {
        foreach (var row in node.BooksOf(tenant).ReadIfSound("funding", book => book.Rows(BookKeys.AllCashOwed)))
            if (await node.Funding.Find(tenant, new(row.Key.Split('/')[1])) is { } account
                && InvestorStakes.AreIn(account) && CostDebts.MayHaveDebt(account)
                && CostDebt.Of(account with { CostWriteOffs = null }, await loans.SumsAsync(tenant, account))
                    .IsPositive)
                return true;
        return false;
    }
}
