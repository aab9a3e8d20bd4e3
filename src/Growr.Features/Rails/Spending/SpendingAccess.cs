using Growr.Actors.Rails;
using Growr.Features.Payments;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>What use cases about payouts from wallets share.</summary>
internal static class SpendingAccess
{
    public static RefusedError NoWallet => new(Codes.RailUnavailable, "No wallet is connected that can pay this.");

    public static RefusedError NoDecision =>
        new(Codes.IllegalState, "This money does not wait for a decision. Read the list again.");

    public static IEnumerable<SpendingRail> SpendingRails(this Call call) =>
        call.Get<Wallets>().Offered.Select(kind => new SpendingRail(call.OwnTenant, kind));

    /// <exception cref="RefusedError">RAIL_UNAVAILABLE.</exception>
    public static SpendingRail SpendingRailOf(this Call call, string provider) =>
        new(call.OwnTenant, call.Get<Wallets>().Named(provider) ?? throw NoWallet);

    /// <summary>The connected wallet of a rail; null if there is none that pays.</summary>
    public static async Task<Wallet?> PayingWalletAsync(this Call call, IWatchedRail? kind) =>
        kind is not null && await call.Get<Wallets>().CurrentAsync(call.OwnTenant, kind) is { IsPaused: false } wallet
        && call.Get<Wallets>().Open(wallet) is IPaying
            ? wallet
            : null;

    public static async Task<KnownPayout?> FindWalletPayoutAsync(this Call call, PaymentKey key) =>
        // The operator may have taken a rail away while a payout was open.
        call.Get<Wallets>().AreInUse
        || IsFromWallet((await call.Node.Payments.Find(call.OwnTenant, key))?.Facts.Rail)
            ? await call.Get<SpendingStore>().FindAsync(call.OwnTenant, key)
            : null;

    public static bool IsFromWallet(PaymentRail? rail) =>
        rail is not (null or PaymentRail.MobileMoney or PaymentRail.Bank or PaymentRail.Cash);

    /// <summary>Changes a payout in its rail's turn, unless this command has done so before.</summary>
    public static async Task<SentMoney> ChangePayoutAsync(
        this Call call, PaymentKey key, Func<SpendingRail, KnownPayout, Task<IWalletPayoutCommand>> make)
    {
        var known = await call.FindWalletPayoutAsync(key) ?? throw RefusedError.NotFound("No such payment.");
        var rail = call.SpendingRailOf(known.Row.Provider);
        return await call.InTurnAsync(
            rail, known.Row, async () => await make(rail, (await call.FindWalletPayoutAsync(key))!));
    }

    /// <summary>The same for one that may be new.</summary>
    public static async Task<SentMoney> InTurnAsync(
        this Call call, SpendingRail rail, PayoutRow row, Func<Task<IWalletPayoutCommand>> make)
    {
        await call.Get<SpendReconciler>().InTurnAsync(rail, async () =>
        {
            if (!await call.Node.Entities.HasDone(row.Entity(), call.Command))
                await call.StoreAsync(row, await make());
        }, call.Stop);
        call.Get<PayoutJob>().Wake(rail);
        return await call.ShowChangedAsync(new(row.Key));
    }

    /// <summary>Call it in the rail's turn.</summary>
    public static async Task StoreAsync(this Call call, PayoutRow row, IWalletPayoutCommand command)
    {
        await call.Get<SpendingStore>().ListAsync(
            row, (command as WalletPayoutCommands.Order)?.Draft ?? (command as WalletPayoutCommands.Prepare)?.Draft);
        (await call.Node.Entities.Send(command)).OrThrow();
    }

    public static async Task<SentMoney> ShowChangedAsync(this Call call, PaymentKey key, PayoutBatches? batches = null)
    {
        var payout = await call.FindWalletPayoutAsync(key) ?? throw NoDecision;
        if (payout.View.Order.LoanKey is not null)
            await call.ShownAsync(payout.View.Key);
        return await call.ShowAsync(payout, batches);
    }

    public static async Task<PayoutRow> NewRowAsync(
        this Call call, Wallet wallet, EntityId id, WalletOrder order, string debt) => new()
        {
            TenantId = id.Tenant.Value,
            Key = id.Key,
            Provider = order.Provider,
            Debt = debt,
            Target = call.Get<SpendingStore>()
                .HashOf(id.Tenant, await call.Get<PayoutDrafts>().TargetAsync(wallet, id, order)),
            At = call.Now,
        };

    /// <summary>The wallet of an open payout that the office has to sign.</summary>
    /// <exception cref="RefusedError">Something speaks against paying it now.</exception>
    public static async Task<Wallet> SigningWalletAsync(this Call call, SpendingRail rail, KnownPayout payout)
    {
        var sender = call.Get<PayoutSender>();
        return await sender.ObstacleAsync(rail, payout) is { } obstacle
            ? throw new RefusedError(obstacle)
            : await sender.WalletAsync(rail, payout.View) ?? throw NoWallet;
    }

    public static async Task<SentMoney> ShowAsync(this Call call, KnownPayout payout, PayoutBatches? batches = null)
    {
        var (view, order, payees) = (payout.View, payout.View.Order, call.Get<Payees>());
        var (draft, kind) = (view.Drafts.LastOrDefault(), call.Get<Wallets>().Named(order.Provider));
        var batch = kind is null || view.Status != PayoutStatus.ToSign ? null
            : await (batches ?? new(call)).OfAsync(new(call.Tenant, kind), payout);
        var isOutdated = batch?.IsOutdated ?? view.HasOldRate(call.Now);
        var obstacle = !view.IsOpen() ? null
            : kind is null ? NoWallet.Refusal
            : await call.Get<PayoutSender>().ObstacleAsync(new(call.Tenant, kind), payout) ?? batch?.Obstacle;
        var isToSign = view is { Status: PayoutStatus.ToSign, Doubt: null } && obstacle is null && !isOutdated;
        var isStuck = view.IsOpen() && view is { SeenProof: null, Doubt: null or PayoutDoubt.ProviderSilent };
        return new(view.Key, order.LoanKey ?? SentMoney.NoLoan, order.Provider, order.Amount, view.OrderedBy.At,
            view.Status, view.Doubt, view.SeenProof ?? view.Receipt?.Proof,
            view.Status == PayoutStatus.Paid ? null : payout.Row.Why)
        {
            Advice = obstacle?.Message ?? (isStuck && payout.Row.Why is { } why ? kind?.AdviceFor(why) : null),
            Psbt = isToSign && draft!.Box is { } box ? await payees.OpenAsync(call.Tenant, box) : null,
            Fee = view is { Status: PayoutStatus.Paid, PaidTokens: not null }
                ? SpendFees.Sat(view.ShareOf(view.PaidFeeSat))
                : view.IsOpen() && draft?.Manner == PayoutManner.Signature ? SpendFees.Sat(view.ShareOf(draft.FeeSat))
                : null,
            Target = await payees.TargetAsync(payout.Id, order),
            Tokens = view.PaidTokens ?? draft?.Tokens,
            Rate = (view.Drafts.LastOrDefault(one => one.Tokens == view.PaidTokens) ?? draft)?.Rate,
            FromWallet = new(order.ProjectKey, order.Refund?.IntentId, view.OrderedBy.By, draft?.Manner, view.IsOut,
                isOutdated, view.IsListed(), view.Proposal)
            {
                Batch = draft?.Batch ?? [],
                IsHeld = obstacle is not null,
                IsRefused = view.IsOpen() && view.IsRefused(),
            },
        };
    }
}
