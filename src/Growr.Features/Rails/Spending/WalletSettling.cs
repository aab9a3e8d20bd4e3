using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails.Spending;

/// <summary>What <see cref="SettlePayout"/> does where the money leaves a wallet.</summary>
internal static class WalletSettling
{
    public static Task<SentMoney> JudgeAsync(this Call call, PaymentKey key, PayoutReceipt? receipt) =>
        call.ChangePayoutAsync(key, async (rail, payout) =>
        {
            var spends = payout.Sees(rail.Kind, await call.Get<SpendingStore>().AroundAsync(rail, [payout.Row]));
            var spend = spends.Where(one => IsNamed(one.Proof) || IsNamed(SpendMatching.TransactionOf(one.Proof)))
                .MaxBy(one => (one.IsToTarget, one.IsFree));
            var paid = spend is null ? receipt : receipt! with { Proof = spend.Proof };
            var first = payout.View.Proposal is { } said && said.Proof == paid?.Proof ? said.By : (ActorId?)null;
            var approved = await call.Get<Approvals>()
                .AgreeAsync(call, ApprovalRule.SettlingPayout, first, payout.View.Order.LoanKey);
            var isGone = approved == Approved.NotYet && first is not null && first != call.User;
            var judge = new WalletPayoutCommands.Judge(payout.Id, call.Command, call.User, paid, spend,
                SpendMatching.Find(payout.View, spends).IsVoid, isGone);
            return judge with { IsAlone = approved == Approved.Alone };

            bool IsNamed(string proof) => proof.Equals(receipt?.Proof, StringComparison.OrdinalIgnoreCase);
        });
}
