using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Makes a new `psbt` with a higher fee for a payout that is not mined yet. It spends the same coins, so only one
/// version can pay. Sign it, and hand it to `submitSigned`.
/// </summary>
/// <param name="Key">Key of the payout.</param>
/// <param name="FeeRate">In sat/vB; by default the chain node's estimate.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record RaiseFee(PaymentKey Key, int? FeeRate = null) : Command<SentMoney>
{
    protected override Task<SentMoney> RunAsync(Call call) => call.ChangePayoutAsync(Key, async (rail, payout) =>
        payout.View.IsOpen() && payout.View.Manner() == PayoutManner.Signature
            ? await new PayoutBatches(call).RedraftAsync(rail, payout, raisesFee: true, FeeRate)
            : throw SpendingAccess.NoDecision);
}
