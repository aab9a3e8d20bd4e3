using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Checks, connects and disconnects wallets.</summary>
internal sealed class WalletConnections(Wallets wallets, AccountsStore store, AccountKeys keys, Outbox outbox)
{
    /// <summary>Tries the settings, and refuses a wallet that cannot be connected.</summary>
    public async Task<WalletSetup> TryAsync(
        Call call, IWatchedRail kind, Dictionary<string, string> settings, bool? usedBefore)
    {
        var tenant = call.OwnTenant;
        if (usedBefore is null && await AsksUsedBeforeAsync(tenant, kind))
            throw RefusedError.Invalid("usedBefore", "The node was restored, and has forgotten wallets that were "
                + "connected after the backup. Say whether this one was connected before.");
        var check = await kind.CheckAsync(settings, call.Node.Stopping);
        var found = await kind.TryAsync(tenant, settings, call.Node.Stopping);
        var setup = new WalletSetup(new([.. settings, .. found]), Hash(check.Account),
            check.Keys.ToDictionary(key => key.Key, key => Hash(key.Value)), check.Label);
        if (usedBefore == false && await AsksUsedBeforeAsync(tenant, kind))
            await RequireUnusedAsync(tenant, kind, setup, call.Node.Stopping);
        await store.DoAsync(db => NewKeysAsync(db, tenant, kind, setup));
        return setup;

        string Hash(string text) => HashOf(keys, kind.Name, text);
    }

    /// <summary>It uses the node's key, because no two organizations may connect one wallet.</summary>
    public static string HashOf(AccountKeys keys, string rail, string key) => keys.Lookup($"wallet {rail}", key)[..32];

    public static string HolderOf(AccountKeys keys, TenantId tenant) => keys.Lookup("wallet holder", tenant.Value);

    /// <summary>One admin can stop new places. Those that were given stay watched.</summary>
    public async Task DisconnectAsync(Call call, IWatchedRail kind)
    {
        if (await store.DoAsync(async db =>
            {
                if (await call.HasActedAsync(db))
                    return false;
                var rows = await db.WalletsOf(call.OwnTenant, kind.Name).Where(row => row.IsCurrent).ToListAsync();
                rows.ForEach(row => (row.IsCurrent, row.Version) = (false, row.Version + 1));
                return rows.Count > 0;
            }))
            await outbox.TellAsync(Notice.WalletChanged, null, call.Tenant, call.Command);
    }

    /// <summary>A forgotten descriptor would give its addresses a second time. Invoices are always new.</summary>
    public async Task<bool> AsksUsedBeforeAsync(TenantId tenant, IWatchedRail kind) =>
        !kind.HasInvoices && await wallets.RestoredFromAsync(tenant) is not null;

    /// <summary>The branches whose first address the second admin types.</summary>
    public static List<Branch> TypedOf(WalletSetup setup) =>
        [.. setup.Keys.Keys.Where(one => one <= Branch.Loans).Order().DistinctBy(one => setup.Keys[one])];

    public async Task ConnectAsync(
        AccountsDb db, Call call, IWatchedRail kind, ProposedRail proposal, DateTimeOffset? restoredFrom)
    {
        var tenant = call.Tenant;
        var now = call.Now;
        var setup = wallets.Opened(tenant.Value, kind.Name, proposal.Setup);
        db.WalletKeys.AddRange(await NewKeysAsync(db, tenant, kind, setup));
        var (rows, isOld) = (await db.WalletsOf(tenant, kind.Name).ToListAsync(), proposal.IsUsedBefore);
        foreach (var row in rows)
            (row.IsCurrent, row.IsPaused, row.Version) = (row.IsCurrent && isOld, false, row.Version + 1);
        var known = rows.FindLast(row => wallets.Of(row) is var one && one.Account == setup.Account
            && one.Keys.Values.SequenceEqual(setup.Keys.Values));
        var wallet = known ?? db.AddWallet(tenant, kind, rows.Count(row => row.Number > 0) + 1, now);
        (wallet.Setup, wallet.IsCurrent) = (proposal.Setup, !isOld);
        wallet.IsRestored |= isOld;
        var line = await db.ChangePlacesAsync(tenant, kind, wallet.Number, now);
        if (restoredFrom is { } since && (isOld || (kind.HasInvoices && known is null)))
            await Sightings.ReadAgainAsync(db, line, since);
    }

    private async Task RequireUnusedAsync(TenantId tenant, IWatchedRail kind, WalletSetup setup, CancellationToken stop)
    {
        var unknown = await store.DoAsync(db => NewKeysAsync(db, tenant, kind, setup));
        var branches = setup.Keys.Keys.Where(one => unknown.Exists(row => row.Id == setup.Keys[one])).ToList();
        if (branches is not [] && await kind.ShowsUseAsync(setup.Settings, branches, stop))
            throw RefusedError.Invalid("usedBefore", "This wallet is not new: its addresses have had money. If it was "
                + "connected before, say so. For new payments, make a new account in your wallet.");
    }

    // Only the connected wallet is sure of its next number, so only its keys may come again.
    private async Task<List<WalletKeyRow>> NewKeysAsync(
        AccountsDb db, TenantId tenant, IWatchedRail kind, WalletSetup setup)
    {
        var holder = HolderOf(keys, tenant);
        var current = await db.WalletsOf(tenant, kind.Name).FirstOrDefaultAsync(row => row.IsCurrent);
        List<string> ids = kind.HasInvoices
            ? [setup.Account]
            : [.. setup.Keys.Except(current is null ? [] : wallets.Of(current).Keys.ToList()).Select(one => one.Value)];
        var used = await db.WalletKeys.Where(row => ids.Contains(row.Id)).ToListAsync();
        return used.Exists(row => !kind.HasInvoices || row.Holder != holder)
            ? throw new RefusedError(Codes.Duplicate,
                "This wallet was connected to this node before. Make a new account in your wallet, and connect that.")
            : [.. ids.Except(used.Select(row => row.Id)).Select(id => new WalletKeyRow { Id = id, Holder = holder })];
    }

    public static async Task CompareAsync(Wallet wallet, WalletSetup setup, ConfirmRail seen, CancellationToken stop)
    {
        var adapter = wallet.Kind.Open(wallet);
        try
        {
            foreach (var branch in TypedOf(setup))
            {
                var (field, typed) = branch == Branch.Capital
                    ? ("firstAddress", seen.FirstAddress)
                    : ("firstLoansAddress", seen.FirstLoansAddress);
                if (wallet.Kind.AddressOf(typed?.Trim() ?? "") != await adapter.AddressAsync(branch, 0, stop))
                    throw RefusedError.Invalid(field, "This is not the first address of the proposed wallet. Copy it "
                        + "from your own wallet. If it still differs, reject the proposal.");
            }
        }
        finally
        {
            await Wallets.CloseAsync(adapter);
        }
    }
}
