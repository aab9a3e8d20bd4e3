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
        var (facts, id) = (payment.Facts, WalletPayout.IdOf(call.Tenant, payment.Key));
        if (payment.Status != PaymentStatus.Pending || facts.Direction == PaymentDirection.Repayment)
            throw SpendingAccess.NoDecision;
        var wallet = await WalletAsync(call.Get<Wallets>().On(facts.Rail));
        var order = new WalletOrder(
            wallet.Kind.Name, loan.ProjectKey, facts.Amount, await call.TodayAsync(), loan.Key, null);
        var row = await call.NewRowAsync(wallet, id, order, $"{loan.Key} {facts.Direction}");
        await AskAboutEarlierAsync(new(call.Tenant, wallet.Kind), row);
        return await call.InTurnAsync(new(call.Tenant, wallet.Kind), row, async () => new WalletPayoutCommands.Order(
            id, call.Command, call.User, order with { IsAlone = facts.By == call.User },
            await DraftAsync(wallet, row, order, facts.By)));
    }

    /// <summary>A refund that waits for its second admin, or a repeat.</summary>
    public async Task<SentMoney> OfKnownAsync(KnownPayout known)
    {
        await AskAboutEarlierAsync(call.SpendingRailOf(known.Row.Provider), known.Row);
        return await call.ChangePayoutAsync(asked.Key, async (rail, payout) =>
            payout.View is { Status: PayoutStatus.ToApprove } view
                ? new WalletPayoutCommands.Prepare(payout.Id, call.Command, call.User,
                    await DraftAsync(await WalletAsync(rail.Kind), payout.Row, view.Order, view.OrderedBy.By))
                {
                    IsAlone = view.OrderedBy.By == call.User,
                }
                : throw new RefusedError(Codes.IllegalState, "This was sent already."));
    }

    private async Task<PayoutDraft> DraftAsync(Wallet wallet, PayoutRow row, WalletOrder order, ActorId first)
    {
        await call.Get<Approvals>().RequireAsync(call, ApprovalRule.SendingPayout, first, order.LoanKey);
        return (await call.Get<SpendingHolds>().OfAsync(new(call.Tenant, wallet.Kind))
            ?? await call.Get<Payees>().ObstacleAsync(row.Entity(), order, first)) is { } obstacle
            ? throw new RefusedError(obstacle)
            : await call.Get<PayoutDrafts>().FirstAsync(wallet, row, order, asked.Token, asked.FeeRate);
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
