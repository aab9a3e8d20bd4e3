using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>The collateral of a loan; without a key, the items of up to 100 loans that can be handed back.</summary>
/// <param name="LoanKey">Key of the loan. Admins and auditors can leave it out.</param>
[Named("collateral"), Needs(Act.ReadLoans), Essential]
internal sealed record ListCollateral(LoanKey? LoanKey = null) : Query<IReadOnlyList<CollateralShown>>
{
    protected override async Task<IReadOnlyList<CollateralShown>> RunAsync(Call call)
    {
        if (LoanKey is { } key)
            return await CollateralShown.OfAsync(call, await call.LoanAsync(key));
        call.Needs(Scope.OwnOrganization);
        var waiting = GuaranteeAccess.Waiting(LoanWaits.HandingBack) with { Limit = LoansMax };
        var shown = new List<CollateralShown>();
        foreach (var entry in (await call.Node.ListsAsync(call.OwnTenant)).Rows(Tables.Loans, waiting).ToList())
            shown.AddRange(await CollateralShown.OfAsync(call, await call.LoanAsync(entry.Key)));
        return shown.FindAll(one => one.Item.Status == CollateralStatus.ToHandBack && !one.ServesGuarantors);
    }

    private const int LoansMax = 100;
}
