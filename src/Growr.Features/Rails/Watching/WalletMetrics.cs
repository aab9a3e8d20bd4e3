using System.Diagnostics.Metrics;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>What watched rails need people for, in the organizations that live here.</summary>
internal sealed class WalletMetrics : IDisposable
{
    private readonly GrowrNode _node;
    private readonly AccountsStore _store;
    private volatile int _silent, _unmatched, _delayed;

    public WalletMetrics(GrowrNode node, AccountsStore store)
    {
        (_node, _store) = (node, store);
        Meter.CreateObservableGauge("growr.wallets.silent", () => _silent, null, "Rails that are not being read.");
        Meter.CreateObservableGauge("growr.wallets.unmatched", () => _unmatched, null, "Payments that need an admin.");
        Meter.CreateObservableGauge("growr.wallets.delayed", () => _delayed, null, "Payments whose booking fails.");
    }

    public Meter Meter { get; } = new("Growr.Wallets");

    public async Task MeasureAsync(List<string> offered)
    {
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
    }

    public void Dispose() => Meter.Dispose();
}
