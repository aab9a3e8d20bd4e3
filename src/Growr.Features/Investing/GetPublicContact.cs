using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Projects;

namespace Growr.Features.Investing;

/// <summary>
/// Whom investors and newcomers can ask for an invitation to a project. Null if its organization names nobody, or if there is no
/// project that you may see.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
[Named("publicContact"), Needs(Act.ReadProjects, WithoutSession = true)]
internal sealed record GetPublicContact(ProjectKey ProjectKey) : Query<string?>
{
    protected override async Task<string?> RunAsync(Call call)
    {
        if (await call.FindAnyProjectAsync(ProjectKey) is not { } project) return null;
        var tenant = project.OrganizationId.Value;
        var rows = await call.Get<AccountsStore>().ReadAsync(
            new("""SELECT "Text" FROM public_contacts WHERE "TenantId" = @p1""", tenant),
            row => new PublicContactRow { TenantId = tenant, Text = row.GetString(0) });
        return rows.SingleOrDefault()?.Open(call.Get<AccountKeys>());
    }
}
