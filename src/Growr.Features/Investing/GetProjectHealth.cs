using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;

namespace Growr.Features.Investing;

/// <summary>
/// How a project keeps its senior terms, for its admins and investors, also invited ones. Null for anybody else.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="OrganizationDid">DID of the lender, if it is on another node. This node then judges the state itself.
/// The cash and the senior principal are the lender's word, the dues are your own, and there is no room. The answer is
/// null if the lender states no figures.</param>
[Named("projectHealth"), Needs(Act.HandleFunding), Costly]
internal sealed record GetProjectHealth(ProjectKey ProjectKey, string? OrganizationDid = null) : Query<ProjectHealth?>
{
    protected override async Task<ProjectHealth?> RunAsync(Call call)
    {
        if (OrganizationDid is not null)
        {
            call.Needs(Scope.ReadOwn);
            return await call.Get<IHoldingsElsewhere>().HealthAsync(call.Caller, OrganizationDid, ProjectKey);
        }
        if (call.Scope == Scope.OwnOrganization)
            return await call.FindAccountAsync(ProjectKey) is { } own
                ? await ProjectHealth.OfAsync(call.Node, call.Tenant, own)
                : null;
        return await call.FindAnyAccountAsync(ProjectKey) is var (tenant, account)
            && call.Get<IntentDesk>().OwnIn(tenant, call.User)
                .Where(one => one.Project == ProjectKey && Intent.ShowsHealth(one.Status)).ToList() is [var open, ..]
            ? await ProjectHealth.OfAsync(call.Node, tenant, account, open.Id)
            : null;
    }
}
