using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>
/// A project by its key: one of your organization, a public one, or one that you were invited to. Null if there is none
/// that you may see.
/// </summary>
/// <param name="Key">Key of the project.</param>
[Named("project"), Needs(Act.ReadProjects, WithoutSession = true), ForKeys(ApiRight.ReadProjects)]
internal sealed record GetProject(ProjectKey Key) : Query<ProjectShown?>
{
    protected override Task<ProjectShown?> RunAsync(Call call) => call.FindAnyProjectAsync(Key);
}
