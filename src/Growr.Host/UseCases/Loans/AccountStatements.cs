using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Host.Accounting;
using Growr.Host.Documents;
using Growr.Host.UseCases.Registers;

namespace Growr.Host.UseCases.Loans;

/// <summary>
/// Gathers what a statement of account shows: the payout, payments with their split, and what being late cost.
/// </summary>
internal static class AccountStatements
{
    public static async Task<SignableDocument> OfAsync(Call call, LoanView loan)
    {
        var (desk, books, lender) = (call.Lending, call.Books, call.Organization);
        await books.CaughtUpAsync();
        var events = books.Read("loans").Rows(BookKeys.LoanEvents(loan.Key)).Select(row => row.Value).ToList();
        var payments = books
            .Read("payments")
            .Rows(BookKeys.PaymentsOf(loan.Key))
            .Select(row => AccountMovement.Of(LedgerRows.PaymentOf(row.Value)))
            .OfType<AccountMovement>();
        var movements = new List<AccountMovement>();
        // A payout that was taken back is followed by another one, or there is none.
        var paidOut = events.LastOrDefault(one => one.Text("type") == "DISBURSED")?["data"]!.AsObject();
        if (loan.Opening is { } opening)
        {
            var owed = events.First(one => one.Text("type") == "IMPORTED")["data"]!.AsObject();
            movements.Add(
                new AccountMovement(
                    opening.On,
                    "You owed",
                    opening.Total,
                    owed.Amount("outstanding", opening.Total.Currency)
                )
            );
        }
        else if (loan.Disbursement is { } payout)
        {
            var agreed = paidOut!.Amount("commitmentAmount", payout.Amount.Currency);
            movements.Add(new AccountMovement(payout.On, "You got", payout.Amount, agreed));
        }
        movements.AddRange(payments);
        foreach (var late in events.Where(one => one.Text("type") == "FEE").Select(one => one["data"]!.AsObject()))
        {
            var cost = late.Amount("penaltiesPosted", loan.ContractAmount.Currency);
            movements.Add(new AccountMovement(late.Day("on"), "Late charge", cost, cost) { Charges = cost });
        }
        var project = await desk.Node.Projects.Find(lender.Id, loan.ProjectKey);
        return AccountStatement.Of(
            lender,
            (await desk.BorrowerOfAsync(lender.Id, loan))?.Name,
            project!.Offer.Name,
            loan,
            [.. movements.OrderBy(one => one.On)],
            desk.Now,
            await desk.TodayAsync(lender.Id)
        );
    }
}
