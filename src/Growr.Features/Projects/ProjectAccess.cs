using Growr.Actors.Origination;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>Projects as a caller may see and change them.</summary>
internal static class ProjectAccess
{
    /// <summary>Null when there is none.</summary>
    public static async Task<ProjectView?> FindProjectAsync(this Call call, ProjectKey key)
    {
        if (!call.Node.Has(call.Tenant))
            return null;
        call.Get<ApiMetrics>().Read(EntityKinds.Projects);
        return await call.Node.Projects.Find(call.Tenant, key) is { } found
            ? ProjectVisibility.Of(call.Caller.RightTo(Act.ReadProjects), found)
            : null;
    }

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<ProjectView> ProjectAsync(this Call call, ProjectKey key) =>
        await call.FindProjectAsync(key) ?? throw RefusedError.NotFound("No such project.");

    /// <summary>Of the caller's organization, a public one, or one that the caller was invited to; or null.</summary>
    public static async Task<ProjectShown?> FindAnyProjectAsync(this Call call, ProjectKey key) =>
        await call.FindOwnProjectAsync(key) ?? await OpenProjects.FindAsync(call, key);

    /// <summary>Of the caller's organization; null when there is none.</summary>
    public static async Task<ProjectShown?> FindOwnProjectAsync(this Call call, ProjectKey key) =>
        await call.FindProjectAsync(key) is { } seen ? ProjectShown.Of(call.Node, call.Tenant, seen) : null;

    /// <summary>Carries a command about a project out; the next list shows it.</summary>
    public static async Task<ProjectShown> ChangeAsync(
        this Call call, ProjectKey key, Func<EntityId, IProjectCommand> command)
    {
        var id = ProjectGateway.IdOf(call.Tenant, key);
        (await call.Node.Projects.Send(command(id))).OrThrow();
        var project = (await call.Node.Projects.Find(call.Tenant, key))!;
        await call.Books.ShowAsync(id, project.Version);
        return ProjectShown.Of(call.Node, call.Tenant, project);
    }

    /// <exception cref="RefusedError">VALIDATION: the cost cap is below the interest of the offer's loans.</exception>
    public static async Task RequireCostFitsAsync(Call call, ProjectKey key, ProjectOffer offer)
    {
        if (OfferCost.FaultOf(offer) is { } fault
            && !await call.Node.Entities.HasDone(ProjectGateway.IdOf(call.Tenant, key), call.Command))
            throw new RefusedError(fault);
    }
}
