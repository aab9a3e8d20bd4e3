using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>What of an organization's own project each scope of <see cref="Act.ReadProjects"/> shows.</summary>
internal static class ProjectVisibility
{
    /// <returns>The project as it may be seen, or null when it may not be.</returns>
    public static ProjectView? Of(Scope scope, ProjectView project) => scope switch
    {
        Scope.OwnOrganization => project,
        Scope.LendingPart => WithoutCapital(project),
        Scope.PublicOrOpenToBorrower when project.Status == ProjectStatus.Activated => WithoutCapital(project),
        _ => null,
    };

    private static ProjectView WithoutCapital(ProjectView project) => project with { Funding = [], Offer = project.Offer with { LeveragePolicy = null } };
}
