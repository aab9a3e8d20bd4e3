using System.Collections.Concurrent;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Spending;

/// <summary>The open payouts that spend the same coins. A payout that was sent by itself is a batch of one.</summary>
/// <param name="Open">Oldest first.</param>
/// <param name="IsOutdated">Whether it must be renewed before it is signed.</param>
/// <param name="Obstacle">Set if one of several payouts must not be paid now.</param>
internal sealed record PayoutBatch(List<KnownPayout> Open, bool IsOutdated, Refusal? Obstacle);

/// <summary>
/// Reads and changes batches during one call. Each payout stores its own copy of the PSBT, one after another, so that
/// PSBT may only be signed while it is the newest draft of every payout that it pays.
/// </summary>
internal sealed class PayoutBatches(Call call)
{
    private readonly ConcurrentDictionary<string, Task<PayoutBatch>> _read = [];

    /// <summary>The ID of the transaction in a payout's newest PSBT.</summary>
    public static string TransactionOf(KnownPayout payout) =>
        SpendMatching.TransactionOf(payout.View.Drafts[^1].Proof!);

    public Task<PayoutBatch> OfAsync(SpendingRail rail, KnownPayout payout) =>
        payout.View.IsOpen() && payout.View.Drafts is [.., { Batch: not null }]
            ? _read.GetOrAdd(TransactionOf(payout), _ => ReadAsync(rail, payout))
            : Task.FromResult(new PayoutBatch([payout], payout.View.HasOldRate(call.Now), null));

    /// <summary>The rest of a payout's batch.</summary>
    /// <exception cref="RefusedError">One of them must not be paid now.</exception>
    public async Task<List<KnownPayout>> OthersAsync(SpendingRail rail, KnownPayout payout)
    {
        var (open, _, obstacle) = await OfAsync(rail, payout);
        return obstacle is null ? open.FindAll(one => one.Id != payout.Id) : throw new RefusedError(obstacle);
    }

    /// <summary>Stores the next drafts of the other payouts in a batch.</summary>
    /// <returns>The command for this one. It comes last, so that a repeat finishes what was interrupted.</returns>
    public async Task<IWalletPayoutCommand> RedraftAsync(
        SpendingRail rail, KnownPayout payout, bool raisesFee, int? feeRate)
    {
        var (wallet, others) = (await call.SigningWalletAsync(rail, payout), await OthersAsync(rail, payout));
        var drafts = await call.Get<PayoutDrafts>().NextAsync(wallet, [.. others, payout], [], raisesFee, feeRate);
        await StoreAsync(others.Zip(drafts));
        return new WalletPayoutCommands.Prepare(payout.Id, call.Command, call.User, drafts[^1]);
    }

    /// <summary>A repeated call brings other drafts, so these commands have IDs of their own.</summary>
    public async Task StoreAsync(IEnumerable<(KnownPayout, PayoutDraft)> drafts)
    {
        foreach (var (payout, draft) in drafts)
            await call.StoreAsync(
                payout.Row, new WalletPayoutCommands.Prepare(payout.Id, new(Ids.NewRandom()), call.User, draft));
    }

    private async Task<PayoutBatch> ReadAsync(SpendingRail rail, KnownPayout payout)
    {
        var draft = payout.View.Drafts[^1];
        var open = (await call.Get<SpendingStore>().PayoutsAsync(rail, row => row.IsListed)).FindAll(one =>
            one.View.IsOpen() && one.View.Drafts.Any(own => own.Inputs.Intersect(draft.Inputs).Any()));
        var isOutdated = draft.Batch!.Value.Any(key => !open.Exists(one => one.View.Key == key
            && TransactionOf(one) == TransactionOf(payout) && !one.View.HasOldRate(call.Now)));
        foreach (var one in open)
            if (one.View.Doubt is not null || await call.Get<PayoutSender>().ObstacleAsync(rail, one) is not null)
                return new(open, isOutdated, new(Codes.IllegalState,
                    "One of the payouts in this transaction needs review. Settle or stop that one first."));
        return new(open, isOutdated, null);
    }
}
