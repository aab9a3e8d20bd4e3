using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>All organizations of this node. Their order does not change.</summary>
[Named("organizations"), Needs(Act.ManageNode)]
internal sealed record ListOrganizations : ListQuery<Page<OrganizationView>>
{
    protected override Task<Page<OrganizationView>> RunAsync(Call call) =>
        this.PageOfAsync(call.Node.Organizations, "organization/", one => one.Id.Value, call.ShownAsync);
}
