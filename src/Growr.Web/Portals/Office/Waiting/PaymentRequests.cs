using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Core.Wording;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Payments that wait to be reversed or confirmed.</summary>
internal sealed class PaymentRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindReversalsAsync, WorkKind.Money))
        .Add(new InboxSource(FindPaymentsAsync, WorkKind.Money));

    private static async Task FindReversalsAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var requests = await visit.AskAsync(new ListReversalRequests { First = InboxItems.KindMax });
        foreach (var request in inbox.Some(requests))
        {
            var facts = request.Payment.Facts;
            if (await inbox.RowAsync(facts.LoanKey) is not { } row) continue;
            var isIncoming = facts.Direction == PaymentDirection.Repayment;
            var change = isIncoming
                ? AmountChange.Less(T["Paid so far"], Paid(row.Loan), facts.Amount)
                : AmountChange.Less(T.Name(facts.Direction), facts.Amount, facts.Amount);
            var again = request.EnteredWrongly ? $". {new ReversalWords(T, isIncoming).Mistake}." : "";
            var person = await GuaranteeWords.GuarantorAsync(visit, facts) ?? row.Borrower;
            var title = isIncoming
                ? T["A payment of {0} is to be reversed", person]
                : T["A payment to {0} is to be reversed", person];
            await inbox.AddAsync(request.By, title, $"office/loans/{facts.LoanKey}",
                new InboxDetails(Described(T, facts) + again, request.Reason, change), request.At);
        }
    }

    private static async Task FindPaymentsAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var waiting = await visit.AskAsync(new ListPayments(Waiting: true, NeedsChecker: true) { First = PaymentsMax });
        inbox.HasMore |=
            inbox.Figures.Sum(one => one.WaitingForSecondPerson - one.ProposedChanges.Length) > waiting.Edges.Length;
        foreach (var (key, facts, addedAt) in waiting.Items().Select(one => (one.Key, one.Facts, one.AddedAt)))
        {
            // One that was handed to a provider has had its second person.
            if (facts.Rail is not (PaymentRail.Cash or PaymentRail.Bank)
                && await visit.AskAsync(new FindPayout(key)) is not null)
                continue;
            if (await inbox.RowAsync(facts.LoanKey) is { } row)
                await inbox.AddAsync(facts.By,
                    $"{T.Name(facts.Direction)}: {await GuaranteeWords.PayerAsync(visit, facts, row.Borrower)}",
                    $"office/loans/{facts.LoanKey}",
                    new InboxDetails(Described(T, facts), null, Moved(T, row.Loan, facts)), addedAt);
        }
    }

    private static string Described(Words T, PaymentFacts facts) =>
        $"{T.Of(facts.Net())}, {T.Name(facts.Rail)}, {T.Of(facts.On)}";

    private static AmountChange Moved(Words T, LoanView loan, PaymentFacts facts) => facts.Direction switch
    {
        PaymentDirection.Disbursement => new(T["Paid out"], Money.Zero(facts.Amount.Currency), facts.Amount),
        PaymentDirection.Repayment => new(T["Paid so far"], Paid(loan), Paid(loan) + facts.Amount),
        PaymentDirection.Refund when facts.Guarantee is not null =>
            AmountChange.Less(T["We hold for the guarantors"], loan.CreditBalance - loan.OwnCredit(), facts.Amount),
        PaymentDirection.Refund => AmountChange.Less(T["We owe the borrower"], loan.CreditBalance, facts.Amount),
        PaymentDirection.CashBack => AmountChange.Less(T["We owe the borrower"], loan.CashBackDue, facts.Amount),
        _ => new(T.Name(facts.Direction), Money.Zero(facts.Amount.Currency), facts.Amount),
    };

    private static Money Paid(LoanView loan) => loan.Payments.Where(one => !one.IsReversed).Total(one => one.Amount)
        ?? Money.Zero(loan.ContractAmount.Currency);

    private const int PaymentsMax = 25;
}
