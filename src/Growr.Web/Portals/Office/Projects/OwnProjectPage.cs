using Growr.Actors.Tenancy;
using Growr.Features.Projects;
using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Office;

/// <summary>A page about one project of the admin's organization.</summary>
public abstract class OwnProjectPage : OfficePage
{
    [Parameter]
    public string Key { get; set; } = "";

    internal sealed override void Admit() => Visit.Require(Act.ManageProjects);

    internal async Task<ProjectShown> ProjectAsync() =>
        await Visit.AskAsync(new GetProject(new(Key))) is { } own && own.OrganizationId == Visit.Caller.Tenant
            ? own
            : throw RefusedError.NotFound("No such project.");
}
