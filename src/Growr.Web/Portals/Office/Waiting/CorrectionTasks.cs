using Growr.Features.Accounts;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Corrections that are half done.</summary>
internal sealed class CorrectionTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Money));

    private static async Task FindAsync(InboxItems inbox)
    {
        if (inbox.Visit.Caller.IsSuspended)
            return;
        foreach (var open in inbox.Some(await inbox.Visit.AskAsync(new ListOpenCorrections { First = ShownMax })))
        {
            var task = open.Step switch
            {
                CorrectionStep.ExplainCash => await OfCashAsync(inbox.Visit, open),
                CorrectionStep.EnterCapital or CorrectionStep.ReverseCapital => await OfCapitalAsync(inbox.Visit, open),
                CorrectionStep.ReverseHeld => OfHeldMoney(inbox.Visit, open),
                CorrectionStep.EnterCashEntry => OfCashEntry(inbox.Visit, open),
                _ => OfPayment(inbox.Visit, open, (await inbox.RowAsync(open.LoanKey!.Value))!),
            };
            inbox.Tasks.Add(task with { AgeDays = open.On is { } day ? inbox.DaysSince(day) : null });
        }
    }

    private static WorkItem OfPayment(Visit visit, OpenCorrection open, LoanRow row)
    {
        var (T, loan) = (visit.Words, $"office/loans/{open.LoanKey}");
        var (title, path) = open.Step switch
        {
            CorrectionStep.EnterRepayment => (T["Enter the {0} of {1} again", open.Amount, row.Borrower], loan),
            CorrectionStep.EnterReturn =>
                (T["Enter the {0} that were paid to {1} again, and send no money", open.Amount, row.Borrower], loan),
            _ => (T["The transfer {0} has bounced. Reverse the {1} of {2}", open.Proof, open.Amount, row.Borrower],
                PaymentTable.PathOf(open.Key)),
        };
        return new(title, path) { Note = row.Number };
    }

    private static WorkItem OfHeldMoney(Visit visit, OpenCorrection open)
    {
        var T = visit.Words;
        return new(T["The transfer {0} has bounced. Reverse the {1} that are held for others", open.Proof, open.Amount],
            CashTable.PathOf(open.Key));
    }

    private static WorkItem OfCashEntry(Visit visit, OpenCorrection open)
    {
        var T = visit.Words;
        return new(T["Enter the reversed {0} in the cash book again", open.Amount], CashTable.PathOf(open.Key))
        {
            Note = open.Proof,
        };
    }

    private static async Task<WorkItem> OfCapitalAsync(Visit visit, OpenCorrection open)
    {
        var (T, key) = (visit.Words, open.ProjectKey!.Value);
        var project = (await visit.AskAsync(new GetProject(key)))!.Offer.Name;
        var intent = (await visit.AllAsync(new ListIntents(key))).Find(one => one.Id.Value == open.IntentId);
        var owner = intent?.Investor ?? project;
        var title = open.Step == CorrectionStep.EnterCapital
            ? T["Enter the reversed capital of {0} again", open.Amount]
            : T["The transfer {0} has bounced. Reverse the {1} of {2}", open.Proof, open.Amount, owner];
        return new(title, $"office/projects/{key}/capital")
        {
            Kind = WorkKind.Capital,
            Note = intent is null ? project : $"{intent.Investor}, {project}",
        };
    }

    private static async Task<WorkItem> OfCashAsync(Visit visit, OpenCorrection open)
    {
        var (T, holder) = (visit.Words, new ActorId(open.Key));
        var name = await visit.AskAsync(new GetUser(holder)) is { Name: [_, ..] known } ? known : T["Name erased"];
        return new(T["{0} has handed over {1} more than is posted. Find out whose it is", name, open.Amount],
            CashBoxPage.PathOf(holder, open.Amount.Currency));
    }

    // A group's cheque has as many parts as the group has members.
    private const int ShownMax = 50;
}
