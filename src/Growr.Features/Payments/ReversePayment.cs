using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Reverses a confirmed payment. Two admins must ask for it within a day; the second request carries it out.
/// CONFLICT if they differ in `enteredWrongly`, or give different days.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="EnteredWrongly">True if the money did arrive but was entered for the wrong purpose: its reference can
/// then be used again, and an open month is corrected on the payment's own day. False for money that
/// bounced.</param>
/// <param name="ValueDate">The day on which money that bounced went back. By default it is the business date, but the
/// payment's own day for cash, and for money that a provider or wallet has reported.</param>
/// <param name="RequestId">`id` of the request that you have read; CONFLICT if it is no longer open.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ReversePayment(
    PaymentKey Key, string Reason, bool EnteredWrongly, DateOnly? ValueDate = null, string? RequestId = null)
    : ApprovingCommand<ReversalView>
{
    protected override async Task<ReversalView> RunAsync(Call call)
    {
        var (payment, loan) = await call.PaymentAsync(Key);
        var reversal = new AskedReversal(await call.ReasonAsync(loan.Key, Reason), EnteredWrongly, ValueDate);
        var entry = new HandEntry.PaymentReversal(call.IdOf(Key), payment);
        var outcome = await call.Get<HandEntries>().EnterAsync(call, entry, () => call.Get<Proposals>()
            .SubmitAsync(call, new ReversalProposal(payment, loan), Key.Value, reversal, RequestId));
        return outcome == ProposalOutcome.Done
            ? new(await call.ShownAsync(Key), WaitsForSecondPerson: false)
            : new(payment, WaitsForSecondPerson: payment.Status == PaymentStatus.Confirmed);
    }
}
