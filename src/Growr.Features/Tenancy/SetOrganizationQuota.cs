using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// Changes the quota of an organization. A limit that is left out keeps its value, and null removes it.
/// Repayments, signing in, exports and erasure work with a full quota, too.
/// </summary>
[Needs(Act.ManageNode), OnRepeat(Repeat.RunAgain)]
internal sealed record SetOrganizationQuota(TenantId Id, Quota Quota) : Command<OrganizationView>
{
    protected override Task<OrganizationView> RunAsync(Call call)
    {
        var quota = Quota.Keeping(call.Node.FindOrganization(Id)?.Quota, GivenFields?["quota"]);
        return call.ShownAsync(call.Change(Id, new OrganizationChange.SetQuota(quota) { Command = call.Command }));
    }
}
