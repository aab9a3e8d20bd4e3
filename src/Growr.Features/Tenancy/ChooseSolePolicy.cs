using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Tenancy;

/// <summary>
/// Changes the approval policy to SOLE at once, and tells admins and investors. It needs your `approval`, and works
/// only once, while your organization has `mayChooseSole`.
/// </summary>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record ChooseSolePolicy : ApprovingCommand<OrganizationView>
{
    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        if (call.Organization.MayChooseSole)
        {
            await call.RequireNoResetAsync();
            await call.Get<Approvals>().ProveAsync(call, ApprovalRule.RelaxingPolicy);
        }
        var choice = new OrganizationChange.ChooseSole { Command = call.Command };
        return await call.ShownAsync(await call.Get<PolicyChanges>().ChangeAsync(call.Tenant, choice));
    }
}
