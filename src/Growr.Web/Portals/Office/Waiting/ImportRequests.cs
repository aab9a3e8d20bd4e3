using Growr.Actors.Tenancy;
using Growr.Features.Imports;
using Growr.Node.Hosting;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Lists of loans, of their security and of repayments that wait for a second admin.</summary>
internal sealed class ImportRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Loans))
        .Add(new InboxSource(FindSecurityAsync, WorkKind.Loans))
        .Add(new InboxSource(FindRepaymentsAsync, WorkKind.Money));

    private static async Task FindRepaymentsAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        if (visit.Organization!.ApprovalPolicy != ApprovalPolicy.Strict)
            return;
        foreach (var one in inbox.Some(await visit.AskAsync(new ListRepaymentProposals { First = InboxItems.KindMax })))
        {
            var sent = new ListedTransfer(one.Proof, one.ValueDate)
            {
                Total = one.TransferTotal,
                DueBy = one.DueBy,
                BankAccount = one.BankAccount,
            };
            var advice = T["Get the list from its payer, and check the statement. To agree, post it too."];
            await inbox.AddAsync(one.ProposedBy,
                T["A list of repayments of {0} is to be posted: {1}", one.TransferTotal,
                    visit.WithBank(one.Proof, one.BankAccount)],
                RepaymentListPage.PathOf(sent), new InboxDetails(advice, null));
        }
    }

    private static async Task FindSecurityAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        if (visit.Organization!.ApprovalPolicy != ApprovalPolicy.Strict)
            return;
        foreach (var one in await visit.AskAsync(new ListSecurityProposals()))
            await inbox.AddAsync(one.ProposedBy,
                one.Kind == SecurityKind.Guarantors
                    ? T["A list of guarantors is to be imported. New rows: {0}", one.Rows]
                    : T["A list of collateral is to be imported. New rows: {0}", one.Rows],
                SecurityListPage.PathOf(one.Kind),
                new InboxDetails(T["Compare the list with the signed papers. To agree, import the same file."], null));
    }

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        if (visit.Organization!.ApprovalPolicy != ApprovalPolicy.Strict)
            return;
        foreach (var one in await visit.AskAsync(new ListImportProposals()))
            await inbox.AddAsync(one.ProposedBy,
                T["Loans that owe {0} are to be imported", one.Principal], $"office/projects/{one.ProjectKey}/import",
                new InboxDetails(T[
                    "Compare the list with your old system. To agree, import the same file with the balances of {0}.",
                    one.On], null));
    }
}
