using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>Everything that happened to a loan, oldest first. Reasons are empty once the borrower is erased.</summary>
/// <param name="Key">Key of the loan.</param>
[Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans)]
internal sealed record GetStatement(LoanKey Key) : ListQuery<Page<LoanEventView>>
{
    protected override async Task<Page<LoanEventView>> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(Key);
        var payments = new Lazy<Dictionary<string, PaymentEntry>>(() =>
            call.PaymentsOf(Key).ToDictionary(one => one.Key.Value));
        return await this.ReadAsync(call.Books, "loans", BookKeys.LoanEvents(Key), async (_, stored) =>
        {
            var row = stored.DeepClone().AsObject();
            if (row["data"]!["reason"] is { } reason)
                row["data"]!["reason"] = call.Caller.KnowsPeople
                    ? await call.Get<BorrowerTexts>().ShownAsync(loan, $"{reason}") ?? ""
                    : "";
            return (LoanEventView?)LoanEventView.Of(row, loan, key => payments.Value.GetValueOrDefault(key));
        });
    }
}
