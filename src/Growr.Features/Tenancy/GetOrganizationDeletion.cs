using Growr.Actors.Tenancy;
using Growr.Node.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>How far the deletion of an organization is; null if it was not deleted.</summary>
[Named("organizationDeletion"), Needs(Act.ManageNode)]
internal sealed record GetOrganizationDeletion(TenantId Id) : Query<OrganizationDeletion?>
{
    protected override Task<OrganizationDeletion?> RunAsync(Call call) =>
        Task.Run(() => call.Node.Tenancy.Deletions.Find(Id));
}
