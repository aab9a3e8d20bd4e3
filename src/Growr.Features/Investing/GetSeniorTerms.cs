using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Investing;

/// <summary>The due days and limits of senior capital; null if the project has none, or you may not see it.</summary>
/// <param name="ProjectKey">Key of the project.</param>
[Named("seniorTerms"), Needs(Act.ReadProjects, WithoutSession = true)]
internal sealed record GetSeniorTerms(ProjectKey ProjectKey) : Query<SeniorTerms?>
{
    protected override async Task<SeniorTerms?> RunAsync(Call call) =>
        await call.FindAnyProjectAsync(ProjectKey) is { } project
            ? (await call.Node.Funding.Find(project.OrganizationId, ProjectKey))?.Senior?.Terms
            : null;
}
