using Growr.Actors.Funding;
using Growr.Features.Funding;
using Growr.Features.Projects;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Refunds to investors that were made out of order.</summary>
internal sealed class RefundRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Capital));

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var refunds = await visit.AskAsync(new ListProposedRefunds { First = InboxItems.KindMax });
        foreach (var (key, refund, free) in inbox.Some(refunds))
        {
            var (amount, project) = (refund.Row.Amount, (await visit.AskAsync(new GetProject(key)))?.Offer.Name);
            var details = new InboxDetails(
                T["This is more than its share of the cash. Confirm it only if the money has left."],
                refund.Reason,
                refund.Row.Kind == FundingKind.Principal ? [AmountChange.Less(T["Free to lend"], free, amount)] : []);
            await inbox.AddAsync(refund.ProposedBy,
                T["An investor repayment of {0} from {1} is proposed", amount, project],
                $"office/projects/{key}/capital", details);
        }
    }
}
