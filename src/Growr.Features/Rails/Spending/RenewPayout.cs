using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Prepares a payout again at the present exchange rate, when it was not signed within six hours, or when another
/// payout has left its transaction.
/// </summary>
/// <param name="Key">Key of the payout.</param>
/// <param name="FeeRate">For a PSBT, in sat/vB; by default the chain node's estimate.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record RenewPayout(PaymentKey Key, int? FeeRate = null) : Command<SentMoney>
{
    protected override Task<SentMoney> RunAsync(Call call) => call.ChangePayoutAsync(Key, async (rail, payout) =>
    {
        var batches = new PayoutBatches(call);
        return payout.View.Status == PayoutStatus.ToSign && (await batches.OfAsync(rail, payout)).IsOutdated
            ? await batches.RedraftAsync(rail, payout, raisesFee: false, FeeRate)
            : throw SpendingAccess.NoDecision;
    });
}
