using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Tenancy;

/// <summary>
/// Allows the operators of this node to see the people of your organization, to help them, until a time within a week.
/// Without this permission operators see only admins.
/// </summary>
/// <param name="Until">When the permission ends, within a week. Leave it out to end it now.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record AllowSupport(DateTimeOffset? Until = null) : Command<OrganizationView>
{
    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        if (Until is not null)
            await call.RequireNoResetAsync();
        return await call.ShownAsync(call.Change(call.Tenant,
            new OrganizationChange.AllowSupport(Until) { Command = call.Command }));
    }
}
