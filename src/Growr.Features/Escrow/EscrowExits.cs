using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;

namespace Growr.Features.Escrow;

/// <summary>
/// Prepares claims and refunds, collects their signatures, and broadcasts them. Each step may be repeated: the chain
/// lets a deposit leave only once.
/// </summary>
internal sealed class EscrowExits(
    Escrows escrows, IntentDesk desk, BitcoinRail rail, EscrowWatcher watcher, AccountsStore store, PayPlaces places,
    ExchangeRates rates)
{
    public Task<IntentView> PrepareAsync(Call call, IntentId id, EscrowExit kind, int? feeRate) =>
        StepAsync(call, id, async (tenant, intent, escrow, tip) =>
        {
            if (escrow.Drafts.Find(one => one.Command == call.Command.Value) is { } done)
            {
                if (done.Kind != kind)
                    throw RefusedError.CommandReused;
                return;
            }
            var rate = feeRate ?? await rail.Chain.FeeRateAsync(call.Node.Stopping)
                ?? throw RefusedError.Invalid("feeRate", "The Bitcoin node has no estimate. Give a fee rate.");
            var source = kind == EscrowExit.Claim ? await RequireClaimAsync(call, tenant, intent, escrow, tip) : null;
            var price = source is not null && intent.LeftToPay() is { } left
                ? new EscrowPrice(left, await RateAsync(tenant, left.Currency), call.Now)
                : null;
            var plan = EscrowPlan.Of(kind, escrow.Held(), tip, rate, price?.Sat() ?? 0);
            if (price?.ValueOf(plan.ClaimSat).Amount is { } worth
                && (plan.ClaimSat < EscrowPlan.DustSat || worth < source!.FundingMinAmount))
                throw new RefusedError(
                    Codes.LimitExceeded, "After the fee, this is less than the smallest amount that can be invested.");
            var made = ScriptOf(escrow).Draft(plan, await PreviousAsync(tenant, plan));
            var draft = made with { Command = call.Command.Value, Price = price };
            await escrows.ChangeAsync(tenant, id, now => now.With(draft));
        });

    public Task<IntentView> SignAsync(Call call, IntentId id, string psbt) =>
        StepAsync(call, id, async (tenant, intent, escrow, tip) =>
        {
            var script = ScriptOf(escrow);
            var signed = script.Signed(escrow.Drafts, psbt);
            if (escrow.IsSent(signed))
                return;
            if (signed.Kind == EscrowExit.Claim)
                await RequireClaimAsync(call, tenant, intent, escrow, tip);
            if (!escrow.IsOpen(signed) || signed.Price?.Holds(intent.LeftToPay(), call.Now) == false)
                throw Outdated;
            if (signed.Kind == EscrowExit.Refund
                && escrow.HeldFor(signed).Max(one => one.BlocksToRefund(tip)) is > 0 and var blocks)
                throw new RefusedError(Codes.IllegalState, $"It is too early for this refund. Blocks left: {blocks}.");
            var stored = await escrows.ChangeAsync(
                tenant, id, now => now.Drafts.Exists(one => one.Id == signed.Id) ? now.With(signed) : throw Outdated);
            if (script.Finish(stored.Drafts.Single(one => one.Id == signed.Id)) is not { } whole)
                return;
            await QuoteAsync(call, tenant, escrow, signed);
            if (await rail.Chain.BroadcastAsync(whole, call.Node.Stopping) is not null)
                throw new RefusedError(Codes.IllegalState,
                    "The Bitcoin node did not take this. If the money has not left, prepare it with a higher fee.");
            watcher.Wake(tenant.Value);
        });

    private async Task<IntentView> StepAsync(
        Call call, IntentId id, Func<TenantId, Intent, EscrowState, int, Task> step)
    {
        var ((tenant, _, _), intent) = await desk.IntentAsync(call, id);
        var (escrow, line) = await escrows.FindAsync(tenant, id)
            ?? throw RefusedError.NotFound("This investment has no escrow.");
        try
        {
            await step(tenant, intent, escrow, line.Height);
        }
        catch (ChainException failed)
        {
            throw new RefusedError(failed.ToRefusal());
        }
        return await desk.ShownAsync(call, tenant, intent);
    }

    private static async Task<FundingSource> RequireClaimAsync(
        Call call, TenantId tenant, Intent intent, EscrowState escrow, int tip)
    {
        if (intent.Contract?.Originator is null)
            throw new RefusedError(Codes.IllegalState, "The organization must sign the contract before it can claim.");
        if (intent.LeftToPay() is not { IsPositive: true })
            throw new RefusedError(Codes.IllegalState, "No signed contract waits for money here.");
        // Until then, what is left to pay may not include that claim.
        if (escrow.Spends.Exists(
            one => one.Fate == EscrowFate.Claimed && tip - one.Height + 1 < ChainRecords.ConfirmationsMax))
            throw new RefusedError(Codes.IllegalState, "Wait until the last claim has six confirmations.");
        return (await call.TakingMoneyAsync(tenant, intent)).Funding.FirstOrDefault(
                one => one.Source.Id == intent.Contract.Commitment.SourceId && one.Status == FundingStatus.Active)
            ?.Source ?? throw new RefusedError(Codes.IllegalState, "The project does not take money now.");
    }

    private async Task<Dictionary<string, byte[]>> PreviousAsync(TenantId tenant, EscrowPlan plan)
    {
        var records = new ChainRecords(store, tenant.Value, EscrowWatcher.Follower, rail.Chain.Network);
        var previous = new Dictionary<string, byte[]>();
        foreach (var (coin, _, _) in plan.Coins)
            previous[coin] = (await records.FindAsync(ChainTransaction.Split(coin).Id))!.Transaction.Bytes;
        return previous;
    }

    // Without a quote, any rise of the rate would make a claim more than its contract takes.
    private async Task QuoteAsync(Call call, TenantId tenant, EscrowState escrow, EscrowDraft draft)
    {
        if (draft.Price is not { } price || price.Rate.IsFixed())
            return;
        await places.KeepAsync(tenant, rail, (await places.FirstAsync(tenant, rail.Name, escrow.Terms.ClaimTo))! with
        {
            Code = places.CodeOf(tenant, $"escrow {draft.Id} {call.Now:O}"),
            At = call.Now,
            Until = call.Now + Quotes.Lifetime,
            Units = $"{draft.ClaimSat}",
            Quote = price.ValueOf(draft.ClaimSat),
        });
    }

    private async Task<ExchangeRate> RateAsync(TenantId tenant, Currency currency) =>
        await rates.FindAsync(tenant, TokenAmount.Bitcoin, currency) ?? throw PayPlaces.NoRate;

    private EscrowScript ScriptOf(EscrowState escrow) => new(escrow.Terms, rail.Chain.Network);

    private static RefusedError Outdated =>
        new(Codes.IllegalState, "Money has moved since this was prepared, or its rate has run out. Prepare it again.");
}
