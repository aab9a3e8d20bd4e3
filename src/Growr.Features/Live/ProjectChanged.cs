using System.Runtime.CompilerServices;
using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Live;

/// <summary>
/// Sends a project as it is now, and again after each change. Without `key`, sends each project of your organization
/// that changes.
/// </summary>
/// <param name="Key">Key of the record; by default all of your organization.</param>
[Needs(Act.ReadProjects)]
internal sealed record ProjectChanged(ProjectKey? Key = null) : Subscription<ProjectShown>
{
    protected override async IAsyncEnumerable<ProjectShown> FollowAsync(
        Call call, [EnumeratorCancellation] CancellationToken stop)
    {
        // By its key also a project of another organization, as its query has it.
        var owner = Key is { } one && await call.FindAnyProjectAsync(one) is { } found
            ? found.OrganizationId
            : call.Tenant;
        var topic = Changes.TopicOf(call, owner, EntityKinds.Projects, Key?.Value);
        await foreach (var project in Changes.OfAsync(call, topic, key => call.FindAnyProjectAsync(new(key)), stop))
            yield return project;
    }
}
