using System.Collections.Concurrent;
using System.Data.Common;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// After a restore no money leaves on a rail until it was read to the present, all that has left is explained, and
/// nothing that the lost node has prepared can still pay. A hot wallet also waits while it has a shortfall.
/// </summary>
internal sealed class SpendingHolds(GrowrNode node, AccountsStore store, Wallets wallets, SpendingStore rows)
{
    /// <summary>Begins the proof of a spend that stands for all that a former wallet may pay unseen.</summary>
    public const string Unread = "wallet-";

    // The cursor that was last noted; null if no other matters. A restore is followed by a new process, and an
    // organization that is resumed has a new version.
    private readonly ConcurrentDictionary<(SpendingRail, long? Version), string?> _noted = [];

    // The tables of a backup may be a moment ahead of its events, so the rows of the last days are looked at again.
    public static void Begin(DbConnection tables, HoldScope scope)
    {
        Mark.Instant(Read).ClearBelow(tables, scope);
        tables.Run($"""
            DELETE FROM wallet_spends WHERE {scope.Rows} AND "Proof" LIKE '%{UnknownSpend.OldCoins}';
            UPDATE wallet_payouts SET "IsListed" = true
            WHERE {scope.Rows} AND "ChangedAt" > (SELECT max("ChangedAt") - {Recent} FROM wallet_payouts);
            UPDATE wallet_spends SET "IsNew" = true
            WHERE {scope.Rows} AND "ChangedAt" > (SELECT max("ChangedAt") - {Recent} FROM wallet_spends);
            """);
    }

    /// <summary>A wallet, or a whole chain, was read to the present.</summary>
    /// <returns>Whether spends may have changed.</returns>
    public async Task<bool> NoteReadAsync(Wallet wallet, Sighted sighted)
    {
        var rail = new SpendingRail(wallet.Tenant, wallet.Kind);
        var key = (rail, node.FindOrganization(rail.Tenant)?.Version);
        if ((wallet.Kind.HasInvoices && !wallet.IsCurrent) || (_noted.TryGetValue(key, out var cursor)
            && (cursor is null || (cursor == sighted.Cursor && !await IsReadAgainAsync(rail)))))
            return false;
        if (await wallets.RestoredFromAsync(rail.Tenant) is not { } from)
        {
            _noted[key] = null;
            return false;
        }
        var standIns = sighted.Height is { } height ? await OldCoinsAsync(rail, height) : [];
        if (wallet.Kind.HasInvoices && await ReadAt(rail).ReadAsync(store, rail.Tenant) is null)
            standIns.AddRange((await wallets.OfAsync(rail.Tenant, rail.Kind)).Where(one => one.Number != wallet.Number)
                .Select(one => StandIn($"{one.Number}-{from.ToUnixTimeSeconds()}")));
        await rows.NoteAsync(rail, standIns);
        await KeepFirstAsync(rail, ReadAt(rail), node.Now);
        _noted[key] = wallet.Kind.HasInvoices ? null : sighted.Cursor;
        return standIns is not [];
    }

    /// <summary>Why no money may leave; null if it may.</summary>
    public async Task<Refusal?> OfAsync(SpendingRail rail)
    {
        if ((node.Get<SendingHold>().WhyHeld() ?? await LaterHostHold.OfAsync(store, rail.Tenant)) is { } held)
            return held;
        if (rail.Kind.HasInvoices && await store.DoAsync(db =>
                db.BalancesOf(rail.Tenant, rail.Kind.Name).AnyAsync(row => row.Shortfall != "0")))
            return HasShortfall;
        if (await wallets.RestoredFromAsync(rail.Tenant) is null)
            return null;
        if (rail.Kind.HasInvoices && await node.Get<RestoreHolds>().OfFormerHostAsync(rail.Tenant) is { } shared)
            return shared;
        var read = await IsReadAgainAsync(rail) ? null : await ReadAt(rail).ReadAsync(store, rail.Tenant);
        var until = (read ?? node.Now) + Stragglers;
        var open = (await rows.SpendsAsync(
                rail, row => !row.IsGone && (row.State == SpendState.Unknown || row.State == SpendState.None)))
            .ToLookup(row => row.Proof.EndsWith(UnknownSpend.OldCoins, StringComparison.Ordinal));
        return open[false].Any(row => row.At < until) ? HasUnknownSpends
            : open[true].Any() ? HasOldCoins
            : read is not null ? null
            : rail.Kind.HasInvoices ? MayPayLate
            : IsUnread;
    }

    // A lost PSBT stays valid until one of its coins is spent, and nobody knows which it has.
    private async Task<List<Sighting>> OldCoinsAsync(SpendingRail rail, long tipHeight)
    {
        var (found, height) = (new List<Sighting>(), await KeepFirstAsync(rail, HeightOf(rail), tipHeight));
        foreach (var row in await wallets.RowsAsync(rail.Tenant, rail.Kind))
            if (row is { Number: > 0, IsRestored: true } && wallets.Open(wallets.Of(row)) is IPayingBySignature cold)
                found.Add(StandIn($"{row.Number}{UnknownSpend.OldCoins}") with
                {
                    IsGone = !await cold.HasCoinsFromAsync(height, tipHeight),
                });
        return found;
    }

    // As when a wallet that the backup lacks is connected late.
    private async Task<bool> IsReadAgainAsync(SpendingRail rail) =>
        await wallets.RowsAsync(rail.Tenant, rail.Kind) is [{ Number: 0, IsReadAgain: true }, ..];

    private static Sighting StandIn(string name) => new(Unread + name, "", TokenAmount.Bitcoin, "0", 0);

    /// <returns>The first value that was given since the restore.</returns>
    private Task<T> KeepFirstAsync<T>(SpendingRail rail, Mark<T> mark, T value) where T : struct =>
        store.DoAsync(async db =>
        {
            await mark.MoveAsync(db, rail.Tenant, null, value);
            return await mark.ReadAsync(db, rail.Tenant) ?? value;
        });

    private static Mark<DateTimeOffset> ReadAt(SpendingRail rail) => Mark.Instant(Read + rail.Kind.Name);

    private static Mark<long> HeightOf(SpendingRail rail) => Mark.Position($"{Read}{rail.Kind.Name}:height");

    private static Refusal HasShortfall => new(Codes.RailUnavailable,
        "Money is missing from the wallet. Payouts wait until an admin has reviewed its balance under Wallets.");

    private static Refusal IsUnread => new(Codes.RailUnavailable,
        "The node was restored from a backup. Payouts wait until it has read the wallet again.");

    private static Refusal MayPayLate => new(Codes.RailUnavailable, "The node was restored from a backup, and the "
        + "wallet may still carry out earlier requests. Payouts wait for about six hours after it is connected again.");

    private static Refusal HasOldCoins => new(Codes.RailUnavailable, "The node was restored from a backup, and a lost "
        + "payout could still be signed. Move all coins of the former wallet to the new one, and wait for six blocks.");

    private static Refusal HasUnknownSpends => new(Codes.RailUnavailable, "The node was restored from a backup, and "
        + "money has left the wallet that it does not know. Enter or dismiss each of these payments first.");

    // What the lost node has prepared may be signed or carried out later.
    private static readonly TimeSpan Stragglers = TimeSpan.FromDays(14);

    private const string Read = "spends-read:";
    private const long Recent = 2 * TimeSpan.MillisecondsPerDay;
}
