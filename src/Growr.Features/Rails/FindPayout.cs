using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>What became of a payment that the node was to send; null for other payments.</summary>
/// <param name="Key">Key of the payment.</param>
[Named("payout"), Needs(Act.MoveLoans)]
internal sealed record FindPayout(PaymentKey Key) : Query<SentMoney?>
{
    protected override async Task<SentMoney?> RunAsync(Call call) =>
        await (await call.PayoutMethodAsync(Key)).FindAsync(call, Key);
}
