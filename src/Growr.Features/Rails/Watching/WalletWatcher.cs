using System.Collections.Concurrent;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Starts the polls of an organization's chains and wallets, and the booking of what they see.</summary>
internal sealed class WalletWatcher(
    GrowrNode node, Wallets wallets, AccountsStore store, WalletPolls polls, SightingQueue bookings,
    WatchedSources sources) : Job<TenantId>("wallets")
{
    private readonly ConcurrentDictionary<TenantId, bool> _listening = [];

    public override bool IsOn => wallets.Offered is not [];

    /// <summary>Reads all rails of an organization now, or one, and books what has come.</summary>
    public async Task PollAsync(TenantId tenant, string? provider = null)
    {
        await Task.WhenAll((await KeysAsync(tenant, provider)).Select(polls.RunNowAsync));
        await bookings.RunNowAsync(tenant);
    }

    public override async Task<IEnumerable<TenantId>> FindAsync()
    {
        wallets.Forget(node.Tenancy.Deletions.Has);
        var watching = await store.DoAsync(db => db.Wallets.Select(row => row.TenantId).Distinct().ToHashSetAsync());
        return node.Organizations.Select(one => one.Id)
            .Where(tenant => watching.Contains(tenant.Value) || !_listening.ContainsKey(tenant));
    }

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        var keys = await KeysAsync(tenant, null);
        keys.ForEach(polls.Wake);
        if (keys is not [])
            bookings.Wake(tenant);
        // Typed addresses from before the rail was offered, or whose activation was cut short.
        return !_listening.ContainsKey(tenant) && await sources.ListenAsync(tenant) && _listening.TryAdd(tenant, true)
            ? Next.Now
            : Next.Done;
    }

    protected override void Forget(TenantId tenant) => _listening.TryRemove(tenant, out _);

    private async Task<List<PollKey>> KeysAsync(TenantId tenant, string? provider) =>
    [
        .. from row in await store.DoAsync(db => db.Wallets.Where(row => row.TenantId == tenant.Value)
               .Select(row => new { row.Provider, row.Number }).ToListAsync())
           where (provider ?? row.Provider) == row.Provider
               && wallets.Named(row.Provider)?.HasInvoices == row.Number > 0
           select new PollKey(tenant, row.Provider, row.Number),
    ];
}
