using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Warns admins whose organization is about to go back to a backup.</summary>
internal sealed class GoingBackTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.Organization));

    private static async Task FindAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        var back = await inbox.Visit.AskAsync(new GetGoingBack(inbox.Visit.Caller.Tenant));
        if (back is { Stage: GoingBackStage.Waiting })
            inbox.Tasks.Add(
                new(T["The operator wants to take your organization back to a backup"], "office/settings/backups")
                {
                    IsWarning = true,
                });
    }
}
