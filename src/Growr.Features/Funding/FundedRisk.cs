using System.Collections.Immutable;
using Growr.Actors.Accounting;
using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Features.Funding;

/// <summary>The risk of a project's loans today, by the rules and the table of its office.</summary>
internal sealed class FundedRisk(
    ProjectCapital loans, Currency currency, ProvisionTable table, DateOnly today, ImmutableArray<PastSums>? past)
{
    public bool HasLoans => loans.Currency is not null;

    public Money Provision => table.ProvisionOf(currency, loans.Exposures, today);

    public FundedLoanSums Sums()
    {
        var risk = PortfolioRisk.Of(currency, loans.Exposures, today);
        return FundedLoanSums.Of(risk.Principal, PortfolioRisk.Of(currency, loans.MarkedLate, today).Principal) with
        {
            AtRiskPercent = risk.AtRiskPercent,
            Provision = Provision,
            Secured = loans.SecuredOf(risk.Principal),
        };
    }

    /// <summary>The loans as if what is set aside for the funded ones at risk had been written off.</summary>
    public LoanSums Impaired()
    {
        var atRisk = loans.Exposures.Where(one => !one.IsImported && one.Lateness.IsAtRiskOn(today));
        return loans.SumsIn(currency, today, table.ProvisionOf(currency, atRisk, today)) with { Past = past };
    }

    public RepaymentPlan ImpairedPlan(FundingView account) =>
        CostDebt.PlanOf(account, RepaymentPlan.LastDay(account, today), Impaired());
}
