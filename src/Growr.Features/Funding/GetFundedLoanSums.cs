using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>The sums of the loans in `fundedLoans` or `remoteLoans`; null if you see none there.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="OrganizationDid">DID of the lender, if it is on another node.</param>
[Named("fundedLoanSums"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record GetFundedLoanSums(ProjectKey ProjectKey, string? OrganizationDid = null) : Query<FundedLoanSums?>
{
    protected override async Task<FundedLoanSums?> RunAsync(Call call)
    {
        call.Needs(Scope.FundedPseudonymously);
        if (OrganizationDid is not null)
            return await call.Get<IHoldingsElsewhere>().LoanSumsAsync(call.Caller, OrganizationDid, ProjectKey);
        return await new ListFundedLoans(ProjectKey).LenderAsync(call) is { } lender
            && await call.Node.Funding.Find(lender, ProjectKey) is { } account
            && await call.Get<FundedLoans>().RiskAsync(lender, account) is { HasLoans: true } risk
                ? risk.Sums()
                : null;
    }
}

/// <summary>What the running loans of a project owe today.</summary>
/// <param name="OutstandingPrincipal">Principal that is still owed.</param>
/// <param name="Late">Of that, the principal of loans that are more than 30 days late.</param>
/// <param name="LatePercent">That share in whole percent, rounded up.</param>
public sealed record FundedLoanSums(Money OutstandingPrincipal, Money Late, int LatePercent)
{
    /// <summary>As in `PortfolioRisk`. For a lender on another node, the higher of what its rows show and what it
    /// states; null if neither tells.</summary>
    public int? AtRiskPercent { get; init; }

    /// <summary>What the lender sets aside for losses of these loans; null if it does not state it.</summary>
    public Money? Provision { get; init; }

    /// <summary>Null if nothing is secured. For a lender on another node, it is the lender's word.</summary>
    public SecuredShares? Secured { get; init; }

    internal static FundedLoanSums Of(Money all, Money late) =>
        new(all, late, all.IsPositive ? (int)Math.Ceiling(100m * late.MinorUnits / all.MinorUnits) : 0);
}
