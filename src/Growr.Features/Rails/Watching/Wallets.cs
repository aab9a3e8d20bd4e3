using System.Text.Json;
using Growr.Actors.Projects;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>The rails that the operator offers, and the wallets that organizations have on them.</summary>
internal sealed class Wallets(IEnumerable<IWatchedRail> rails, AccountsStore store, AccountKeys keys) : IAsyncDisposable
{
    private readonly Dictionary<(TenantId, string, int), (Wallet Wallet, IWatched Adapter)> _open = [];
    private readonly List<Task> _closing = [];

    public IReadOnlyList<IWatchedRail> Offered { get; } = [.. rails.Where(rail => rail.IsOffered)];

    /// <summary>Whether a rail is offered, or was connected while this node or another member offered it.</summary>
    public bool AreInUse { get => field || Offered is not []; private set; }

    /// <summary>Brings <see cref="AreInUse"/> up to date.</summary>
    public async Task<bool> FindUseAsync() => AreInUse = AreInUse || await store.DoAsync(db => db.Wallets.AnyAsync());

    public static RefusedError NoWallet =>
        new(Codes.RailUnavailable, "No wallet is connected for this. Two admins can connect one under Wallets.");

    public IWatchedRail? Named(string? name) => Offered.FirstOrDefault(kind => kind.Name == name);

    public IWatchedRail? On(PaymentRail rail) => Offered.FirstOrDefault(kind => kind.Rail == rail);

    public IWatchedRail? On(FundingNetwork network) => Offered.FirstOrDefault(kind => $"{kind.Rail}" == $"{network}");

    /// <summary>For a name that somebody has given; null if no watched rail has it.</summary>
    /// <exception cref="RefusedError">RAIL_UNAVAILABLE: it is not offered.</exception>
    public IWatchedRail? Asked(string? name) => Named(name) ?? (rails.FirstOrDefault(one => one.Name == name) is { } off
        ? throw NotOffered(off)
        : null);

    public static RefusedError NotOffered(IWatchedRail off) =>
        new(Codes.RailUnavailable, $"{off.Title} is not set up on this node. Ask its operator.");

    /// <summary>The rails that are offered, and those that an organization uses although they are not.</summary>
    public async Task<List<IWatchedRail>> KnownAsync(TenantId tenant)
    {
        var used = !AreInUse ? [] : await store.DoAsync(db =>
            db.Wallets.Where(row => row.TenantId == tenant.Value).Select(row => row.Provider).ToListAsync());
        return [.. rails.Where(rail => rail.IsOffered || used.Contains(rail.Name))];
    }

    /// <summary>Oldest first, also former ones.</summary>
    public async Task<List<Wallet>> OfAsync(TenantId tenant, IWatchedRail kind) =>
        [.. (await RowsAsync(tenant, kind)).Where(row => row.Number > 0).Select(Of)];

    /// <summary>The one that gives places; null if none does.</summary>
    public async Task<Wallet?> CurrentAsync(TenantId tenant, IWatchedRail kind) =>
        (await OfAsync(tenant, kind)).Find(wallet => wallet.IsCurrent);

    public Task<List<WalletRow>> RowsAsync(TenantId tenant, IWatchedRail kind) =>
        store.DoAsync(db => db.WalletsOf(tenant, kind.Name).AsNoTracking().OrderBy(row => row.Number).ToListAsync());

    /// <inheritdoc cref="Watch.RestoredFrom"/>
    public Task<DateTimeOffset?> RestoredFromAsync(TenantId tenant) => RestoredWallets.From.ReadAsync(store, tenant);

    /// <summary>Null for a place that is not the organization's.</summary>
    public async Task<WatchedPlace?> FindPlaceAsync(TenantId tenant, IWatchedRail kind, string place) =>
        await store.DoAsync(db => db.Places.FindAsync(place, kind.Name, tenant.Value).AsTask()) is { } row
            ? new(row.Wallet, row.Branch, row.Number)
            : null;

    public IWatched Open(Wallet wallet)
    {
        var name = (wallet.Tenant, wallet.Kind.Name, wallet.Number);
        lock (_open)
        {
            if (_open.TryGetValue(name, out var known) && known.Wallet.Settings.SequenceEqual(wallet.Settings))
                return known.Adapter;
            _open[name] = (wallet, wallet.Kind.Open(wallet));
            _closing.RemoveAll(one => one.IsCompletedSuccessfully);
            _closing.Add(CloseAsync(known.Adapter));
            return _open[name].Adapter;
        }
    }

    /// <summary>Closes the adapters of some organizations, and lets go of their secrets.</summary>
    public void Forget(Func<TenantId, bool> isGone)
    {
        lock (_open)
            foreach (var (name, known) in _open.Where(one => isGone(one.Value.Wallet.Tenant)).ToList())
            {
                _open.Remove(name);
                _closing.Add(CloseAsync(known.Adapter));
            }
    }

    public Wallet Of(WalletRow row)
    {
        var setup = row.Setup is null ? new([], "", [], null) : Opened(row.TenantId, row.Provider, row.Setup);
        return new(new(row.TenantId), Named(row.Provider)!, row.Number, setup.Settings)
        {
            Account = setup.Account,
            Keys = setup.Keys,
            ConnectedAt = row.ConnectedAt,
            IsCurrent = row.IsCurrent,
            IsPaused = row.IsPaused,
        };
    }

    public string Sealed(TenantId tenant, string provider, WalletSetup setup) =>
        keys.Of(tenant).SealAlike($"wallet|{tenant}", provider, JsonSerializer.Serialize(setup));

    public WalletSetup Opened(string tenant, string provider, string box) =>
        JsonSerializer.Deserialize<WalletSetup>(keys.Of(tenant).OpenAlike($"wallet|{tenant}", provider, box))!;

    public static async Task CloseAsync(IWatched? adapter)
    {
        if (adapter is IAsyncDisposable open)
            await open.DisposeAsync();
        else
            (adapter as IDisposable)?.Dispose();
    }

    public ValueTask DisposeAsync()
    {
        lock (_open)
            return new(Task.WhenAll([.. _closing, .. _open.Values.Select(one => CloseAsync(one.Adapter))]));
    }
}
