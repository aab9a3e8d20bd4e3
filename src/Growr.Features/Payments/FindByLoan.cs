using Growr.Actors.Books;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>The payments of a loan.</summary>
[Needs(Act.ReadLoans), ForKeys(ApiRight.ReadPayments)]
internal sealed record FindByLoan(LoanKey LoanKey, bool Waiting = false)
    : ListQuery<SummedPage<PaymentView, PaymentTotals>>
{
    protected override async Task<SummedPage<PaymentView, PaymentTotals>> RunAsync(Call call)
    {
        if (await call.FindLoanAsync(LoanKey) is null)
            return new(this.EmptyPage<PaymentView>(), () => 0, []);
        var records = await ListedRecords.OfAsync(call);
        var page = await this.ReadAsync(call.Books, "payments", BookKeys.PaymentsOf(LoanKey), async (key, _) =>
            await records.PaymentAsync(new(key)) is { } found && IsWanted(found.Status) ? found : null);
        var all = call.PaymentsOf(LoanKey).Where(one => IsWanted(one.Status)).ToList();
        return new(page, () => all.Count, PaymentTotals.Of(all.Select(PaymentSum.Of)));
    }

    private bool IsWanted(PaymentStatus status) => !Waiting || status == PaymentStatus.Pending;
}
