using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>Payments that one admin wants to take back and that wait for a second one, oldest request first.</summary>
/// <param name="LoanKey">Only payments of this loan.</param>
[Named("reversalRequests"), Needs(Act.MoveLoans)]
internal sealed record ListReversalRequests(LoanKey? LoanKey = null) : ListQuery<Page<ReversalRequest>>
{
    public static async Task<List<ReversalRequest>> OpenAsync(Call call, LoanKey? loan = null)
    {
        var tenant = call.OwnTenant;
        var waiting = new List<ReversalRequest>();
        var open = await call.Get<Proposals>().ListAsync<AskedReversal>(tenant, ApprovalRule.ReversingPayment.Name);
        foreach (var (key, asked, by, at, id) in open)
            if (await call.Node.Payments.Find(tenant, new(key)) is { Status: PaymentStatus.Confirmed } payment
                && (loan is null || payment.Facts.LoanKey == loan) && await call.Get<Approvals>().CountsAsync(by))
                waiting.Add(new(id!, payment, by, at, await call.Get<BorrowerTexts>().OpenedAsync(tenant, asked.Reason),
                    asked.EnteredWrongly == true, asked.ValueDate));
        return waiting;
    }

    protected override async Task<Page<ReversalRequest>> RunAsync(Call call) =>
        this.PageOf(await OpenAsync(call, LoanKey), "reversal/", one => $"{one.At.UtcTicks:D20}/{one.Payment.Key}");
}

/// <summary>An admin's request to take a payment back. A second admin agrees with `reversePayment`.</summary>
/// <param name="Id">ID of the request, to send with `reversePayment` or `rejectReversal`.</param>
/// <param name="Payment">The payment, which still counts.</param>
/// <param name="By">ID of the admin who asked.</param>
/// <param name="At">When it was asked for. The request ends a day later.</param>
/// <param name="Reason">The reason in words; null once the borrower's record has been erased.</param>
/// <param name="EnteredWrongly">True if the money did arrive, so that its reference can be used again.</param>
/// <param name="ValueDate">The day on which the money went back; null if the request names none.</param>
internal sealed record ReversalRequest(string Id,
    PaymentView Payment, ActorId By, DateTimeOffset At, string? Reason, bool EnteredWrongly, DateOnly? ValueDate)
{
    public override string ToString() => $"reversal of {Payment.Key}";
}
