using Growr.Actors.Rails;
using Growr.Features.Accounts;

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
            var first = payout.View.Proposal;
            var isGone = first is not null && await call.Get<UserAccounts>().IsGoneAsync(first.By);
            if (first is not null && !isGone && first.Proof == paid?.Proof && first.By != call.User)
                await call.RequireApartAsync(first.By);
            return new WalletPayoutCommands.Judge(payout.Id, call.Command, call.User, paid, spend,
                SpendMatching.Find(payout.View, spends).IsVoid, isGone);

            bool IsNamed(string proof) => proof.Equals(receipt?.Proof, StringComparison.OrdinalIgnoreCase);
        });
}
