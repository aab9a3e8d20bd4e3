using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Accounting;
using Growr.Features.Accounts;
using Growr.Features.Core.Wording;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rates;
using Growr.Features.Reports;
using Growr.Web.Portals.Office.Spending;

namespace Growr.Web.Portals.Office;

/// <summary>
/// Finds what waits for a second person. Each rule that needs two people has a method here, and each method reads only
/// the first few of its kind.
/// </summary>
internal sealed class InboxItems(OfficePage page)
{
    public List<InboxItem> Found { get; } = [];

    /// <summary>True if a kind has more than were read.</summary>
    public bool HasMore { get; private set; }

    private Visit Visit => page.Visit;

    private Words T => page.T;

    /// <summary>All but payments, which Today only counts.</summary>
    public async Task FindDecisionsAsync(IReadOnlyList<LendingFigures> figures)
    {
        await FindAdminsAsync();
        foreach (var key in figures.SelectMany(one => one.ProposedChanges))
            if (await RowAsync(key) is { Loan.Proposal: { } proposal } row)
                Add(T["A change to the loan of {0} is proposed", row.Borrower], $"office/loans/{key}", proposal.By,
                    () => ChangeAsync(row.Loan, proposal));
        await FindReversalsAsync();
        await FindRefundsAsync();
        await FindMonthsAsync();
        Found.AddRange(await WalletTasks.DecisionsAsync(page));
        Found.AddRange(await PayoutTasks.ForInboxAsync(Visit));
        await FindRatesAsync();
    }

    public async Task FindPaymentsAsync(IReadOnlyList<LendingFigures> figures)
    {
        var waiting = await Visit.AskAsync(new ListPayments(Waiting: true, NeedsChecker: true) { First = PaymentsMax });
        HasMore |= figures.Sum(one => one.WaitingForSecondPerson - one.ProposedChanges.Length) > waiting.Edges.Length;
        foreach (var (key, facts) in waiting.Items().Select(one => (one.Key, one.Facts)))
        {
            // One that was handed to a provider has had its second person.
            if (facts.Rail is not (PaymentRail.Cash or PaymentRail.Bank)
                && await Visit.AskAsync(new FindPayout(key)) is not null)
                continue;
            if (await RowAsync(facts.LoanKey) is { } row)
                Add($"{T.Name(facts.Direction)}: {row.Borrower}", $"office/loans/{facts.LoanKey}", facts.By,
                    () => Task.FromResult(new InboxDetails(Described(facts), null, Moved(row.Loan, facts))));
        }
    }

    private async Task FindAdminsAsync()
    {
        var why = T["Another admin has invited this admin or changed the account, and could sign in with it."];
        foreach (var admin in await Visit.UnconfirmedAdminsAsync(Visit.Caller.Tenant))
            Found.Add(new(T["Check who uses the admin account of {0}", admin.Name], $"office/people/{admin.Id}",
                admin.SetUpBy[0], page.IsApart(admin))
            {
                Details = () => Task.FromResult(
                    new InboxDetails($"{why} {T["A third admin or the operator of the node can confirm it."]}", null)),
            });
    }

    private async Task FindReversalsAsync()
    {
        foreach (var request in Some(await Visit.AskAsync(new ListReversalRequests { First = KindMax })))
        {
            var facts = request.Payment.Facts;
            if (await RowAsync(facts.LoanKey) is not { } row) continue;
            var change = facts.Direction == PaymentDirection.Repayment
                ? Less(T["Paid so far"], Paid(row.Loan), facts.Amount)
                : Less(T.Name(facts.Direction), facts.Amount, facts.Amount);
            var again = request.EnteredWrongly ? $". {T["The money did arrive, and we will enter it again"]}." : "";
            Add(T["A payment of {0} is to be reversed", row.Borrower], $"office/loans/{facts.LoanKey}", request.By,
                () => Task.FromResult(new InboxDetails(Described(facts) + again, request.Reason, change)));
        }
    }

    private async Task FindRefundsAsync()
    {
        foreach (var (key, refund, free) in Some(await Visit.AskAsync(new ListProposedRefunds { First = KindMax })))
        {
            var (amount, project) = (refund.Row.Amount, (await Visit.AskAsync(new GetProject(key)))?.Offer.Name);
            Add(T["A refund of {0} from {1} is proposed", amount, project], $"office/projects/{key}/capital",
                refund.ProposedBy, () => Task.FromResult(new InboxDetails(
                    T["This is more than was due. Confirm it only if the money has left."], refund.Reason,
                    refund.Row.Kind == FundingKind.Principal ? [Less(T["Free to lend"], free, amount)] : [])));
        }
    }

