using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Features.Accounting;
using Growr.Features.Loans;

namespace Growr.Features.Funding;

/// <summary>What a project's loans mean for its capital.</summary>
internal sealed class FundedLoans(GrowrNode node, Months months, SharingHistory history) : IFundedLoans
{
    /// <summary>The loans on which it depends what is left of one loan's deposit.</summary>
    /// <remarks>LIMIT: after a loss these are all of its project, as each share is rounded with the others.</remarks>
    public async Task<IReadOnlyList<LoanPosition>> SharingWithAsync(LoanView loan)
    {
        var capital = await ProjectCapital.OfAsync(node, loan.OrganizationId, loan.ProjectKey);
        return capital.PositionOf(loan.Key) is not { } own ? []
            : own is { SharesDeposit: true, Deposit.IsPositive: true } && capital.HasLosses
                ? capital.WithDepositOrLoss()
                : [own];
    }

    public async Task<LoanSums> SumsAsync(TenantId tenant, FundingView account) =>
        await SumsAsync(tenant, account, await node.TodayAsync(tenant));

    public async Task<LoanSums> SumsAsync(TenantId tenant, FundingView account, DateOnly today)
    {
        var loans = await ProjectCapital.OfAsync(node, tenant, account.ProjectKey);
        var past = await history.OfAsync(tenant, account, loans, today);
        return loans.SumsIn(account.Currency, today) with
        {
            Past = past,
            Sound = account.Senior?.Terms.CoverMin is null
                ? null
                : PortfolioRisk.Of(account.Currency, loans.Exposures, today).Sound(),
        };
    }

    public async Task<FundedRisk> RiskAsync(TenantId tenant, FundingView account)
    {
        var loans = await ProjectCapital.OfAsync(node, tenant, account.ProjectKey);
        var today = await node.TodayAsync(tenant);
        return new(loans, account.Currency, await months.TableAsync(tenant), today,
            await history.OfAsync(tenant, account, loans, today));
    }

    /// <summary>A loan with the deposit that the losses of its project have left.</summary>
    public async Task<LoanView> WithDepositLeftAsync(LoanView loan)
    {
        if (!loan.RiskDeposit.IsPositive) return loan;
        var loans = await SharingWithAsync(loan);
        var left = RiskDeposits.Left(loans, loan.RiskDeposit.Currency).GetValueOrDefault(loan.Key, loan.RiskDeposit);
        return loan with { RiskDeposit = left };
    }

    /// <summary>Whether either side still owes money for one of some loans that are over.</summary>
    public async Task<bool> IsAnyUnsettledAsync(IEnumerable<LoanView> loans) =>
        (await Task.WhenAll(loans.Select(WithDepositLeftAsync))).Any(LoanLookup.IsUnsettled);

    /// <summary>The plan with everything that is known today.</summary>
    public async Task<RepaymentPlan> PlanAsync(TenantId tenant, FundingView account)
    {
        var loans = await SumsAsync(tenant, account);
        return CostDebt.PlanOf(account, RepaymentPlan.LastDay(account, loans.On), loans);
    }
}
