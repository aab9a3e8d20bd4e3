using Growr.Features.Payments;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Entries of the cash book that wait to be posted or reversed, or that are missing.</summary>
internal sealed class CashRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Money))
        .Add(new InboxSource(FindMissingAsync, WorkKind.Money));

    private static async Task FindMissingAsync(InboxItems inbox)
    {
        var visit = inbox.Visit;
        if (!visit.Caller.IsSuspended
            && await CashBoxPage.OfficeBalanceAsync(visit, visit.Organization!.Currency) is { IsNegative: true } cash)
            inbox.Add(visit.Words["Enter where {0} of the office's cash came from", -cash], CashJobs.Withdrawal);
    }

    private static async Task FindAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        var waiting = await inbox.Visit.AskAsync(new ListCashEntries(Waiting: true) { First = InboxItems.KindMax });
        foreach (var entry in inbox.Some(waiting))
        {
            var (facts, proposal) = (entry.Facts, entry.Proposal!);
            var what = $"{CashTable.KindOf(T, facts.Kind)}: {T.Of(facts.Amount)}, "
                + $"{CashTable.AccountsOf(inbox.Visit, facts)}, {T.Of(facts.On)}";
            await inbox.AddAsync(proposal.By,
                proposal.Reason is null
                    ? T["An entry of the cash book is to be posted"]
                    : T["An entry of the cash book is to be reversed"],
                CashTable.PathOf(entry.Key), new InboxDetails(what, proposal.Reason),
                proposal.Reason is null ? entry.At : null);
        }
    }
}
