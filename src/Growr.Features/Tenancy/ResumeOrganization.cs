using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>Ends a suspension. Projects stay deactivated until an admin activates them.</summary>
[Needs(Act.ManageNode)]
internal sealed record ResumeOrganization(TenantId Id, string Reason) : Command<OrganizationView>
{
    protected override Task<OrganizationView> RunAsync(Call call) =>
        call.ShownAsync(call.Change(Id, new OrganizationChange.Resume(Input.Words(Reason)) { Command = call.Command }));
}
