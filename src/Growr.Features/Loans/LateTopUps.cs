using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Features.Loans;

/// <summary>Keeps the risk of a late loan with those whose money it is. Each step of a top-up asks.</summary>
internal sealed class LateTopUps(GrowrNode node)
{
    /// <summary>Why a loan of a project cannot settle an earlier one on a day; null if it can.</summary>
    public async Task<Refusal?> ObstacleAsync(TenantId tenant, ProjectKey project, LoanKey earlier, DateOnly on)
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

    public async Task<bool> IsLateAsync(TenantId tenant, LoanKey loan, DateOnly on) =>
        await node.Entities.Query<TopUpRisk>(new LoanQueries.GetTopUpRisk(LendingGateway.IdOf(tenant, loan), on))
            is { Lateness: not null };

    private async Task<bool> HasInvestorsAsync(TenantId tenant, ProjectKey project, DateOnly on) =>
        await node.Funding.Find(tenant, project) is { } account
        && RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, on)).Lines
            .Any(line => line.Principal.IsPositive && (line.Tranche == Tranche.Senior || line.IntentId is not null));
}