    private async Task FindMonthsAsync()
    {
        foreach (var one in await Visit.AskAsync(new ListMonthsToConfirm()))
            Found.Add(new(T["{0} is to be closed", T.MonthOfYear(one.Month)], $"office/month?month={one.Month:yyyy-MM}",
                one.ProposedBy, await Visit.AskAsync(new GetUser(one.ProposedBy)) is { } first && page.IsApart(first))
            {
                Details = () =>
                    Task.FromResult(new InboxDetails(T["Once it is closed, its figures never change."], null)),
            });
    }

    private async Task FindRatesAsync()
    {
        foreach (var (rate, by) in await Visit.AskAsync(new ListRatesToConfirm()))
            Found.Add(new(T["An exchange rate is proposed"], "office/money/rates", by,
                await Visit.AskAsync(new GetUser(by)) is { } first && page.IsApart(first))
            {
                Details = () => Task.FromResult(new InboxDetails(
                    $"{RateWords.Pair(T, rate.Token, rate.Currency)}: {RateWords.Price(T, rate)}", null)),
            });
    }

    private async Task<InboxDetails> ChangeAsync(LoanView loan, LoanProposal proposal)
    {
        var (left, none) = (loan.OutstandingAmount, Money.Zero(loan.ContractAmount.Currency));
        var after = proposal.Terms is null || Visit.Caller.IsSuspended ? null
            : await Visit.AskAsync(new PreviewReschedule(loan.Key, proposal.Duration, proposal.Terms,
                proposal.DueDates?.FirstOn, proposal.DueDates?.DayOfMonth));
        AmountChange[] changes = proposal switch
        {
            { Terms: not null } =>
            [
                new(T["Left to pay"], left, after?.OutstandingAmount),
                new(T["Next payment"], loan.NextDue?.Amount, after?.NextDue?.Amount),
            ],
            { Correction: null } => [new(T["Written off"], none, loan.OutstandingPrincipal)],
            { Correction.Kind: CorrectionKind.UndoWriteOff } => [new(T["Written off"], loan.WrittenOffPrincipal, none)],
            { Correction.Kind: CorrectionKind.TakeBackImport } => [new(T["Left to pay"], left, none)],
            { Correction.Amount: { } waived } => [Less(T["Left to pay"], left, waived)],
            _ => [],
        };
        return new(ProposalWords.Of(T, proposal), await Visit.ReasonAsync(proposal.Reason), changes);
    }

    private string Described(PaymentFacts facts) => $"{T.Of(facts.Amount)}, {T.Name(facts.Rail)}, {T.Of(facts.On)}";

    private AmountChange Moved(LoanView loan, PaymentFacts facts) => facts.Direction switch
    {
        PaymentDirection.Disbursement => new(T["Paid out"], Money.Zero(facts.Amount.Currency), facts.Amount),
        PaymentDirection.Repayment => new(T["Paid so far"], Paid(loan), Paid(loan) + facts.Amount),
        PaymentDirection.Refund => Less(T["We owe the borrower"], loan.CreditBalance, facts.Amount),
        PaymentDirection.CashBack => Less(T["We owe the borrower"], loan.CashBackDue, facts.Amount),
        _ => new(T.Name(facts.Direction), Money.Zero(facts.Amount.Currency), facts.Amount),
    };

    private static Money Paid(LoanView loan) => loan.Payments.Where(one => !one.IsReversed).Total(one => one.Amount)
        ?? Money.Zero(loan.ContractAmount.Currency);

    private static AmountChange Less(string label, Money before, Money amount) =>
        new(label, before, before - Money.Min(before, amount));

    private void Add(string title, string path, ActorId by, Func<Task<InboxDetails>> details) =>
        Found.Add(new(title, path, by, by != Visit.Caller.User) { Details = details });

    private List<TItem> Some<TItem>(Page<TItem> first) where TItem : class
    {
        HasMore |= first.PageInfo.HasNextPage;
        return first.Items();
    }

    private async Task<LoanRow?> RowAsync(LoanKey key) =>
        await Visit.AskAsync(new GetLoan(key)) is { } loan ? (await page.RowsAsync([loan]))[0] : null;

    private const int KindMax = 10, PaymentsMax = 25;
}
