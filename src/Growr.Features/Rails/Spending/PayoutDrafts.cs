using Growr.Actors.Rails;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Makes the versions of payouts. Call it in the rail's turn, and store the draft in the same one: coins and limits are
/// counted from the payouts that are stored.
/// </summary>
internal sealed class PayoutDrafts(
    GrowrNode node, Wallets wallets, SpendingStore rows, Payees payees, ExchangeRates rates, DollarPegs pegs)
{
    public static readonly Refusal MayBePaid =
        new(Codes.IllegalState, "This may have been paid already. Look at the payouts from wallets first.");

    public async Task<PayoutDraft> FirstAsync(
        Wallet wallet, PayoutRow row, WalletOrder order, string? token, int? feeRate)
    {
        var (rail, paying) = (new SpendingRail(wallet.Tenant, wallet.Kind), (IPaying)wallets.Open(wallet));
        if (!paying.Tokens.Contains(token ??= paying.Tokens[0]))
            throw RefusedError.Invalid("token", $"This wallet can pay in: {string.Join(", ", paying.Tokens)}.");
        Require(await pegs.RefusalAsync(token, order.Amount.Currency));
        var part = await FirstPartAsync(wallet, row, order, token, feeRate);
        var (draft, wish) = (part.Draft, part.Wish);
        if (paying is IPayingByInvoice hot)
            return await InvoiceAsync(rail, hot, order, draft, wish);
        if (paying is IPayingBySignature cold)
            return (await PsbtAsync(rail, cold, [part], raisesFee: false))[0];
        // Nothing would be seen to leave, and the money would look like a payment to the organization.
        if (await wallets.FindPlaceAsync(wallet.Tenant, wallet.Kind, wish.Target) is not null)
            throw new RefusedError(
                Codes.Validation, "This address belongs to the organization's own wallet. Ask for the receiver's.");
        // Nothing but the target tells whose a transfer is.
        return (await rows.PayoutsAsync(rail, one => one.IsListed && one.Target == row.Target))
            .Exists(one => one.View.IsUnderWay() && !one.View.Drafts.IsEmpty)
            ? throw new RefusedError(Codes.IllegalState, "Another payout to this address is open. Finish it first.")
            : draft;
    }

    /// <summary>Makes drafts that share one transaction, at today's rate. What may have left keeps its amount.
    /// </summary>
    /// <returns>The next draft of each open payout, and then the first of each added one.</returns>
    public async Task<List<PayoutDraft>> NextAsync(
        Wallet wallet, List<KnownPayout> open, List<WaitingPayout> added, bool raisesFee, int? feeRate)
    {
        var (parts, paying) = (new List<Part>(), (IPaying)wallets.Open(wallet));
        foreach (var (row, view) in open)
        {
            var draft = view.IsOut ? view.Drafts[^1] with { Until = null }
                : await PricedAsync(wallet, view.Order, view.Drafts[^1].Tokens.Token);
            var wish = await WishAsync(wallet, row, view.Order, draft, feeRate);
            parts.Add(new(row, view.Order, draft, wish, [new(row, view)]));
        }
        foreach (var one in added)
            parts.Add(await FirstPartAsync(wallet, one.Row, one.Order, paying.Tokens[0], feeRate));
        return paying is IPayingBySignature cold
            ? await PsbtAsync(
                new(wallet.Tenant, wallet.Kind), cold, parts, raisesFee || open.Exists(one => one.View.IsOut))
            : parts.ConvertAll(part => part.Draft);
    }

    /// <summary>The target as the wallet's sightings write it.</summary>
    public async Task<string> TargetAsync(Wallet wallet, EntityId payout, WalletOrder order) =>
        (await payees.TargetAsync(payout, order) is { } typed ? ((IPaying)wallets.Open(wallet)).TargetOf(typed) : null)
        ?? throw Payees.NoTarget;

    private async Task<Part> FirstPartAsync(Wallet wallet, PayoutRow row, WalletOrder order, string token, int? feeRate)
    {
        var rail = new SpendingRail(wallet.Tenant, wallet.Kind);
        var earlier = await rows.PayoutsAsync(rail, one => one.Debt == row.Debt && one.Key != row.Key);
        // A payment that is listed without its hash may be one that admins have stopped.
        var stopped = earlier.Where(one => one.View is { Status: PayoutStatus.Failed, IsOut: true })
            .SelectMany(one => one.View.Drafts).Select(draft => draft.Tokens.Units).ToList();
        if (earlier.Exists(one => one.View.IsUnderWay() || one.View.Doubt == PayoutDoubt.PaidAfterAll)
            || await rows.SpendsAsync(rail, one => one.State == SpendState.Unknown
                && (one.Target == row.Target || one.Proof.EndsWith(UnknownSpend.Pruned)
                    || (one.Origin == SpendOrigin.ListWithoutHash && stopped.Contains(one.Units)))) is not [])
            throw new RefusedError(MayBePaid);
        var draft = await PricedAsync(wallet, order, token);
        var wish = await WishAsync(wallet, row, order, draft, feeRate);
        return new(row, order, draft, wish, earlier.FindAll(one => one.View.Status == PayoutStatus.Failed));
    }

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
        new(await TargetAsync(wallet, row.Entity(), order), long.CreateSaturating(draft.Tokens.Count()))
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
    private async Task<List<PayoutDraft>> PsbtAsync(
        SpendingRail rail, IPayingBySignature wallet, List<Part> parts, bool raisesFee)
    {
        if (parts.Exists(part => part.Wish.IsCapital != parts[0].Wish.IsCapital))
            throw RefusedError.Invalid(
                "keys", "Investors and borrowers are paid from different accounts. Send their payouts separately.");
        if (parts.DistinctBy(part => part.Wish.Target).DistinctBy(part => part.Row.Debt).Count() < parts.Count)
            throw RefusedError.Invalid("keys", "Two of these payouts have the same receiver. Send them separately.");
        var earlier = parts.SelectMany(part => part.Earlier).ToList();
        var wish = parts[0].Wish with
        {
            Others = [.. parts.Skip(1).SelectMany(part => part.Wish.Outputs)],
            RaisesFee = raisesFee,
        };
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
            ?? WalletPayoutTerms.MinersFeeFault(psbt.FeeSat, wish.TotalSat, wish.FeeRate is not null));
        var drafts = new List<PayoutDraft>();
        foreach (var (part, proof) in parts.Zip(psbt.OtherProofs.Prepend(psbt.Proof)))
            drafts.Add(part.Draft with
            {
                Manner = PayoutManner.Signature,
                Box = await payees.SealAsync(rail.Tenant, part.Order, psbt.Text),
                Proof = proof,
                Inputs = [.. psbt.Inputs],
                FeeSat = psbt.FeeSat,
                Batch = parts is [_] ? null : [.. parts.Select(one => new PaymentKey(one.Row.Key))],
            });
        return drafts;
    }

    private static void Require(Refusal? fault)
    {
        if (fault is not null)
            throw new RefusedError(fault);
    }

    /// <summary>One payout of a transaction, with the earlier ones whose PSBTs it must make void.</summary>
    private sealed record Part(
        PayoutRow Row, WalletOrder Order, PayoutDraft Draft, SpendWish Wish, List<KnownPayout> Earlier);
}
