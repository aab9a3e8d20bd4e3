using Growr.Actors.Tenancy;
using Growr.Node.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// The quota of an organization and what it uses; null if there is none that you may see. Operators can see all, admins
/// their own.
/// </summary>
[Named("organizationUsage"), Needs(Act.ReadOrganization), Costly]
internal sealed record GetOrganizationUsage(TenantId Id) : Query<OrganizationUsage?>
{
    protected override async Task<OrganizationUsage?> RunAsync(Call call)
    {
        if (call.Caller.Role is not (Role.NodeOperator or Role.OriginatorAdmin)
            || call.FindOrganization(Id) is not { } found)
            return null;
        var quotas = call.Node.Tenancy.Quotas;
        var traffic = call.Node.Homes is null
            ? quotas.TrafficOf(Id)
            : await TrafficActor.AskAllAsync(call.Node.Actors, Id);
        return new OrganizationUsage(found.Quota ?? Quota.None, await quotas.StoredBytesAsync(Id), traffic);
    }
}
