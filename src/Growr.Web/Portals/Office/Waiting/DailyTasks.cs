using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Wording;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Help;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office;

/// <summary>The everyday work of an office, which one person does.</summary>
internal sealed class DailyTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindFaultsAsync))
        .Add(new InboxSource(FindLoansAsync, WorkKind.Loans))
        .Add(new InboxSource(FindTransfersAsync, WorkKind.Money))
        .Add(new InboxSource(FindCapitalAsync, WorkKind.Capital))
        .Add(new InboxSource(FindBorrowersAsync, WorkKind.People) { IsForAgents = true });

    private static async Task FindFaultsAsync(InboxItems inbox)
    {
        inbox.Tasks.AddRange(await DueTasks.FindAsync(inbox.Visit));
        Warn(WorkKind.Money, await ProviderTasks.FindAsync(inbox.Visit));
        Warn(WorkKind.Organization, await NostrWords.TasksAsync(inbox.Visit));

        void Warn(WorkKind kind, IEnumerable<(string Path, string Text)> faults) => inbox.Tasks.AddRange(
            faults.Select(fault => new WorkItem(fault.Text, fault.Path) { IsWarning = true, Kind = kind }));
    }

    private static async Task FindLoansAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var asked = await visit.AskAsync(
            new ListLoans(Status: LoanStatus.Draft, OrderBy: LoanOrder.AppliedOn) { First = InboxItems.KindMax });
        foreach (var row in await LoanRow.OfAsync(visit, asked.Items()))
        {
            var review = visit.Organization!.HasCommittee && !visit.Caller.IsSuspended
                ? await visit.AskAsync(new GetApplicationReview(row.Loan.Key) { SkipsChecks = true })
                : null;
            var title = T["{0} asks for {1}", row.Borrower, row.Loan.AmountWanted()];
            inbox.Tasks.Add(new(title, $"office/loans/{row.Loan.Key}")
            {
                AgeDays = inbox.DaysSince(row.Loan.AppliedOn),
                Note = review is { VotesNeeded: > 0 }
                    ? $"{T["Votes in favour"]}: {T["{0} of {1}", review.VotesCounted, review.VotesNeeded]}"
                        + (row.Loan.Asked is null ? "" : $" ({T.Of(row.Loan.ContractAmount)})")
                    : null,
            });
        }
        if (asked.TotalCount > InboxItems.KindMax)
            inbox.Add(T["All {0} applications", asked.TotalCount], "office/loans?show=applied");
        if (inbox.Figures.Sum(one => one.WaitingForPayout) is > 0 and var signed
            && signed - await AddHeldPayoutsAsync(inbox) is > 0 and var others)
            inbox.Add(T.Count(others, "{0} signed loan is not paid out yet", "{0} signed loans are not paid out yet"),
                "office/loans?show=approved");
        foreach (var key in inbox.Figures.SelectMany(figures => figures.MisenteredPayouts))
            if (await inbox.RowAsync(key) is { } row)
                inbox.Add(T["Enter the payout to {0} again", row.Borrower], $"office/loans/{key}");
        foreach (var key in inbox.Figures.SelectMany(one => one.Overpaid))
            if (await inbox.RowAsync(key) is { } row)
                inbox.Add(row.Loan.PremiumRefund is null
                ? T["{0} has paid {1} too much", row.Borrower, row.Loan.OwnCredit()]
                : T["{0} gets {1} back for settling early", row.Borrower, row.Loan.OwnCredit()],
                $"office/loans/{key}");
        foreach (var wish in inbox.Some(await visit.AskAsync(new ListVCRequests { First = InboxItems.KindMax })))
            if (await visit.AskAsync(new GetUser(wish.Borrower)) is { } person)
                inbox.Add(T["{0} asks for a credential: {1}", person.Name, T.Name(wish.Category)],
                    $"office/people/{person.Id}/issue/{wish.Category}?wish={wish.Id}");
    }

    // To stay quick, this looks only at the oldest loans and asks no issuer. So the others are not called ready.
    /// <returns>How many signed loans have got a task of their own.</returns>
    private static async Task<int> AddHeldPayoutsAsync(InboxItems inbox)
    {
        var visit = inbox.Visit;
        var T = visit.Words;
        if (visit.Caller.IsSuspended)
            return 0;
        var approved = await visit.AskAsync(
            new ListLoans(Status: LoanStatus.Approved, OrderBy: LoanOrder.AppliedOn) { First = ApprovedMax });
        var held = 0;
        foreach (var loan in approved.Items())
            if (loan is { Signature: not null, PayoutUnderWay: null, MisenteredPayout: null }
                && await visit.AskAsync(new GetPayoutObstacle(loan.Key) { SkipsCredentials = true }) is { } obstacle
                && await inbox.RowAsync(loan.Key) is { } row)
            {
                var title = T["The loan of {0} cannot be paid out now:", row.Borrower];
                inbox.Add($"{title} {T.Say(obstacle.ToPhrase())}", $"office/loans/{loan.Key}");
                held++;
            }
        return held;
    }

    private static async Task FindTransfersAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        var transfers = await inbox.Visit.AskAsync(new ListUndividedTransfers { First = InboxItems.KindMax });
        foreach (var transfer in inbox.Some(transfers))
            inbox.Add(
                T["{0} of a transfer of {1} is not divided yet: {2}", transfer.Rest, transfer.Total, transfer.Proof],
                TransferPage.PathOf(transfer.Rail, transfer.Proof, transfer.On), inbox.DaysSince(transfer.On));
    }

    private static async Task FindCapitalAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var intent in await visit.AllAsync(new ListIntents()))
        {
            var investors = $"office/projects/{intent.ProjectKey}/investors";
            if (intent.Status == IntentStatus.Requested)
                inbox.Add(T["{0} would like to invest", intent.Investor], investors);
            else if (intent.Status is IntentStatus.Signed or IntentStatus.Funded
                && intent.Contracts is [.., { OriginatorSignedAt: null }]
                && await visit.CountersigningObstacleAsync(intent) is null)
                inbox.Add(T["Sign the contract with {0}", intent.Investor], investors);
        }
        foreach (var entry in inbox.Some(await visit.AskAsync(new ListUnmatched { First = InboxItems.KindMax })))
            inbox.Add(T["Capital of {0} is not posted yet", entry.Row.Amount],
                $"office/projects/{entry.ProjectKey}/capital", inbox.DaysSince(entry.Row.ValueDate));
    }

    private static async Task FindBorrowersAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var call in inbox.Some(await visit.AskAsync(new ListHelpRequests { First = InboxItems.KindMax })))
            inbox.Add($"{T["Call {0}", call.Borrower.Name]}: {T.Name(call.Kind)}", $"office/people/{call.Borrower.Id}",
                inbox.DaysSince(call.AskedAt));
        // Admins get a request for each payment that needs a second person.
        var waiting = new ListPayments(Waiting: true, NeedsChecker: visit.May(Act.MoveLoans) ? false : null);
        if ((await visit.AskAsync(waiting with { First = 1 })).TotalCount is > 0 and var payments)
            inbox.Tasks.Add(new(T.Count(payments, "{0} payment to confirm", "{0} payments to confirm"), "office/money")
            {
                Kind = WorkKind.Money,
            });
    }

    private const int ApprovedMax = 25;
}
