using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>Ends one of an organization's `policyRequests`, with its notice. Any admin or operator can.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="RequestId">ID of the request.</param>
[Needs(Act.ManageUsers), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record RejectPolicyRequest(TenantId OrganizationId, string RequestId) : Command<OrganizationView>
{
    protected override Task<OrganizationView> RunAsync(Call call) => call.ShownAsync(call.Change(
        call.Governed(OrganizationId).Id, new OrganizationChange.RejectRequest(RequestId) { Command = call.Command }));
}
