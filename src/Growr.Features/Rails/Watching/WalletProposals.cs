using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Whoever sets a wallet gets all money that comes in, so one admin proposes it and another confirms.
/// </summary>
internal sealed class WalletProposals(Wallets wallets, AccountsStore store, AccountKeys keys, Outbox outbox)
{
    public async Task ProposeAsync(Call call, IWatchedRail kind, Dictionary<string, string> settings, bool? usedBefore)
    {
        var tenant = call.OwnTenant;
        var id = keys.Lookup("wallet proposal", $"{call.Command} {usedBefore} {string.Join('\0', settings)}")[..32];
        if ((await FindAsync(tenant, kind))?.Id != id)
        {
            if (usedBefore is null && await AsksUsedBeforeAsync(tenant, kind))
                throw RefusedError.Invalid("usedBefore", "The node was restored, and has forgotten wallets that were "
                    + "connected after the backup. Say whether this one was connected before.");
            var check = await kind.CheckAsync(settings, call.Node.Stopping);
            var found = await kind.TryAsync(tenant, settings, call.Node.Stopping);
            var setup = new WalletSetup(new([.. settings, .. found]), Hash(check.Account),
                check.Keys.ToDictionary(one => one.Key, one => Hash(one.Value)), check.Label);
            call.Node.Release.Require(Releases.Third);
            if (usedBefore == false && await AsksUsedBeforeAsync(tenant, kind))
                await RequireUnusedAsync(tenant, kind, setup, call.Node.Stopping);
            await store.DoAsync(async db =>
            {
                await NewKeysAsync(db, tenant, kind, setup);
                var row = await db.WalletProposals.FindAsync(tenant.Value, kind.Name)
                    ?? db.WalletProposals.Add(new() { TenantId = tenant.Value, Provider = kind.Name }).Entity;
                (row.Id, row.Setup) = (id, wallets.Sealed(tenant, kind.Name, setup));
                (row.ProposedBy, row.ProposedAt, row.ConfirmedBy) = (call.User.Value, call.Now, null);
                (row.IsUsedBefore, row.Version) = (usedBefore == true, row.Version + 1);
                return true;
            });
        }
        await outbox.TellAsync(Notice.WalletProposed, null, tenant, call.Command);

        string Hash(string text) => keys.Lookup($"wallet {kind.Name}", text)[..32];
    }

    public async Task ConfirmAsync(Call call, IWatchedRail kind, ConfirmRail seen)
    {
        var tenant = call.OwnTenant;
        var proposal = await FindAsync(tenant, kind);
        if (proposal?.Id != seen.ProposalId || proposal.ConfirmedBy != call.User.Value)
        {
            proposal = Waiting(proposal, seen.ProposalId);
            await call.Get<Approvals>().RequireAsync(call, ApprovalRule.ConnectingWallet, new(proposal.ProposedBy));
            var setup = wallets.Opened(tenant.Value, kind.Name, proposal.Setup!);
            await CompareAsync(new(tenant, kind, int.MaxValue, setup.Settings), setup, seen, call.Node.Stopping);
            var restoredFrom = await wallets.RestoredFromAsync(tenant);
            await store.DoAsync(async db =>
            {
                var row = Waiting(await db.WalletProposals.FindAsync(tenant.Value, kind.Name), seen.ProposalId);
                db.WalletKeys.AddRange(await NewKeysAsync(db, tenant, kind, setup));
                await ConnectAsync(db, row, setup, restoredFrom, call.Now);
                (row.Setup, row.ConfirmedBy, row.Version) = (null, call.User.Value, row.Version + 1);
                return true;
            });
        }
        await outbox.TellAsync(Notice.WalletChanged, null, tenant, call.Command);
    }

    public Task RejectAsync(TenantId tenant, IWatchedRail kind, string id) => store.DoAsync(async db =>
    {
        var row = await db.WalletProposals.FindAsync(tenant.Value, kind.Name);
        if (row?.Id != id || row.ConfirmedBy is not null)
            throw Changed;
        return (row.Setup, row.Version) = (null, row.Version + 1);
    });

    /// <summary>One admin can stop new places. Those that were given stay watched.</summary>
    public async Task DisconnectAsync(Call call, IWatchedRail kind)
    {
        if (await store.DoAsync(async db =>
            {
                var rows = await db.WalletsOf(call.OwnTenant, kind.Name).Where(row => row.IsCurrent).ToListAsync();
                rows.ForEach(row => (row.IsCurrent, row.Version) = (false, row.Version + 1));
                return rows.Count > 0;
            }))
            await outbox.TellAsync(Notice.WalletChanged, null, call.Tenant, call.Command);
    }

    public Task<WalletProposalRow?> FindAsync(TenantId tenant, IWatchedRail kind) =>
        store.DoAsync(db => db.WalletProposals.FindAsync(tenant.Value, kind.Name).AsTask());

    /// <summary>A forgotten descriptor would give its addresses a second time. Invoices are always new.</summary>
    public async Task<bool> AsksUsedBeforeAsync(TenantId tenant, IWatchedRail kind) =>
        !kind.HasInvoices && await wallets.RestoredFromAsync(tenant) is not null;

    /// <summary>The branches whose first address the second admin types.</summary>
    public static List<Branch> TypedOf(WalletSetup setup) =>
        [.. setup.Keys.Keys.Where(one => one <= Branch.Loans).Order().DistinctBy(one => setup.Keys[one])];

    private async Task ConnectAsync(
        AccountsDb db, WalletProposalRow proposal, WalletSetup setup, DateTimeOffset? restoredFrom, DateTimeOffset now)
    {
        var (tenant, kind) = (new TenantId(proposal.TenantId), wallets.Named(proposal.Provider)!);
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
        var holder = keys.Lookup("wallet holder", tenant.Value);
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

    private static async Task CompareAsync(Wallet wallet, WalletSetup setup, ConfirmRail seen, CancellationToken stop)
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

    private static WalletProposalRow Waiting(WalletProposalRow? row, string id) =>
        row is { Setup: not null } && row.Id == id ? row : throw Changed;

    private static RefusedError Changed =>
        new(Codes.Conflict, "This proposal was replaced or decided. Look at the wallet again.");
}
