using Growr.Actors.Lending;
using Growr.Features.Guarantees;
using Growr.Features.Loans;

namespace Growr.Host.Tests.Simulation;

/// <summary>Nobody is asked for more than she signed or than is overdue, and no debt is collected twice.</summary>
internal static class GuaranteeCheck
{
    public static async Task RunAsync(Play play, Office office, Borrower borrower, List<Guarantor> guarantors)
    {
        var loan = await office.LoanAsync(borrower);
        var guarantees = (await office.AskAsync(new GetLoanSecurity(loan.Key)))!.Guarantees;
        foreach (var (guarantor, figures) in guarantors.Zip(guarantees.Select(guarantee => guarantee.Figures)))
        {
            Require(figures.Paid.Units() == guarantor.Paid, $"{figures.Paid} count as paid, not {guarantor.Paid:N2}");
            Require(guarantor.Paid + figures.Due.Units() <= guarantor.Signed + guarantor.WronglyRefunded,
                "one is asked for more than she signed");
            Require(figures.Refund.Units() <= Math.Max(0, guarantor.Paid - guarantor.Refunded),
                "one gets back more than she paid");
        }
        var overdue = loan.Schedule.Where(line => line.Due < play.Today || loan.Status == LoanStatus.WrittenOff)
            .Sum(line => line.Unpaid().Units());
        var unearned = guarantors.Sum(one => Math.Max(0, one.Refunded - one.Paid));
        var asked = guarantees.Sum(one => one.Figures.Due.Units()) - unearned
            + guarantors.Sum(one => one.WrittenOff);
        Require(asked >= 0 && asked <= overdue, $"they are asked for {asked:N2} of {overdue:N2} that are overdue");
        var held = borrower.Transfers.Sum(one => one.Slip.Amount) + borrower.Settled
            + guarantors.Sum(one => one.Paid - one.Refunded);
        var collected = held - loan.CreditBalance.Units() + unearned + loan.OutstandingAmount.Units();
        var debt = loan.Schedule.Sum(line => line.Total().Units());
        Require(collected == debt, $"the lender has and claims {collected:N2} for a debt of {debt:N2}");

        void Require(bool isTrue, string otherwise)
        {
            if (!isTrue)
                throw new FailedCheckException($"the guarantors of {borrower.Name}", otherwise);
        }
    }

    /// <summary>No book, shared or not, has a guarantor's name, number or ID, or what would link her loans.</summary>
    public static async Task BooksAsync(Play play, Office office)
    {
        if (play.Guarantors is [])
            return;
        List<string?> traces = [GuaranteeMoves.Name];
        foreach (var person in play.Guarantors.Select(guarantor => guarantor.Person[office]))
        {
            traces.AddRange(person.Id.Value, person.Phone.TrimStart('+'));
            foreach (var (_, given) in await office.Host.Gate.Get<Guarantors>().GivenAsync(office.Tenant, person.Id))
                traces.AddRange(given.Guarantor, given.ContractHash);
        }
        var books = office.Host.Gate.Node.BooksOf(office.Tenant);
        await books.CaughtUpAsync();
        var texts = books.Handles.Select(book => (book.Kind.Name,
            Text: string.Concat(book.Read().Rows().Select(row => $"{row.Key} {row.Value.ToJsonString()}")))).ToList();
        Assert.Contains(play.Borrowers[^1].Loan[office].Value, string.Concat(texts.Select(book => book.Text)));
        FailedCheckException.ThrowIfAny("a guarantor's privacy",
            from book in texts
            from trace in traces.OfType<string>()
            where book.Text.Contains(trace, StringComparison.Ordinal)
            select $"the book {book.Name} has {trace}");
    }
}
