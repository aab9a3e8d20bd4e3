using Growr.Actors.Origination;
using Growr.Actors.Projects;
using Growr.Features.Projects;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Open projects of earlier releases whose cost cap refuses some of their own loans.</summary>
internal sealed class CostCapTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.Loans));

    private static async Task FindAsync(InboxItems inbox)
    {
        var visit = inbox.Visit;
        var T = visit.Words;
        if (visit.Caller.IsSuspended)
            return;
        inbox.Tasks.AddRange(
            from project in await visit.AllAsync(new ListProjects(ProjectStatus.Activated))
            where project.Offer.EndDate >= visit.Today
            let needed = OfferCost.CapNeeded(project.Offer)
            where needed is not null
            let title = T["{0} refuses its longest loans: raise its limit for interest and penalties to {1}",
                project.Offer.Name, T.Of(needed)]
            select new WorkItem(title, $"office/projects/{project.Key}/edit/terms") { IsWarning = true });
    }
}
