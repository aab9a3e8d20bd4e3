using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;

namespace Growr.Features.Rails.Spending;

/// <summary>Sends payments to borrowers, and refunds to investors, from a wallet of the organization.</summary>
internal sealed class WalletPayoutMethod : IPayoutMethod
{
    public bool Handles(PaymentRail? rail) => rail is null || SpendingAccess.IsFromWallet(rail);

    public async Task<SentMoney?> FindAsync(Call call, PaymentKey key) =>
        await call.FindWalletPayoutAsync(key) is { } payout ? await call.ShowAsync(payout) : null;

    public async Task<SentMoney> SendAsync(Call call, SendPayout asked)
    {
        var sending = new WalletSending(call, asked);
        if (await call.FindWalletPayoutAsync(asked.Key) is { } ordered)
            return await sending.OfKnownAsync(ordered);
        var (payment, loan) = await call.PaymentAsync(asked.Key);
        return await sending.OfPaymentAsync(payment, loan);
    }

    public Task<SentMoney> SettleAsync(Call call, PaymentKey key, PayoutReceipt? receipt, string? reason) =>
        call.ChangePayoutAsync(key, async (rail, payout) =>
        {
            var spends = payout.Sees(rail.Kind, await call.Get<SpendingStore>().AroundAsync(rail, [payout.Row]));
            var spend = spends.Where(one => IsNamed(one.Proof) || IsNamed(SpendMatching.TransactionOf(one.Proof)))
                .MaxBy(one => (one.IsToTarget, one.IsFree));
            var paid = spend is null ? receipt : receipt! with { Proof = spend.Proof };
            var first = payout.View.Proposal is { } said && said.Proof == paid?.Proof
                ? FirstAct.Last<WalletPayoutEvents.Proposed>(said.By, payout.Id)
                : null;
            var approved = await call.Get<Approvals>()
                .AgreeAsync(call, ApprovalRule.SettlingPayout, first, payout.View.Order.LoanKey);
            var isGone = approved == Approved.NotYet && first is not null && first.By != call.User;
            var judge = new WalletPayoutCommands.Judge(payout.Id, call.Command, call.User, paid, spend,
                SpendMatching.Find(payout.View, spends).IsVoid, isGone);
            return judge with { IsAlone = approved == Approved.Alone };

            bool IsNamed(string proof) => proof.Equals(receipt?.Proof, StringComparison.OrdinalIgnoreCase);
        });

    public Task<SentMoney> DismissAsync(Call call, PaymentKey key, string? reason) =>
        call.ChangePayoutAsync(key, (_, payout) => Task.FromResult<IWalletPayoutCommand>(
            new WalletPayoutCommands.Acknowledge(payout.Id, call.Command, call.User)));
}
