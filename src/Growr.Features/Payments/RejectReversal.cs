using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>Rejects or withdraws the request to take a payment back. The payment goes on counting.</summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="RequestId">`id` of the request that you have read; CONFLICT if it is no longer open.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record RejectReversal(PaymentKey Key, string? RequestId = null) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var (payment, loan) = await call.PaymentAsync(Key);
        var proposals = call.Get<Proposals>();
        var kind = new ReversalProposal(payment, loan);
        if (payment.Status == PaymentStatus.Reversed && !await proposals.IsRepeatAsync(call, kind))
            throw new RefusedError(Codes.IllegalState, "This payment has already been reversed.");
        await proposals.RejectAsync(call, kind, Key.Value, RequestId);
        return payment;
    }
}
