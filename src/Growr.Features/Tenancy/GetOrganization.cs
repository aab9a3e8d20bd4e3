using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// An organization by ID; null if there is none that you may see. Operators can see all, other people their own.
/// </summary>
[Named("organization"), Needs(Act.ReadOrganization)]
internal sealed record GetOrganization(TenantId Id) : Query<OrganizationView?>
{
    protected override async Task<OrganizationView?> RunAsync(Call call) =>
        call.FindOrganization(Id) is { } found ? await call.ShownAsync(found) : null;
}
