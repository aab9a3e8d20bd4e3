using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>How all cash of a project would be divided if it were paid back today.</summary>
[Needs(Act.HandleFunding), ForKeys(ApiRight.ReadFunding)]
internal sealed record GetWaterfall(ProjectKey ProjectKey) : Query<Waterfall?>
{
    protected override async Task<Waterfall?> RunAsync(Call call) =>
        (await call.Get<FundedLoans>().PlanAsync(call.Tenant, await call.AccountAsync(ProjectKey))).Waterfall;
}
