using Growr.Features.Core.Wording;
using Growr.Features.Operating;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>The limits that are near, in the lists of work of admins and operators.</summary>
internal sealed class LimitTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(
        new InboxSource(async inbox => inbox.Tasks.AddRange(await FindAsync(inbox.Visit)), WorkKind.Organization));

    public static async Task<IEnumerable<WorkItem>> FindAsync(Visit visit) =>
        from limit in await visit.AskAsync(new ListNearLimits())
        let task = TaskOf(visit.Words, limit.Kind, visit.Words.Percent(limit.Percent))
        select task with { IsWarning = true, Note = limit.NodeDid };

    private static WorkItem TaskOf(Words T, LimitKind kind, string used) => kind switch
    {
        LimitKind.Holidays => new(
            T["The calendar has {0} of the holidays that it can have. Remove past ones.", used],
            "office/settings/days"),
        LimitKind.StoredBytes => new(
            T["Your organization has used {0} of its storage. Ask the operator for more.", used], WorkItem.Nowhere),
        LimitKind.Texts => new(
            T["You have used {0} of this month's text messages. At the limit, reminders stop.", used],
            "office/settings/usage"),
        LimitKind.PublicRows => new(
            T["Your public figures fill {0} of what other nodes read. End the projects that no longer lend.", used],
            "office/projects"),
        LimitKind.LenderCopies => new(
            T["Copies of other lenders' figures fill {0} of their room. Trust or block their nodes.", used],
            "node/network"),
        _ => new(T["The mirror has used {0} of its space or of one share. Give it more.", used], "node/network"),
    };
}
