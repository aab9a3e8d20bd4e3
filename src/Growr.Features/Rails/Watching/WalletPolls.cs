using System.Collections.Concurrent;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Watching;

/// <summary>Reads each chain and wallet of each organization at its own pace.</summary>
internal sealed class WalletPolls(
    GrowrNode node, Wallets wallets, WalletAddresses addresses, AccountsStore store, SightingQueue bookings,
    IEnumerable<ISightingListener> listeners, ILogger<WalletPolls> log) : Job<PollKey>("wallet-polls")
{
    private readonly ConcurrentDictionary<PollKey, WalletPoller> _pollers = [];

    public override bool IsOn => wallets.Offered is not [];

    /// <summary>Ends the slow pace of a wallet that had no open invoice until now.</summary>
    public void Expect(TenantId tenant, GivenPlace given)
    {
        if (given.Invoice is not null)
            Wake(new PollKey(tenant, given.Provider, given.Wallet));
    }

    public override async Task<Next> RunAsync(PollKey key, CancellationToken stop)
    {
        if (await store.DoAsync(db => db.Wallets.FindAsync(key.Tenant.Value, key.Provider, key.Number).AsTask())
            is not { IsPaused: false } row)
            return Next.Done;
        var (wait, hasNews) = await _pollers.GetOrAdd(key, _ => new(node, wallets, addresses, store, listeners, log))
            .PollAsync(row, stop);
        if (hasNews)
            bookings.Wake(key.Tenant);
        return Next.After(wait);
    }

    protected override void Forget(PollKey key) => _pollers.TryRemove(key, out _);

    internal override void ForgetAllOf(TenantId tenant)
    {
        foreach (var key in _pollers.Keys.Where(one => one.Tenant == tenant)) Forget(key);
    }
}

/// <summary>One wallet, or with the number 0 a whole chain.</summary>
internal sealed record PollKey(TenantId Tenant, string Provider, int Number) : ITenantKey;
