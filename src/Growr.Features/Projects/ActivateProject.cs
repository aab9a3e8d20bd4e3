using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>Activates a project, which gives loans from then on.</summary>
/// <param name="Key">Key of the project.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record ActivateProject(ProjectKey Key) : Command<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        var today = await call.TodayAsync();
        if (await call.Node.Projects.Find(call.Tenant, Key) is { Status: ProjectStatus.Draft } draft)
            await ProjectAccess.RequireCostFitsAsync(call, Key, draft.Offer);
        await call.Get<IWatchedSources>().CheckDraftAsync(call.Tenant, Key);
        var project = await call.ChangeAsync(Key,
            id => new ProjectCommands.ActivateProject(id, call.Command, call.User, today));
        await call.Get<IWatchedSources>().WatchAsync(call, Key);
        return project;
    }
}
