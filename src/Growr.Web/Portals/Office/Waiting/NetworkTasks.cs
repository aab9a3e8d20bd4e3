using Growr.Features.Network.Witnessing;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>What other nodes hold against the organization.</summary>
internal sealed class NetworkTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.Organization));

    private static async Task FindAsync(InboxItems inbox)
    {
        var visit = inbox.Visit;
        var T = inbox.Visit.Words;
        if (!visit.IsInNetwork || !await visit.AskAsync(new HasBookInConflict()))
            return;
        var fault = T["Other nodes hold two versions of your public books, so your score is 0."];
        var remedy = T["Their investors cannot invest with you. Ask the operator of this node to begin new books."];
        inbox.Tasks.Add(new($"{fault} {remedy}", WorkItem.Nowhere) { IsWarning = true });
    }
}
