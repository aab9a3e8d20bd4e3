using Growr.Actors.Funding;
using Growr.Features.Core.Wording;
using Growr.Features.Funding;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Entries of capital that reverse another one, or are dated far back.</summary>
internal sealed class CapitalRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Capital));

    public static string Advice(Words words, ProposedEntry entry) => entry.Row switch
    {
        { Reverts: not null } row =>
            words["An entry of {0} is to be reversed as of {1}. Check the bank statement.", row.Amount, row.ValueDate],
        { PaymentType: FundingDirection.Incoming } row =>
            words["{0} is said to have arrived on {1}. Check the bank statement.", row.Amount, row.ValueDate],
        var row =>
            words["{0} is said to have been paid back on {1}. Check the bank statement.", row.Amount, row.ValueDate],
    };

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var entry in inbox.Some(await visit.AskAsync(new ListProposedFunding { First = InboxItems.KindMax })))
            await inbox.AddAsync(entry.ProposedBy, T["An entry of capital waits for approval"],
                $"office/projects/{entry.ProjectKey}/capital",
                new InboxDetails(Advice(T, entry), entry.Note.Reason, []), entry.ProposedAt);
    }
}
