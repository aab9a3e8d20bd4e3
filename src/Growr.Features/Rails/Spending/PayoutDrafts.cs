using Growr.Actors.Rails;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Makes the versions of payouts. Call it in the rail's turn, and store the draft in the same one: coins and limits are
/// counted from the payouts that are stored.
/// </summary>
internal sealed class PayoutDrafts(
    GrowrNode node, Wallets wallets, SpendingStore rows, Payees payees, ExchangeRates rates)
{
    public static readonly Refusal MayBePaid =
        new(Codes.IllegalState, "This may have been paid already. Look at the payouts from wallets first.");

    public async Task<PayoutDraft> FirstAsync(
        Wallet wallet, PayoutRow row, WalletOrder order, string? token, int? feeRate)
    {
        var (rail, paying) = (new SpendingRail(wallet.Tenant, wallet.Kind), (IPaying)wallets.Open(wallet));
        if (!paying.Tokens.Contains(token ??= paying.Tokens[0]))
            throw RefusedError.Invalid("token", $"This wallet can pay in: {string.Join(", ", paying.Tokens)}.");
        var earlier = await rows.PayoutsAsync(rail, one => one.Debt == row.Debt && one.Key != row.Key);
        if (earlier.Exists(one => one.View.IsUnderWay() || one.View.Doubt == PayoutDoubt.PaidAfterAll)
            || await rows.SpendsAsync(rail, one => one.State == SpendState.Unknown
                && (one.Target == row.Target || one.Proof.EndsWith(UnknownSpend.Pruned))) is not [])
            throw new RefusedError(MayBePaid);
        var draft = await PricedAsync(wallet, order, token);
        var wish = await WishAsync(wallet, row, order, draft, feeRate);
        if (paying is IPayingByInvoice hot)
            return await InvoiceAsync(rail, hot, order, draft, wish);
        if (paying is IPayingBySignature cold)
            return await PsbtAsync(rail, cold, order, draft, wish, earlier.FindAll(IsUnmined));
        // Nothing would be seen to leave, and the money would look like a payment to the organization.
        if (await wallets.FindPlaceAsync(wallet.Tenant, wallet.Kind, wish.Target) is not null)
            throw new RefusedError(
                Codes.Validation, "This address belongs to the organization's own wallet. Ask for the receiver's.");
        // Nothing but the target tells whose a transfer is.
        return (await rows.PayoutsAsync(rail, one => one.IsListed && one.Target == row.Target))
            .Exists(one => one.View.IsUnderWay() && !one.View.Drafts.IsEmpty)
            ? throw new RefusedError(Codes.IllegalState, "Another payout to this address is open. Finish it first.")
            : draft;

        static bool IsUnmined(KnownPayout one) => one.View.Status == PayoutStatus.Failed;
    }

    /// <summary>With a higher fee, or at today's rate. What may have left keeps its amount.</summary>
    public async Task<PayoutDraft> NextAsync(Wallet wallet, KnownPayout payout, bool raisesFee, int? feeRate)
    {
        var (rail, view) = (new SpendingRail(wallet.Tenant, wallet.Kind), payout.View);
        var draft = view.IsOut ? view.Drafts[^1] with { Until = null }
            : await PricedAsync(wallet, view.Order, view.Drafts[^1].Tokens.Token);
        var wish = await WishAsync(wallet, payout.Row, view.Order, draft, feeRate) with { RaisesFee = raisesFee };
        return wallets.Open(wallet) is IPayingBySignature cold
            ? await PsbtAsync(rail, cold, view.Order, draft, wish, [payout])
            : draft;
    }

    /// <summary>The target as the wallet's sightings write it.</summary>
    public async Task<string> TargetAsync(Wallet wallet, EntityId payout, WalletOrder order) =>
        (await payees.TargetAsync(payout, order) is { } typed ? ((IPaying)wallets.Open(wallet)).TargetOf(typed) : null)
        ?? throw Payees.NoTarget;

    private async Task<PayoutDraft> PricedAsync(Wallet wallet, WalletOrder order, string token)
    {
        var rate = await rates.FindAsync(wallet.Tenant, token, order.Amount.Currency)
            ?? throw new RefusedError(Codes.RailUnavailable,
                "There is no exchange rate for this payout. Try again later, or let two admins set one.");
        // Up, so that nobody owes more than they got.
        var tokens = rate.TokensRoundingUp(order.Amount, wallet.Kind.Tokens.First(one => one.Name == token).Digits);
        return new(PayoutManner.Transfer, wallet.Number, tokens with { Token = token }, rate)
        {
            Until = rate.IsFixed() ? null : node.Now + WalletPayoutTerms.RateHolds,
        };
    }

    private async Task<SpendWish> WishAsync(
        Wallet wallet, PayoutRow row, WalletOrder order, PayoutDraft draft, int? feeRate) =>
        feeRate is < 1 or > FeeRateMax
            ? throw RefusedError.Invalid("feeRate", $"Give a fee rate from 1 to {FeeRateMax} sat/vB.")
            : new(await TargetAsync(wallet, row.Entity(), order), long.CreateSaturating(draft.Tokens.Count()))
            {
                IsCapital = order.Refund is not null,
                FeeRate = feeRate,
            };

    private async Task<PayoutDraft> InvoiceAsync(
        SpendingRail rail, IPayingByInvoice wallet, WalletOrder order, PayoutDraft draft, SpendWish wish)
    {
        var since = node.Now - WalletPayoutTerms.CountedFor;
        var others = await rows.PayoutsAsync(rail, one => one.IsListed || one.ChangedAt >= since);
        Require(WalletPayoutTerms.LimitFault(
            wish.Sat, wallet.PayoutsUpTo, wallet.PayoutsPerDay, others.ConvertAll(one => one.View), node.Now));
        var invoice = (await wallet.PrepareAsync(wish, node.Stopping)).OrThrow();
        if ((await rows.PayoutsAsync(rail, one => one.Marks.Contains(invoice.Proof)))
                .Exists(one => one.View.Status != PayoutStatus.Failed && !one.View.Drafts.IsEmpty)
            || await rows.SpendsAsync(rail, one => one.Proof == invoice.Proof && !one.IsGone) is not [])
            throw new RefusedError(Codes.Duplicate, "The receiver has given an invoice that another payment has.");
        return draft with
        {
            Manner = PayoutManner.Invoice,
            Box = await payees.SealAsync(rail.Tenant, order, invoice.Text),
            Proof = invoice.Proof,
            FeeSat = WalletPayoutTerms.RoutingFeeMax(wish.Sat),
            Until = invoice.Until,
        };
    }

    // Whoever has an earlier PSBT can still sign it, so the new one spends its coins.
    private async Task<PayoutDraft> PsbtAsync(
        SpendingRail rail, IPayingBySignature wallet, WalletOrder order, PayoutDraft draft, SpendWish wish,
        List<KnownPayout> earlier)
    {
        var own = earlier.ConvertAll(one => one.Row.Key);
        var spends = await rows.AroundAsync(rail, earlier.ConvertAll(one => one.Row));
        var signable = earlier.SelectMany(one => SpendMatching.Signable(one.View, one.Sees(rail.Kind, spends)))
            .ToList();
        var taken = (await rows.PayoutsAsync(rail, one => one.IsListed && !own.Contains(one.Key)))
            .Where(one => one.View.IsUnderWay()).SelectMany(one => one.View.Drafts).SelectMany(one => one.Inputs)
            .Concat(spends.Where(one => !one.IsGone && (one.Confirmations > 0 || !own.Contains(one.PayoutKey!)))
                .SelectMany(one => one.Coins())).ToHashSet();
        var replaced = wish.RaisesFee ? signable.LastOrDefault() : signable.MinBy(one => one.Inputs.Length);
        if (replaced is not null)
            Require(SpendMatching.CoinFault(replaced.Inputs, [], taken));
        var psbt = (await wallet.PrepareAsync(wish with
        {
            Reserved = taken,
            Replaces = replaced is null ? null : await payees.OpenAsync(rail.Tenant, replaced.Box!),
        }, node.Stopping)).OrThrow();
        Require(SpendMatching.CoinFault(psbt.Inputs, signable, taken)
            ?? WalletPayoutTerms.MinersFeeFault(psbt.FeeSat, wish.Sat, wish.FeeRate is not null));
        return draft with
        {
            Manner = PayoutManner.Signature,
            Box = await payees.SealAsync(rail.Tenant, order, psbt.Text),
            Proof = psbt.Proof,
            Inputs = [.. psbt.Inputs],
            FeeSat = psbt.FeeSat,
        };
    }

    private static void Require(Refusal? fault)
    {
        if (fault is not null)
            throw new RefusedError(fault);
    }

    private const int FeeRateMax = 2_000;
}
