using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tenancy;

namespace Growr.Host.UseCases.Tenancy;

/// <summary>How far the deletion of an organization is; null if it was not deleted.</summary>
[Named("organizationDeletion"), Needs(Act.ManageNode)]
internal sealed record GetOrganizationDeletion(TenantId Id) : Query<OrganizationDeletion?>
{
    protected override Task<OrganizationDeletion?> RunAsync(Call call) =>
        Task.Run(() => call.Node.Tenancy.Deletions.Find(Id));
}
