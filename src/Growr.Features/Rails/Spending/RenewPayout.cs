using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails.Spending;

/// <summary>Prepares a payout again at the present exchange rate, when it was not signed within six hours.</summary>
/// <param name="Key">Key of the payout.</param>
/// <param name="FeeRate">For a PSBT, in sat/vB; by default the chain node's estimate.</param>
[Needs(Act.MoveLoans)]
internal sealed record RenewPayout(PaymentKey Key, int? FeeRate = null) : Command<SentMoney>
{
    protected override Task<SentMoney> RunAsync(Call call) => call.ChangePayoutAsync(Key, async (rail, payout) =>
        payout.View.HasOldRate(call.Now)
            ? new WalletPayoutCommands.Prepare(payout.Id, call.Command, call.User, await call.Get<PayoutDrafts>()
                .NextAsync(await call.SigningWalletAsync(rail, payout), payout, raisesFee: false, FeeRate))
            : throw SpendingAccess.NoDecision);
}
