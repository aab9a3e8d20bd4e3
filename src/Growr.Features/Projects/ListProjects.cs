using Growr.Actors.Books;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Projects;

/// <summary>The projects of your organization. Their order does not change.</summary>
[Named("projects"), Needs(Act.ReadProjects), ForKeys(ApiRight.ReadProjects)]
internal sealed record ListProjects(ProjectStatus? Status = null) : ListQuery<Page<ProjectShown>>
{
    /// <summary>Keeps only those of the paused projects that a suspension has paused.</summary>
    internal bool IsBySuspension { get; init; }

    protected override async Task<Page<ProjectShown>> RunAsync(Call call)
    {
        if (!call.Node.Has(call.Tenant))
            return this.EmptyPage<ProjectShown>();
        return await this.ReadAsync(call.Books, "projects", BookKeys.AllProjects, async (key, row) =>
            (Status is null || row.Code<ProjectStatus>("status") == Status)
            && (!IsBySuspension || call.WasPausedBySuspension(new(key)))
                ? await call.FindOwnProjectAsync(new(key))
                : null);
    }
}
