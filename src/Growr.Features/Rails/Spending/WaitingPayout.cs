using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Accounts.Approving;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>A payment or refund that one admin has entered, and that waits to be sent from a wallet.</summary>
internal sealed record WaitingPayout(PayoutRow Row, WalletOrder Order, FirstAct Entry)
{
    /// <exception cref="RefusedError">It does not wait, or no wallet can pay it.</exception>
    public static async Task<WaitingPayout> OfAsync(Call call, PaymentView payment, LoanView loan)
    {
        var (facts, id) = (payment.Facts, WalletPayout.IdOf(call.Tenant, payment.Key));
        if (payment.Status != PaymentStatus.Pending || facts.Direction == PaymentDirection.Repayment)
            throw SpendingAccess.NoDecision;
        var wallet = await call.PayingWalletAsync(call.Get<Wallets>().On(facts.Rail)) ?? throw SpendingAccess.NoWallet;
        var order = new WalletOrder(
            wallet.Kind.Name, loan.ProjectKey, facts.Net(), await call.TodayAsync(), loan.Key, null);
        var row = await call.NewRowAsync(wallet, id, order, $"{loan.Key} {facts.Direction}");
        return new(row, order, FirstAct.At(facts.By, payment.AddedAt));
    }

    /// <exception cref="RefusedError">It does not wait.</exception>
    public static WaitingPayout Of(KnownPayout refund) => refund.View.Status == PayoutStatus.ToApprove
        ? new(refund.Row, refund.View.Order, FirstAct.At(refund.View.OrderedBy.By, refund.View.OrderedBy.At))
        : throw new RefusedError(Codes.IllegalState, "This was sent already.");

    /// <exception cref="RefusedError">Something speaks against paying it now.</exception>
    public async Task RequireFreeAsync(Call call)
    {
        if ((await call.Get<SpendingHolds>().OfAsync(call.SpendingRailOf(Order.Provider))
            ?? await call.Get<Payees>().ObstacleAsync(Row.Entity(), Order, Entry.By)) is { } obstacle)
            throw new RefusedError(obstacle);
    }

    /// <summary>The command that stores its first draft.</summary>
    public IWalletPayoutCommand With(Call call, PayoutDraft draft)
    {
        var id = Row.Entity();
        var isAlone = Entry.By == call.User;
        return Order.Refund is null
            ? new WalletPayoutCommands.Order(id, call.Command, call.User, Order with { IsAlone = isAlone }, draft)
            : new WalletPayoutCommands.Prepare(id, call.Command, call.User, draft) { IsAlone = isAlone };
    }
}
