using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>Keeps a top-up or a moved overpayment whole. Without one half, the money would be on both loans.</summary>
internal sealed class SettlementGuard : IEntryGuard
{
    public Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) => Task.FromResult(entry switch
    {
        HandEntry.PaymentReversal { Payment.Method: ConfirmationMethod.TopUp } =>
            new RefusedError(Codes.IllegalState, "This was kept back from a new loan. Reverse that payout instead."),
        HandEntry.PaymentReversal { Payment.Facts: { Move: not null, Direction: not PaymentDirection.Repayment } } =>
            new RefusedError(Codes.IllegalState, "This money has repaid a loan. Reverse that payment instead."),
        _ => null,
    });
}
