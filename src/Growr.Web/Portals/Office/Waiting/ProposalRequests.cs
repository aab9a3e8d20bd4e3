using Growr.Features.Accounts.Approving;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>The proposals that are decided in the inbox itself.</summary>
internal sealed class ProposalRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync));

    private static async Task FindAsync(InboxItems inbox)
    {
        foreach (var proposal in inbox.Some(await inbox.Visit.AskAsync(new ListProposals { First = ShownMax })))
            await inbox.AddAsync(proposal.By, proposal.Title, InboxItems.Path,
                new InboxDetails(proposal.Description, proposal.Reason) { ProposalId = proposal.Id }, proposal.At);
    }

    // All kinds share this list, and no other page shows it.
    private const int ShownMax = 50;
}
