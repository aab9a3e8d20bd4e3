using System.Diagnostics.Metrics;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>What watched rails need people for, in the organizations that live here.</summary>
internal sealed class WalletMetrics : Job<WholeNode>
{
    private readonly GrowrNode _node;
    private readonly AccountsStore _store;
    private readonly Wallets _wallets;
    private volatile int _silent, _unmatched, _delayed;

    public WalletMetrics(GrowrNode node, AccountsStore store, Wallets wallets, IMeterFactory meters)
        : base("wallet-metrics")
    {
        (_node, _store, _wallets) = (node, store, wallets);
        var meter = meters.Create("Growr.Wallets");
        meter.CreateObservableGauge("growr.wallets.silent", () => _silent, null,
            "Rails that are paused or unreadable.");
        meter.CreateObservableGauge("growr.wallets.unmatched", () => _unmatched, null,
            "Payments into wallets that need review.");
        meter.CreateObservableGauge("growr.wallets.delayed", () => _delayed, null,
            "Payments into wallets that fail to post.");
    }

    // Without an offered rail it raises the alarm for wallets that nobody reads. Another member may connect one.
    public override bool IsOn => _wallets.AreInUse || _node.Settings.Member is not null;

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        if (!await _wallets.FindUseAsync())
            return Next.Done;
        var offered = _wallets.Offered.Select(kind => kind.Name).ToList();
        var here = _node.Organizations.Select(one => one.Id).Where(_node.Serves).Select(id => id.Value).ToList();
        (_silent, _unmatched, _delayed) = await _store.DoAsync(async db =>
        {
            var listed = db.Sightings.Where(row => here.Contains(row.TenantId) && row.IsListed);
            var silent = (await db.Wallets
                    .Where(row => row.IsPaused || row.Trouble != null || !offered.Contains(row.Provider)).ToListAsync())
                .Where(row => here.Contains(row.TenantId) && (offered.Contains(row.Provider)
                    ? row.IsPaused || row.IsSilent(_node.Now)
                    : row.IsMissed(_node.Now)));
            return (silent.DistinctBy(row => (row.TenantId, row.Provider)).Count(),
                await listed.CountAsync(row => !row.IsDelayed), await listed.CountAsync(row => row.IsDelayed));
        });
        return Next.Done;
    }
}
