using System.Collections.Concurrent;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Compares the money that has left on a rail with its payouts. A spend pays at most one payout, and what pays none is
/// unknown. Each time it starts from all that is stored, so news may come twice or in any order.
/// </summary>
internal sealed class SpendReconciler(
    GrowrNode node, AccountsStore store, SpendingStore rows, SpendFees fees, SpendCopies copies, RailReports reports)
{
    // An organization's entities are changed by one process, so this orders all who choose coins or count limits.
    private readonly ConcurrentDictionary<SpendingRail, SemaphoreSlim> _turns = [];

    public Task RunAsync(SpendingRail rail, CancellationToken stop) =>
        InTurnAsync(rail, () => Task.CompletedTask, stop);

    /// <summary>Compares, and then does some work while nobody else changes the rail's payouts.</summary>
    public async Task InTurnAsync(SpendingRail rail, Func<Task> work, CancellationToken stop)
    {
        var turn = _turns.GetOrAdd(rail, _ => new(1));
        await turn.WaitAsync(stop);
        try
        {
            await CompareAsync(rail);
            await work();
        }
        finally
        {
            turn.Release();
        }
    }

    private async Task CompareAsync(SpendingRail rail)
    {
        var (listed, spends) = await ReadAsync(rail);
        while (rail.Kind.HasInvoices && spends.Exists(row => row.IsNew) && await copies.MatchAsync(rail))
            (listed, spends) = await ReadAsync(rail);
        var (payouts, before) = (await rows.OfAsync(listed), spends.ToDictionary(row => row, Verdict));
        // Events come first: a crash or a restore may have left the rows otherwise.
        foreach (var spend in spends)
            if (payouts.Find(one => one.View.SeenProof == spend.Proof) is { } owner)
                Give(spend, owner);
            else if (spend.IsGone || listed.Exists(row => row.Key == spend.PayoutKey))
                Give(spend, null);
        // What admins have entered for something else pays no payout, unless they take that entry back.
        foreach (var spend in spends.Where(row => row is { IsGone: false, State: SpendState.None or SpendState.InBooks }
            && payouts.Exists(one => one.View.IsOpen() && one.Row.Target == row.Target)
            && !payouts.Exists(one => IsNamedBy(one.View, row))))
            spend.State = await IsInBooksAsync(rail.Tenant, spend, spends) ? SpendState.InBooks : SpendState.None;
        foreach (var payout in payouts.Where(one => one.View.Status != PayoutStatus.Failed))
        {
            var paying = SpendMatching.Find(payout.View, payout.Sees(rail.Kind, spends)).Paying?.Proof;
            foreach (var spend in spends.Where(row => row.Proof == paying || row.PayoutKey == payout.Row.Key))
                Give(spend, spend.Proof == paying ? payout : null);
        }
        foreach (var spend in spends.Where(row => !row.IsGone
            && row is { State: SpendState.None or SpendState.Unknown } or { State: SpendState.InBooks, IsNew: true }))
            spend.State = await IsInBooksAsync(rail.Tenant, spend, spends) ? SpendState.InBooks : SpendState.Unknown;
        // An order whose answer was lost may still be stored.
        var over = listed.FindAll(row =>
            !payouts.Exists(one => one.Row == row) && row.ChangedAt.AddHours(1) < node.Now);
        foreach (var payout in payouts)
            if (await TellAsync(payout, SpendMatching.Find(payout.View, payout.Sees(rail.Kind, spends))))
                over.Add(payout.Row);
        var changed = spends.FindAll(row => row.IsNew || before[row] != Verdict(row)
            || (row is { Fee: null, FeeSat: > 0 } && payouts.Exists(one => one.View.Receipt?.Proof == row.Proof)));
        foreach (var spend in changed)
            spend.Fee = await fees.OfAsync(rail, spend, payouts.Find(one => one.Row.Key == spend.PayoutKey)?.View);
        if (changed.Count + over.Count > 0)
            await store.DoAsync(db => StoreAsync(db, changed, over));

        static (SpendState, string?) Verdict(SpendRow row) => (row.State, row.PayoutKey);
    }

    // Lists again the payouts that news concerns. News that comes meanwhile may concern more.
    private async Task<(List<PayoutRow>, List<SpendRow>)> ReadAsync(SpendingRail rail)
    {
        for (var heard = new HashSet<string>(); ;)
        {
            var listed = await rows.RowsAsync(rail, row => row.IsListed);
            var spends = await rows.AroundAsync(rail, listed);
            if (spends.FindAll(row => row.IsNew && heard.Add(row.Proof)) is not [_, ..] news)
                return (listed, spends);
            var owners = news.Select(row => row.PayoutKey).OfType<string>().ToList();
            foreach (var mark in news.SelectMany(row => (string[])[row.Proof, row.Target, .. row.Coins()]).Except([""])
                .Select(mark => $"{mark} "))
                foreach (var payout in await rows.RowsAsync(
                    rail, row => !row.IsListed && (row.Marks.Contains(mark) || owners.Contains(row.Key))))
                    await rows.ListAsync(payout);
        }
    }

    private static bool IsNamedBy(WalletPayoutView payout, SpendRow spend) => payout.Receipt?.Proof == spend.Proof
        || payout.Drafts.Any(draft => draft.Proof == spend.Proof);

    private static void Give(SpendRow spend, KnownPayout? to) =>
        (spend.State, spend.PayoutKey) = (to is null ? SpendState.None : SpendState.OfPayout, to?.Row.Key);

    // Admins type the bare transaction, which says enough where it has paid only one.
    private async Task<bool> IsInBooksAsync(TenantId tenant, SpendRow spend, List<SpendRow> all)
    {
        if (spend.IsStandIn())
            return false;
        var transaction = SpendMatching.TransactionOf(spend.Proof);
        return spend is { Units: "0", Inputs: not "" }
            || spend.Proof.EndsWith(Sighting.OnlyFee, StringComparison.Ordinal)
            || await node.ProofHolders.IsPaidOutAsync(tenant, spend.Proof)
            || (all.Count(row => !row.IsGone && SpendMatching.TransactionOf(row.Proof) == transaction) == 1
                && await node.ProofHolders.IsPaidOutAsync(tenant, transaction));
    }

    /// <returns>Whether nothing is left to do or to show.</returns>
    private async Task<bool> TellAsync(KnownPayout payout, SpendFinding finding)
    {
        var (id, tenant) = (payout.Id, payout.Id.Tenant);
        var (today, day) = (await reports.TodayAsync(tenant), await reports.DayAsync(tenant, finding.Paying?.At));
        // One that is busy stays listed, and hears it in the next round.
        if (await reports.SendAsync((command, by) =>
                new WalletPayoutCommands.Observe(id, command, by, finding, today, day)) is Replies.Refused
            || await rows.OfAsync([payout.Row]) is not [{ View: { IsBooked: true, Order: var order } view }])
            return false;
        return (order.Refund is not { } refund || view.Receipt is null
                || await IntentMoney.TellAsync(node, tenant, order.ProjectKey, refund.IntentId, today)
                    is not Replies.Refused)
            && !view.IsListed() && !PayoutSender.IsAsked(view, node.Now);
    }

    private async Task<bool> StoreAsync(AccountsDb db, List<SpendRow> spends, List<PayoutRow> over)
    {
        foreach (var spend in spends)
        {
            var row = (await db.Spends.FindAsync(spend.TenantId, spend.Provider, spend.Proof))!;
            (row.State, row.PayoutKey, row.Fee, row.ChangedAt) = (spend.State, spend.PayoutKey, spend.Fee, node.Now);
            // A spend that changed during the comparison must be compared again.
            if (row.Version == spend.Version) row.IsNew = false;
            row.Version++;
        }
        foreach (var payout in over)
        {
            var row = (await db.WalletPayouts.FindAsync(payout.TenantId, payout.Key))!;
            (row.IsListed, row.ChangedAt) = (false, node.Now);
        }
        return true;
    }
}
