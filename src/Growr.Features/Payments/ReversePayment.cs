using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Reverses a confirmed payment. Two admins must ask for it within a day; the second request carries it out.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="EnteredWrongly">True if the money did arrive but was entered for the wrong purpose: its reference can
/// then be used again. False for money that bounced.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record ReversePayment(PaymentKey Key, string Reason, bool EnteredWrongly = false)
    : Command<ReversalView>
{
    protected override async Task<ReversalView> RunAsync(Call call)
    {
        var ((payment, loan), id) = (await call.PaymentAsync(Key), call.IdOf(Key));
        var reason = await call.ReasonAsync(loan.Key, Reason);
        // Only a payment that counts can be wanted back. Of one that was taken back already everybody hears just that.
        var counts = payment.Status == PaymentStatus.Confirmed;
        var other = counts ? call.Get<Reversals>().OtherThan(call.User, id, call.Now) : null;
        if (other is { } first && await call.Get<UserAccounts>().IsGoneAsync(first))
        {
            call.Get<Reversals>().Replace(call.User, id, call.Now);
            other = null;
        }
        if (counts && other is null)
            return new ReversalView(payment, WaitsForSecondPerson: true);
        if (payment.Status != PaymentStatus.Reversed)
            (await call.Node.Payments.Send(
                new PaymentCommands.ReversePayment(id, call.Command, call.User, other, reason))).OrThrow();
        if (EnteredWrongly)
            await call.ReleaseProofAsync($"{payment.Facts.Rail}", payment.Proof, $"{id}");
        return new ReversalView(await call.ShownAsync(Key), WaitsForSecondPerson: false);
    }
}
