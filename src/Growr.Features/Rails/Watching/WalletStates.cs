using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>How an organization's watched rails stand, and how admins let one go on.</summary>
internal sealed class WalletStates(
    GrowrNode node, Wallets wallets, WalletConnections connections, WalletAddresses addresses, AccountsStore store,
    Proposals proposals)
{
    public async Task<RailView> ShownAsync(TenantId tenant, IWatchedRail kind)
    {
        var rows = await wallets.RowsAsync(tenant, kind);
        var current = rows.Where(row => row.IsCurrent && kind.IsOffered).Select(wallets.Of).FirstOrDefault();
        var line = rows.Find(row => row.Number == 0 || row.IsCurrent) ?? rows.LastOrDefault();
        var isPaused = rows.Exists(row => row.IsPaused);
        return new(kind.Name, kind.Title, Shown(kind, current?.Settings), null, isPaused, null, [], null, false, false)
        {
            Refusals = [.. TroublesOf(kind, rows)],
            Wallet = new(
                current is not null, line is not null, [.. kind.Tokens.Select(one => one.Name)], line?.Height,
                line?.ReadUntil, current is null ? 0 : await addresses.GapAsync(current),
                await connections.AsksUsedBeforeAsync(tenant, kind), await ProposalAsync(tenant, kind, current))
            {
                Abilities = current is null ? null : kind.AbilitiesOf(current.Settings),
            },
        };
    }

    /// <summary>Ends the pause after a restore; with a time, also reads again from then.</summary>
    public Task RetryAsync(TenantId tenant, IWatchedRail kind, DateTimeOffset? since) => store.DoAsync(async db =>
    {
        var rows = await db.WalletsOf(tenant, kind.Name).ToListAsync();
        foreach (var row in rows)
        {
            (row.IsPaused, row.Version) = (false, row.Version + 1);
            if (since is { } from && (kind.HasInvoices || row.Number == 0))
                await Sightings.ReadAgainAsync(db, row, from);
        }
        return rows is [] ? throw Wallets.NoWallet : true;
    });

    private IEnumerable<RailRefusal> TroublesOf(IWatchedRail kind, List<WalletRow> rows) => kind.IsOffered
        ? rows.Where(row => row.IsSilent(node.Now))
            .Select(row => new RailRefusal(null, row.Trouble!, row.TroubleSince!.Value))
        : rows.Exists(row => row.IsMissed(node.Now))
            ? [new(null, Wallets.NotOffered(kind).Message, rows.Max(row => row.ReadUntil))]
            : [];

    private async Task<WalletProposal?> ProposalAsync(TenantId tenant, IWatchedRail kind, Wallet? current)
    {
        if (await proposals.ListAsync<ProposedRail>(tenant, ApprovalRule.ConnectingWallet.Name, kind.Name)
            is not [var open])
            return null;
        var setup = wallets.Opened(tenant.Value, kind.Name, open.Change.Setup);
        return new(
            open.Change.Id, open.By, open.At, Shown(kind, setup.Settings), setup.Label,
            setup.Account == current?.Account, open.Change.IsUsedBefore, WalletConnections.TypedOf(setup).Count)
        {
            Abilities = kind.AbilitiesOf(setup.Settings),
        };
    }

    private static ImmutableArray<RailSettingView> Shown(
        IWatchedRail kind, IReadOnlyDictionary<string, string>? values) =>
    [
        .. kind.Settings.Select(one => new RailSettingView(
            one.Name, one.IsSecret, one.IsRequired, one.IsSecret ? null : values?.GetValueOrDefault(one.Name))),
    ];
}
