using System.Collections.Concurrent;
using System.Text.Json;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Notifications;
using Growr.Features.Rails.Providers;
using Growr.Node.Outbound;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>The providers that organizations have connected. Their credentials are stored sealed.</summary>
internal sealed class RailAccounts(GrowrNode node, AccountsStore store, AccountKeys keys, OwnAddress own)
    : IPaybills, IDisposable
{
    // Adapters are kept for their tokens.
    private readonly ConcurrentDictionary<(string, string), Rail> _open = [];

    // With connections of its own. All organizations ask the same few hosts, and each limits itself.
    private readonly OutsideWeb _web = new(node.Settings, atOnceMax: int.MaxValue);

    /// <summary>Where providers reach this node; null if it does not know.</summary>
    public string? NodeUrl
    {
        // A simulator on this machine needs no other address than where the node listens.
        get => field ?? (node.Settings.AsksLoopback ? own.Find()?.AbsoluteUri.TrimEnd('/') : null);
        set;
    } = node.Settings.PublicUrl is not NodeSettings.PublicUrlDefault and var url ? url : null;

    public bool MayAsk(Uri place) => _web.MayAsk(place);

    public async Task<string?> PaybillAsync(TenantId tenant, string provider) =>
        (await OfAsync(tenant)).Find(rail => rail.Kind.Name == provider)?.Provider.Paybill;

    public async Task<List<Rail>> OfAsync(TenantId tenant) =>
    [
        .. (await store.DoAsync(db => db.Rails.AsNoTracking()
                .Where(row => row.TenantId == tenant.Value && row.Setup != null).OrderBy(row => row.Provider)
                .ToListAsync()))
            .Select(row => _open.AddOrUpdate((row.TenantId, row.Provider), _ => Open(row),
                (_, known) => known.Row.Version == row.Version ? known : Open(row))),
    ];

    /// <summary>The versions of its rows have gone back.</summary>
    public void Forget(TenantId tenant)
    {
        foreach (var key in _open.Keys.Where(one => one.Item1 == tenant.Value)) _open.TryRemove(key, out _);
    }

    /// <summary>Whether an organization has ever connected a provider.</summary>
    public async Task<bool> HasAnyAsync(TenantId tenant) =>
        await store.DoAsync(db => db.Rails.AnyAsync(row => row.TenantId == tenant.Value));

    /// <summary>Disconnected paybills, whose providers still report payments. They have no credentials.</summary>
    public async Task<List<Rail>> FormerAsync(TenantId tenant) =>
        (await store.DoAsync(db => db.Rails.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.Setup == null && row.FormerSetup != null).ToListAsync()))
        .ConvertAll(row => Open(row));

    /// <summary>Whether a setup moves money only through accounts that are connected already.</summary>
    public async Task<bool> HasAccountsOfAsync(TenantId tenant, ProviderKind kind, RailSetup setup)
    {
        var wanted = kind.Open(new(setup.Url, setup.Settings, _web, node.Settings.Clock));
        return (await OfAsync(tenant)).Exists(rail => rail.Kind == kind && rail.Setup.Url == setup.Url
            && rail.Provider.PayingAccount == wanted.PayingAccount
            && rail.Provider.CollectingAccount == wanted.CollectingAccount
            && (setup.IsPayoutsOnly || !rail.Setup.IsPayoutsOnly));
    }

    /// <summary>Has the provider try a setup, and stores it unless the provider refuses.</summary>
    /// <param name="tenant">Whose.</param>
    /// <param name="kind">With whom.</param>
    /// <param name="setup">Checked.</param>
    /// <param name="addressId">For the first address, or a new one.</param>
    /// <param name="isRenewed">Whether the present address is given up.</param>
    /// <returns>Why it did not; null if it did.</returns>
    public async Task<string?> ConnectAsync(
        TenantId tenant, ProviderKind kind, RailSetup setup, string addressId, bool isRenewed)
    {
        var known = await store.DoAsync(db => db.Rails.AsNoTracking()
            .FirstOrDefaultAsync(row => row.TenantId == tenant.Value && row.Provider == kind.Name))
            ?? new() { TenantId = tenant.Value, Provider = kind.Name, AddressId = addressId };
        var before = (known.Setup ?? known.FormerSetup) is null ? null : Open(known);
        // A renewal whose answer was lost goes on with its address.
        var address = isRenewed && before?.Setup.FormerAddressId is null ? addressId : known.AddressId;
        var (wanted, isMoved) = (RowOf(setup, isPaused: false), address != known.AddressId);
        // With blank secrets it has come in a copy, and the provider still reports to the former host.
        var isRegistered = !isMoved && before?.Setup.Url == setup.Url && !before.Setup.Settings.ContainsValue("")
            && before.Provider.Paybill == Open(wanted).Provider.Paybill;
        var rail = Open(wanted, isRegistered);
        if (setup.IsPayoutsOnly && !rail.Provider.Takes(OrderKind.Payout))
            return "These settings allow no payouts. Enter those for payouts, too.";
        var confirmation = rail.AddressOf(Rail.Payments, Rail.Confirmation);
        if (await rail.Provider.ConnectAsync(confirmation, node.Stopping) is { } wrong)
            return wrong;
        // Stored first: the provider reports to an address from the moment it has it, also if its answer is lost.
        var isNew = !isRegistered && rail.Provider.Paybill is not null;
        if (isNew)
            await StoreAsync(RowOf(
                setup with { FormerAddressId = before is null ? address : isMoved ? before.Row.AddressId : null },
                known.IsPaused));
        var fault = await rail.Provider.RegisterAsync(
            rail.AddressOf(Rail.Payments, Rail.Validation), confirmation, node.Stopping);
        if (fault is null || (isNew && !fault.MayHaveWorked))
            await StoreAsync(fault is null ? wanted : known);
        return fault?.Message;

        RailRow RowOf(RailSetup entered, bool isPaused) => new()
        {
            TenantId = tenant.Value,
            Provider = kind.Name,
            Setup = Sealed(tenant, kind, entered),
            AddressId = address,
            ConnectedAt = known.Setup is null ? node.Settings.Clock.GetUtcNow() : known.ConnectedAt,
            IsPaused = isPaused,
        };
    }

    public Task DisconnectAsync(Call call, string provider) => store.DoAsync(async db =>
    {
        var tenant = call.OwnTenant;
        if (await call.HasActedAsync(db))
            return false;
        if (await db.Rails.FindAsync(tenant.Value, provider) is { Setup: not null } row)
            (row.FormerSetup, row.Setup, row.Version) = (WithoutSecrets(Open(row)), null, row.Version + 1);
        return _open.TryRemove((tenant.Value, provider), out _);
    });

    /// <summary>A copy keeps which accounts are connected. They stay paused until their secrets are entered again.
    /// </summary>
    public static void BlankSecrets(MovingData data) => data.Change(db =>
    {
        var own = data.Keys.Of(data.Tenant);
        foreach (var row in db.Rails.Where(row => row.Setup != null).ToList())
        {
            var place = $"rail|{row.TenantId}";
            var setup = JsonSerializer.Deserialize<RailSetup>(own.OpenAlike(place, row.Provider, row.Setup!))!;
            foreach (var setting in MoneyProviders.Named(row.Provider)!.Settings)
                if (setting.IsSecret && setup.Settings.ContainsKey(setting.Name))
                    setup.Settings[setting.Name] = "";
            row.Setup = own.SealAlike(place, row.Provider, JsonSerializer.Serialize(setup));
        }
    });

    public void Dispose() => _web.Dispose();

    private Task<bool> StoreAsync(RailRow wanted) => store.DoAsync(async db =>
    {
        var row = await db.Rails.FindAsync(wanted.TenantId, wanted.Provider)
            ?? db.Rails.Add(new() { TenantId = wanted.TenantId, Provider = wanted.Provider }).Entity;
        (row.Setup, row.AddressId, row.ConnectedAt) = (wanted.Setup, wanted.AddressId, wanted.ConnectedAt);
        (row.FormerSetup, row.IsPaused, row.Version) = (wanted.FormerSetup, wanted.IsPaused, row.Version + 1);
        return true;
    });

    private string? WithoutSecrets(Rail rail)
    {
        var shown = rail.Kind.Settings.Where(one => !one.IsSecret).Select(one => one.Name);
        var kept = rail.Setup with { Settings = rail.Setup.Settings.IntersectBy(shown, one => one.Key).ToDictionary() };
        return rail.Provider.Paybill is null ? null : Sealed(rail.Tenant, rail.Kind, kept);
    }

    private string Sealed(TenantId tenant, ProviderKind kind, RailSetup setup) =>
        keys.Of(tenant).SealAlike($"rail|{tenant}", kind.Name, JsonSerializer.Serialize(setup));

    private Rail Open(RailRow row, bool isRegistered = false)
    {
        var kind = MoneyProviders.Named(row.Provider)!;
        var setup = JsonSerializer.Deserialize<RailSetup>(
            keys.Of(row.TenantId).OpenAlike($"rail|{row.TenantId}", row.Provider, row.Setup ?? row.FormerSetup!))!;
        var provider = kind.Open(new(setup.Url, setup.Settings, _web, node.Settings.Clock)
        {
            IsRegistered = isRegistered,
            IsPayoutsOnly = setup.IsPayoutsOnly,
        });
        return new Rail(row, kind, setup, provider, keys) { NodeUrl = NodeUrl };
    }
}
