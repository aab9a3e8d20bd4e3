using System.Collections.Concurrent;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>Sends and settles payouts from wallets, in one line for each organization and rail.</summary>
internal sealed class PayoutWorker(
    GrowrNode node, AccountsStore store, Wallets wallets, SpendingStore rows, SpendReconciler reconciler,
    PayoutSender sender, SpendingMetrics metrics) : Worker(node, "Payouts of")
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(30);

    private readonly GrowrNode _node = node;

    // When each version of a payout has its next turn with the rail. After a start all have one at once.
    private readonly ConcurrentDictionary<SpendingRail, Dictionary<Turn, DateTimeOffset>> _due = [];

    public override IReadOnlyCollection<string> Kinds { get; } = [WalletPayout.Kind];

    public void Wake(SpendingRail rail) => Wake(LineOf(rail.Tenant.Value, rail.Kind.Name), rail.Tenant);

    /// <summary>Ends when nothing of an organization is due.</summary>
    public Task RestAsync(TenantId tenant) =>
        Task.WhenAll(wallets.Offered.Select(kind => RestAsync(LineOf(tenant.Value, kind.Name), tenant)));

    public override Task StartedAsync(CancellationToken cancellationToken) =>
        wallets.Offered.Count == 0 ? Task.CompletedTask : base.StartedAsync(cancellationToken);

    public override async Task<WorkerActor.Wake[]> FindAsync() =>
    [
        .. from row in await store.DoAsync(db =>
               db.WalletPayouts.Where(one => one.IsListed).Select(one => new { one.TenantId, one.Provider })
                   .Union(db.Spends.Where(one => one.IsNew || one.State == SpendState.Unknown)
                       .Select(one => new { one.TenantId, one.Provider })).ToListAsync())
           where _node.Serves(new(row.TenantId))
           select new WorkerActor.Wake(LineOf(row.TenantId, row.Provider), new(row.TenantId)),
    ];

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (line.Split(' ') is not [var tenant, var provider] || wallets.Named(provider) is not { } kind)
            return null;
        var rail = new SpendingRail(new(tenant), kind);
        if (!_node.Serves(rail.Tenant))
        {
            metrics.Note(rail, [], 0);
            return null;
        }
        await reconciler.RunAsync(rail, stop);
        var (listed, now) = (await rows.PayoutsAsync(rail, row => row.IsListed), _node.Now);
        var unknown = (await rows.SpendsAsync(rail, row => row.State == SpendState.Unknown)).Count;
        metrics.Note(rail, listed.ConvertAll(one => one.View), unknown);
        var (asked, before) = (listed.FindAll(one => PayoutSender.IsAsked(one.View, now)), _due.GetOrAdd(rail, []));
        var turns = _due[rail] = asked.Select(TurnOf).ToDictionary(turn => turn, before.GetValueOrDefault);
        var due = asked.Where(one => turns[TurnOf(one)] <= now).OrderBy(one => turns[TurnOf(one)]).Take(AtOnceMax)
            .ToList();
        foreach (var payout in due)
            turns[TurnOf(payout)] = now.AddTicks(
                Math.Clamp((now - payout.View.PreparedAt).Ticks / 2, PauseMin.Ticks, Errand.PauseMax.Ticks));
        await Task.WhenAll(due.Select(payout => sender.RunAsync(rail, payout, stop)));
        return due.Count > 0 ? TimeSpan.Zero : listed.Count + unknown > 0 ? PauseMin : null;
    }

    private static string LineOf(string tenant, string provider) => $"{tenant} {provider}";

    private static Turn TurnOf(KnownPayout payout) =>
        new(payout.Row.Key, payout.View.Signed.Length, payout.View.Status == PayoutStatus.Ordered);

    private readonly record struct Turn(string Key, int Signed, bool IsBeingOrdered);

    private const int AtOnceMax = 8;
}
