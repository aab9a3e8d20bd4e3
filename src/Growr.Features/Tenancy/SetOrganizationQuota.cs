using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// Changes the quota of an organization. A limit that is left out or null keeps its value, and 0 removes it.
/// Repayments, signing in, exports and erasure work with a full quota, too.
/// </summary>
[Needs(Act.ManageNode), OnRepeat(Repeat.RunAgain)]
internal sealed record SetOrganizationQuota(TenantId Id, Quota Quota) : Command<OrganizationView>
{
    protected override Task<OrganizationView> RunAsync(Call call) =>
        call.ShownAsync(call.Change(Id, new OrganizationChange.SetQuota(Quota) { Command = call.Command }));
}
