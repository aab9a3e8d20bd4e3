using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Reverses a confirmed payment. Two admins must ask for it within a day; the second request carries it out.
/// CONFLICT if the two differ in `enteredWrongly`.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="EnteredWrongly">True if the money did arrive but was entered for the wrong purpose: its reference can
/// then be used again. False for money that bounced.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record ReversePayment(PaymentKey Key, string Reason, bool EnteredWrongly = false)
    : ApprovingCommand<ReversalView>
{
    protected override async Task<ReversalView> RunAsync(Call call)
    {
        var (payment, loan) = await call.PaymentAsync(Key);
        var reason = await call.ReasonAsync(loan.Key, Reason);
        var entry = new HandEntry.PaymentReversal(call.IdOf(Key), payment);
        return await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, payment, loan, reason));
    }

    private async Task<ReversalView> SendAsync(Call call, PaymentView payment, LoanView loan, string reason)
    {
        var id = call.IdOf(Key);
        // Only a payment that counts can be wanted back. Of one that was taken back already everybody hears just that.
        var counts = payment.Status == PaymentStatus.Confirmed;
        var first = counts ? await call.Get<Reversals>().MatchAsync(RowOf(call, loan.Key, reason)) : null;
        ActorId? other = first is null ? null : new(first.AskedBy);
        var approved = counts
            ? await call.Get<Approvals>().AgreeAsync(call, ApprovalRule.ReversingPayment, other, loan.Key)
            : Approved.NotYet;
        if (counts && approved == Approved.NotYet)
            return new ReversalView(payment, WaitsForSecondPerson: true);
        if (first is not null && first.EnteredWrongly != EnteredWrongly)
            throw new RefusedError(Codes.Conflict, "You and the other admin disagree on whether the money arrived. "
                + "Confirm their request as it is, or reject it first.", "enteredWrongly");
        var reverse = new PaymentCommands.ReversePayment(id, call.Command, call.User, other, reason);
        if (payment.Status != PaymentStatus.Reversed)
            (await call.Node.Payments.Send(reverse with { IsAlone = approved == Approved.Alone })).OrThrow();
        if (EnteredWrongly)
            await call.ReleaseProofAsync($"{payment.Facts.Rail}", payment.Proof, $"{id}");
        return new ReversalView(await call.ShownAsync(Key), WaitsForSecondPerson: false);
    }

    private ReversalRow RowOf(Call call, LoanKey loan, string reason) => new()
    {
        Id = Key.Value,
        TenantId = call.Tenant.Value,
        LoanKey = loan.Value,
        AskedBy = call.User.Value,
        At = call.Now,
        Reason = reason,
        EnteredWrongly = EnteredWrongly,
    };
}
