using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes to charge the `bounceFee` that a loan's agreement names; another admin must confirm it. The fee counts as a
/// penalty. It goes if the payment is entered again with its own amount and day.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Payment">Key of a repayment that was reversed because it bounced. Cash cannot bounce, and neither can
/// money that `moveToLoan` has moved.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ChargeBounceFee(LoanKey Key, PaymentKey Payment, string Reason) : Command<LoanView>
{
    public static bool HasBounced(PaymentView? payment) => payment is
    {
        Status: PaymentStatus.Reversed,
        EnteredWrongly: false,
        Method: not (ConfirmationMethod.TopUp or ConfirmationMethod.Moved),
        Facts: { Direction: PaymentDirection.Repayment, Rail: not PaymentRail.Cash },
    };

    protected override async Task<LoanView> RunAsync(Call call)
    {
        await call.LoanAsync(Key);
        if (!HasBounced(await call.Node.Payments.Find(call.Tenant, Payment)))
            throw new RefusedError(BounceFees.NotBounced);
        return await call.ProposeAsync(Key, new(CorrectionKind.ChargeBounceFee) { Payment = Payment }, Reason);
    }
}
