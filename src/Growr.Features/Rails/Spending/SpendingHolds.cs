using System.Collections.Concurrent;
using System.Data.Common;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// After a restore no money leaves on a rail until it was read to the present, and all that has left is explained.
/// </summary>
internal sealed class SpendingHolds(GrowrNode node, AccountsStore store, Wallets wallets, SpendingStore rows)
{
    /// <summary>Begins the proof of a spend that stands for all that a replaced hot wallet may have paid.</summary>
    public const string Unread = "wallet-";

    // A restore is followed by a new process.
    private readonly ConcurrentDictionary<SpendingRail, bool> _noted = [];

    // The tables of a backup may be a moment ahead of its events, so the rows of the last days are looked at again.
    public static void Begin(DbConnection tables) => tables.Run($"""
        DELETE FROM followers WHERE "Name" LIKE '{Read}%';
        UPDATE wallet_payouts SET "IsListed" = true
        WHERE "ChangedAt" > (SELECT max("ChangedAt") - {Recent} FROM wallet_payouts);
        UPDATE wallet_spends SET "IsNew" = true
        WHERE "ChangedAt" > (SELECT max("ChangedAt") - {Recent} FROM wallet_spends);
        """);

    /// <summary>A wallet, or a whole chain, was read to the present.</summary>
    public async Task NoteReadAsync(Wallet wallet)
    {
        var rail = new SpendingRail(wallet.Tenant, wallet.Kind);
        if (_noted.ContainsKey(rail) || (wallet.Kind.HasInvoices && !wallet.IsCurrent))
            return;
        if (await wallets.RestoredFromAsync(rail.Tenant) is { } from && await ReadAtAsync(rail) == 0)
        {
            var lost = (await wallets.OfAsync(rail.Tenant, rail.Kind))
                .Where(one => one.Kind.HasInvoices && one.Number != wallet.Number);
            await rows.NoteAsync(rail, [.. lost.Select(one =>
                new Sighting($"{Unread}{one.Number}-{from.ToUnixTimeSeconds()}", "", TokenAmount.Bitcoin, "0", 0))]);
            await store.DoAsync(db =>
                FollowerRow.MoveAsync(db, rail.Tenant, Read + rail.Kind.Name, 0, node.Now.ToUnixTimeMilliseconds()));
        }
        _noted[rail] = true;
    }

    /// <summary>Why no money may leave; null if it may.</summary>
    public async Task<Refusal?> OfAsync(SpendingRail rail)
    {
        if (await wallets.RestoredFromAsync(rail.Tenant) is null)
            return null;
        if (await ReadAtAsync(rail) is not (> 0 and var read))
            return new(Codes.RailUnavailable,
                "The node was restored from a backup. Payouts wait until it has read the wallet again.");
        var until = DateTimeOffset.FromUnixTimeMilliseconds(read) + Stragglers;
        return await rows.SpendsAsync(rail, row => !row.IsGone && row.At < until
            && (row.State == SpendState.Unknown || row.State == SpendState.None)) is []
            ? null
            : new(Codes.RailUnavailable, "The node was restored from a backup, and money has left the wallet that it "
                + "does not know. Enter or dismiss each of these payments first.");
    }

    private Task<long> ReadAtAsync(SpendingRail rail) =>
        store.DoAsync(db => FollowerRow.ReadAsync(db, rail.Tenant, Read + rail.Kind.Name));

    // What the lost node has prepared may be signed or carried out later.
    private static readonly TimeSpan Stragglers = TimeSpan.FromDays(14);

    private const string Read = "spends-read:";
    private const long Recent = 2 * TimeSpan.MillisecondsPerDay;
}
