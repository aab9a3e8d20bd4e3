using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Ledgers;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Money that investors have noted and the office has not entered, and entries that they dispute.</summary>
internal sealed class InvestorRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.Capital));

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var open = (await visit.AllAsync(new ListInvestorNotes()))
            .SelectMany(notes => notes.Ledger.Items, (notes, item) => (notes, item, title: TitleOf(notes, item)))
            .Where(one => one.title is not null).OrderBy(one => one.item.State != ItemState.Disputed).ToList();
        inbox.HasMore |= open.Count > InboxItems.KindMax;
        var advice = T["This is the investor's word. Check the bank statement."];
        foreach (var (notes, item, title) in open.Take(InboxItems.KindMax))
            inbox.Found.Add(new(title!, $"office/projects/{notes.ProjectKey}/investors", visit.Caller.User, true)
            {
                Asker = notes.Investor ?? "–",
                Details = () => Task.FromResult(new InboxDetails(advice, item.Dispute?.Reason)),
            });

        string? TitleOf(InvestorLedger notes, LedgerItem item) => item.State switch
        {
            ItemState.OnItsWay => T["{0} has sent {1}", notes.Investor, item.Amount],
            ItemState.Disputed => T["{0} disputes an entry of {1}", notes.Investor, item.Amount],
            ItemState.NotStated => T["{0} has received {1} that we have not entered", notes.Investor, item.Amount],
            _ => null,
        };
    }
}
