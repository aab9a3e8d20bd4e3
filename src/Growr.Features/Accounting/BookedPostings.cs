using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Features.Registers;

namespace Growr.Features.Accounting;

/// <summary>The postings of the books as they were when this was made, however long the reading takes.</summary>
/// <param name="books">Of one organization.</param>
/// <param name="dayOf">The day of an instant where the organization is.</param>
internal sealed class BookedPostings(TenantBooks books, Func<DateTimeOffset, DateOnly> dayOf)
{
    private readonly RowsBelow _loans = books.Read("loans").AsOfNow();
    private readonly RowsBelow _payments = books.Read("payments").AsOfNow();
    private readonly RowsBelow _funding = books.Read("funding").AsOfNow();

    /// <summary>One loan after the other, and then the capital.</summary>
    public IEnumerable<Posting> Read() => _loans(BookKeys.AllLoans)
        .Select(row => LedgerRows.LoanOf(row.Value))
        .SelectMany(loan => LoanPostings.Of(loan, PaymentsOf(loan.Key), DaysOf(loan.Key)))
        .Concat(_funding(BookKeys.AllDepositsUsed).Select(LedgerRows.DepositsUsedOf))
        .Concat(_funding(BookKeys.AllFunding)
            .GroupBy(row => row.Value.Text("projectKey"), row => LedgerRows.CapitalOf(row.Value))
            .SelectMany(project => CapitalPostings.Of(new ProjectKey(project.Key), [.. project])))
        .Where(posting => !posting.Lines.IsEmpty);

    private List<LedgerPayment> PaymentsOf(LoanKey loan) =>
        [.. _payments(BookKeys.PaymentsOf(loan)).Select(row => LedgerRows.PaymentOf(row.Value))];

    // Read only where a payment was taken back or principal changed: few loans have such days.
    private LedgerDays DaysOf(LoanKey loan)
    {
        var events = new Lazy<List<JsonObject>>(() => [.. _loans(BookKeys.LoanEvents(loan)).Select(row => row.Value)]);
        return new LedgerDays(
            payment => LastOf(one =>
                one.Text("type") == "REVERSAL" && one["data"]!["paymentKey"]?.GetValue<string>() == payment.Value),
            () => LastOf(one => one.Text("type") is "RESCHEDULED" or "REST_WAIVED"));

        DateOnly? LastOf(Func<JsonObject, bool> isMeant) =>
            events.Value.LastOrDefault(isMeant) is { } found ? dayOf(found["at"]!.GetValue<DateTimeOffset>()) : null;
    }
}
