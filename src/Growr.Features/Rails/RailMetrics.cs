using System.Diagnostics.Metrics;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Balances;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>What mobile money and balances need people for, in the organizations that live here.</summary>
internal sealed class RailMetrics : Job<WholeNode>
{
    private readonly GrowrNode _node;
    private readonly AccountsStore _store;
    private readonly RailRefusals _refusals;
    private volatile int _refused, _doubted, _failed, _waiting, _paused, _differing;

    public RailMetrics(GrowrNode node, AccountsStore store, RailRefusals refusals, IMeterFactory meters)
        : base("mobile-money-metrics")
    {
        var meter = meters.Create("Growr.Rails");
        (_node, _store, _refusals) = (node, store, refusals);
        meter.CreateObservableGauge("growr.rails.refusals", () => _refused, null,
            "Unresolved errors of mobile money accounts.");
        meter.CreateObservableGauge("growr.rails.payouts.doubted", () => _doubted, null,
            "Mobile money payouts that need review.");
        meter.CreateObservableGauge("growr.rails.payouts.failed", () => _failed, null,
            "Failed mobile money payouts that no admin has seen.");
        meter.CreateObservableGauge("growr.rails.payouts.waiting", () => _waiting, null,
            "Mobile money payouts that are open for over an hour.");
        meter.CreateObservableGauge("growr.rails.paused", () => _paused, null,
            "Providers that are paused, or held after a restore.");
        meter.CreateObservableGauge("growr.wallets.differing", () => _differing, null,
            "Wallet or mobile money balances with an unreviewed difference.");
    }

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var tenants = await _store.DoAsync(db => db.Rails.Select(row => new TenantId(row.TenantId)).ToHashSetAsync());
        var (refused, doubted, failed, waiting, paused) = (0, 0, 0, 0, 0);
        foreach (var tenant in tenants.Where(_node.Serves))
        {
            foreach (var rail in await _store.DoAsync(db => db.Rails.AsNoTracking()
                .Where(row => row.TenantId == tenant.Value && row.Setup != null).ToListAsync()))
                if (rail.IsPaused || await new RestoreHolds(_store).SinceAsync(tenant, rail.Provider) is not null)
                    paused++;
            var notes = await _refusals.OfAsync(tenant);
            refused += notes.All.Count(note => note.IsOfAccount);
            foreach (var row in await _store.DoAsync(db => db.RailItems.AsNoTracking()
                .Where(row => row.TenantId == tenant.Value && row.IsListed && row.Kind == EntityKinds.Payouts)
                .ToListAsync()))
            {
                var payout = await _node.Entities.Query<PayoutView>(new GetPayout(row.Entity()));
                if (payout is not null && PayoutProcessor.IsOpen(payout) && payout.OrderedAt.AddHours(1) <= _node.Now)
                    waiting++;
                doubted += payout?.Doubt is null ? 0 : 1;
                failed += payout is { Status: PayoutStatus.Failed } && notes.Of(payout) is not null ? 1 : 0;
            }
        }
        (_refused, _doubted, _failed, _waiting, _paused) = (refused, doubted, failed, waiting, paused);
        _differing = (await _store.DoAsync(db => db.Balances.Where(row => row.Shortfall != "0" || row.Surplus != "0")
            .Select(row => new TenantId(row.TenantId)).ToListAsync())).Count(_node.Serves);
        return Next.Done;
    }
}
