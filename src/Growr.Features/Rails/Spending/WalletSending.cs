using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>What <see cref="SendPayout"/> does where the money leaves a wallet.</summary>
internal sealed class WalletSending(Call call, SendPayout asked)
{
    public async Task<SentMoney> OfPaymentAsync(PaymentView payment, LoanView loan)
    {
        var waiting = await WaitingPayout.OfAsync(call, payment, loan);
        var rail = call.SpendingRailOf(waiting.Order.Provider);
        await AskAboutEarlierAsync(rail, waiting.Row);
        return await call.InTurnAsync(rail, waiting.Row, () => DraftAsync(rail, waiting));
    }

    /// <summary>A refund that waits for its second admin, or a repeat.</summary>
    public async Task<SentMoney> OfKnownAsync(KnownPayout known)
    {
        await AskAboutEarlierAsync(call.SpendingRailOf(known.Row.Provider), known.Row);
        return await call.ChangePayoutAsync(asked.Key, (rail, payout) => DraftAsync(rail, WaitingPayout.Of(payout)));
    }

    private async Task<IWalletPayoutCommand> DraftAsync(SpendingRail rail, WaitingPayout waiting)
    {
        var (wallet, (row, order, first)) = (await WalletAsync(rail.Kind), waiting);
        await call.Get<Approvals>().RequireAsync(call, ApprovalRule.SendingPayout, first, order.LoanKey);
        await waiting.RequireFreeAsync(call);
        return waiting.With(
            call, await call.Get<PayoutDrafts>().FirstAsync(wallet, row, order, asked.Token, asked.FeeRate));
    }

    // A wallet that stays silent must not stop the next one: two admins have ended such a payout.
    private async Task AskAboutEarlierAsync(SpendingRail rail, PayoutRow row)
    {
        var earlier = await call.Get<SpendingStore>().PayoutsAsync(rail, one => one.Debt == row.Debt);
        var answers = Task.WhenAll(earlier
            .Where(one => one.View is { Status: PayoutStatus.Failed, Drafts: [{ Manner: PayoutManner.Invoice }] })
            .Select(one => call.Get<PayoutSender>().RunAsync(rail, one, call.Node.Stopping)));
        await await Task.WhenAny(answers, Task.Delay(AnsweredWithin, call.Stop));
    }

    private async Task<Wallet> WalletAsync(IWatchedRail? kind) =>
        await call.PayingWalletAsync((asked.Provider ?? kind?.Name) == kind?.Name ? kind : null)
        ?? throw SpendingAccess.NoWallet;

    private static readonly TimeSpan AnsweredWithin = TimeSpan.FromSeconds(5);
}
