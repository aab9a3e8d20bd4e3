using System.Collections.Concurrent;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>Sends and settles payouts from wallets, for each organization and rail.</summary>
internal sealed class PayoutJob(
    GrowrNode node, AccountsStore store, Wallets wallets, SpendingStore rows, SpendReconciler reconciler,
    PayoutSender sender, SpendingMetrics metrics) : Job<SpendingRail>("wallet-payouts")
{
    // When each version of a payout has its next turn with the rail. After a start all have one at once.
    private readonly ConcurrentDictionary<SpendingRail, Dictionary<Turn, DateTimeOffset>> _due = [];

    public override IReadOnlyCollection<string> Kinds { get; } = [WalletPayout.Kind];

    public override bool IsOn => wallets.Offered is not [];

    /// <summary>Ends when nothing of an organization is due.</summary>
    public Task RunNowAsync(TenantId tenant) =>
        Task.WhenAll(wallets.Offered.Select(kind => RunNowAsync(new SpendingRail(tenant, kind))));

    /// <summary>Ends the pauses of a rail's payouts.</summary>
    public void Hurry(SpendingRail rail)
    {
        _due.TryRemove(rail, out _);
        Wake(rail);
    }

    public override async Task<IEnumerable<SpendingRail>> FindAsync() =>
        from row in await store.DoAsync(db =>
            db.WalletPayouts.Where(one => one.IsListed).Select(one => new { one.TenantId, one.Provider })
                .Union(db.Spends.Where(one => one.IsNew || one.State == SpendState.Unknown)
                    .Select(one => new { one.TenantId, one.Provider })).ToListAsync())
        join kind in wallets.Offered on row.Provider equals kind.Name
        select new SpendingRail(new(row.TenantId), kind);

    protected override void Forget(SpendingRail rail) => metrics.Note(rail, [], 0);

    public override async Task<Next> RunAsync(SpendingRail rail, CancellationToken stop)
    {
        await reconciler.RunAsync(rail, stop);
        var (listed, now) = (await rows.PayoutsAsync(rail, row => row.IsListed), node.Now);
        var unknown = (await rows.SpendsAsync(rail, row => row.State == SpendState.Unknown)).Count;
        metrics.Note(rail, listed.ConvertAll(one => one.View), unknown);
        var (asked, before) = (listed.FindAll(one => PayoutSender.IsAsked(one.View, now)), _due.GetOrAdd(rail, []));
        var turns = _due[rail] = asked.Select(TurnOf).ToDictionary(turn => turn, before.GetValueOrDefault);
        var due = asked.Where(one => turns[TurnOf(one)] <= now).OrderBy(one => turns[TurnOf(one)]).Take(AtOnceMax)
            .ToList();
        foreach (var payout in due)
            turns[TurnOf(payout)] = now + RailAttempt.PauseAfter(now - payout.View.PreparedAt);
        await Task.WhenAll(due.Select(payout => sender.RunAsync(rail, payout, stop)));
        return due.Count > 0 ? Next.Now : listed.Count + unknown > 0 ? Next.After(RailAttempt.PauseMin) : Next.Done;
    }

    private static Turn TurnOf(KnownPayout payout) =>
        new(payout.Row.Key, payout.View.Signed.Length, payout.View.Status == PayoutStatus.Ordered);

    private readonly record struct Turn(string Key, int Signed, bool IsBeingOrdered);

    private const int AtOnceMax = 8;
}
