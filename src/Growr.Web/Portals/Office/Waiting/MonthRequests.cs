using Growr.Features.Accounting;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>The month that waits to be closed.</summary>
internal sealed class MonthRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Money));

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var one in await visit.AskAsync(new ListMonthsToConfirm()))
            await inbox.AddAsync(one.ProposedBy,
                T["{0} is to be closed", T.MonthOfYear(one.Month)], $"office/month?month={one.Month:yyyy-MM}",
                new InboxDetails(T["Once it is closed, its figures never change."], null), one.ProposedAt);
        if (await visit.AskAsync(new GetProvisionProposal()) is { } table)
            await inbox.AddAsync(table.ProposedBy, T["Other provisions are proposed"],
                "office/month#provisions",
                new InboxDetails(T["This table counts once a second admin saves it unchanged."], null));
    }
}
