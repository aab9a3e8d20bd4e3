using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;

namespace Growr.Features.Loans;

/// <summary>Keeps the risk of a late loan with those whose money it is. Each step of a top-up asks.</summary>
internal sealed class LateTopUps(GrowrNode node)
{
    /// <summary>Why a loan of a project cannot settle an earlier one on a day; null if it can.</summary>
    public async Task<Refusal?> ObstacleAsync(TenantId tenant, ProjectKey project, LoanKey earlier, DateOnly on) =>
        await OfDayAsync(tenant, project, earlier, on) ?? await OfBackdatingAsync(tenant, project, earlier, on);

    /// <summary>What a wrongly entered payout kept back for that loan. It was checked when it was first entered.
    /// </summary>
    public async Task<Settlement?> KeptBeforeAsync(LoanView topUp, LoanKey earlier) =>
        topUp.MisenteredPayout is { } wrong
        && await node.Payments.Find(topUp.OrganizationId, wrong.PaymentKey) is { Facts.Settles: { } kept }
        && kept.LoanKey == earlier
            ? kept
            : null;

    public async Task<bool> IsLateAsync(TenantId tenant, LoanKey loan, DateOnly on) =>
        await node.Entities.Query<TopUpRisk>(new LoanQueries.GetTopUpRisk(LendingGateway.IdOf(tenant, loan), on))
            is { Lateness: not null };

    // Only the lender vouches for the day of a payout, so investors must take its word for a few days at most.
    private async Task<Refusal?> OfBackdatingAsync(TenantId tenant, ProjectKey project, LoanKey earlier, DateOnly on)
    {
        var today = await node.TodayAsync(tenant);
        var oldest = today.AddDays(-BackdatedDaysMax);
        return on < oldest && await IsLateAsync(tenant, earlier, today)
            && await HasInvestorsAsync(tenant, project, today)
            ? await OfDayAsync(tenant, project, earlier, oldest)
            : null;
    }

    private async Task<Refusal?> OfDayAsync(TenantId tenant, ProjectKey project, LoanKey earlier, DateOnly on)
    {
        if (!await IsLateAsync(tenant, earlier, on))
            return null;
        var loan = (await node.Lending.Find(tenant, earlier, on))!;
        if (loan.ProjectKey != project)
            return new(Codes.IllegalState, "The earlier loan is late or at risk, so only a loan of its own project "
                + "can settle it.");
        return loan.Opening is not null && await HasInvestorsAsync(tenant, project, on)
            ? new(Codes.IllegalState, "The earlier loan was imported and is late or at risk, so the money of "
                + "investors cannot settle it.")
            : null;
    }

    private async Task<bool> HasInvestorsAsync(TenantId tenant, ProjectKey project, DateOnly on) =>
        await node.Funding.Find(tenant, project) is { } account
        && RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, on)).Lines
            .Any(line => line.Principal.IsPositive && (line.Tranche == Tranche.Senior || line.IntentId is not null));

    private const int BackdatedDaysMax = 7;
}
