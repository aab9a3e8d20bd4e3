using Growr.Features.Operating;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Warns admins whose payouts are held because of another host.</summary>
internal sealed class LaterHostTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.Organization));

    private static async Task FindAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        if (await inbox.Visit.AskAsync(new ListLaterHosts()) is not [])
            inbox.Tasks.Add(
                new(T["Payouts are held, because you seem to work at another host too"], "office/settings/backups")
                {
                    IsWarning = true,
                });
    }
}
