using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>Marks a payment as failed, because the provider refused it or nobody came for the money.</summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record FailPayment(PaymentKey Key, string Reason) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var (_, loan) = await call.PaymentAsync(Key);
        return await call.FailAsync(Key, await call.ReasonAsync(loan.Key, Reason));
    }
}
