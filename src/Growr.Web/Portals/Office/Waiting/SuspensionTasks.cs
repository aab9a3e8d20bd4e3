using Growr.Actors.Projects;
using Growr.Features.Projects;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>The projects that are still paused after a suspension has ended.</summary>
internal sealed class SuspensionTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.Loans));

    private static async Task FindAsync(InboxItems inbox)
    {
        var visit = inbox.Visit;
        var T = inbox.Visit.Words;
        if (visit.Caller.IsSuspended)
            return;
        inbox.Tasks.AddRange(
            from project in await visit.AllAsync(new ListProjects(ProjectStatus.Deactivated) { IsBySuspension = true })
            where project.Offer.EndDate >= visit.Today
            let title = T["Open {0} again: the suspension has paused it", project.Offer.Name]
            select new WorkItem(title, $"office/projects/{project.Key}") { IsWarning = true });
    }
}
