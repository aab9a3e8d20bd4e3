using System.Diagnostics;
using Growr.Features.Core.Wording;
using Growr.Features.Guarantees;
using Growr.Features.Sheets;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Guarantors who wait for news, for a confirmation or for money, and collateral that needs a look.</summary>
internal sealed class GuaranteeTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Loans)).Add(new InboxSource(FindCollateralAsync, WorkKind.Loans));

    private static async Task FindCollateralAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        var items = await inbox.Visit.AskAsync(new ListCollateral());
        inbox.HasMore |= items.Count > InboxItems.KindMax;
        foreach (var shown in items.Take(InboxItems.KindMax))
            if (await inbox.RowAsync(shown.LoanKey) is { } row)
                inbox.Add(shown.SecuresOtherLoan
                    ? T["Take the collateral of {0} off the earlier loan, and keep it", row.Borrower]
                    : T["Hand back the collateral of {0}", row.Borrower], $"office/loans/{shown.LoanKey}");
        var pairs = await inbox.Visit.AskAsync(new ListAlikeCollateral());
        inbox.HasMore |= pairs.Count > InboxItems.KindMax;
        foreach (var (item, other) in pairs.Take(InboxItems.KindMax))
            inbox.Add(T["Check whether {0} and {1} are one item that is pledged twice", item.Identifier,
                other.Identifier], $"office/loans/{item.LoanKey}");
    }

    private static async Task FindAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        var waiting = await inbox.Visit.AskAsync(new ListGuaranteeTasks());
        foreach (var task in Enum.GetValues<GuaranteeTask>())
        {
            var all = waiting.Where(given => given.Tasks.Contains(task)).ToList();
            inbox.HasMore |= all.Count > InboxItems.KindMax;
            foreach (var given in all.Take(InboxItems.KindMax))
                inbox.Add(TitleOf(T, task, given), $"office/loans/{given.LoanKey}");
        }
        var pledges = (await inbox.Visit.AskAsync(new ListPledges())).Where(one => one.AwaitsConfirmation).ToList();
        inbox.HasMore |= pledges.Count > InboxItems.KindMax;
        foreach (var pledge in pledges.Take(InboxItems.KindMax))
            inbox.Add(T["Confirm the pledge with {0}", pledge.Name], $"office/groups/{pledge.GroupId}");
    }

    private static string TitleOf(Words T, GuaranteeTask task, GuaranteeShown given)
    {
        var name = GuaranteeWords.NameOf(given);
        return task switch
        {
            GuaranteeTask.ConfirmSignature => T["Confirm the guarantee with {0}", name],
            GuaranteeTask.ConfirmGivingUp => T["Ask {0} whether they give up {1}", name, given.Figures.Claim],
            GuaranteeTask.PayBack => T["Pay {1} back to the guarantor {0}", name, given.Figures.Refund],
            GuaranteeTask.Collect => T["Collect {1} from the guarantor {0}", name, given.Figures.Due],
            GuaranteeTask.Tell => $"{T["Tell the guarantor {0}:", name]} "
                + string.Join(' ', given.News.Select(news => GuaranteeWords.Of(T, news))),
            _ => throw new UnreachableException($"{task}"),
        };
    }
}
