using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Cancels a code for cash that was requested by mistake, for example with a wrong amount. Nothing counts as paid. Only
/// the person who requested the code, and admins, can do this.
/// </summary>
/// <param name="Key">Key of the payment.</param>
[ForRepaying, Essential, Undated, OnRepeat(Repeat.RunAgain)]
internal sealed record WithdrawPaymentCode(PaymentKey Key) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var facts = (await call.PaymentAsync(Key)).Payment.Facts;
        if (facts is not { Direction: PaymentDirection.Repayment, Rail: PaymentRail.Cash }
            || (facts.Author() != call.User && !call.May(Act.MoveLoans)))
            throw RefusedError.NotFound("You have not asked for such a code.");
        return await call.FailAsync(Key, "The request for the code was taken back.");
    }
}
