using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Node.Telemetry;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Escrow;

/// <summary>
/// Follows the chain for each organization that has escrows. Their addresses are kept apart from the wallets' places:
/// there a deposit would be capital, and a claim a move of the office's own money.
/// </summary>
internal sealed class EscrowWatcher(
    GrowrNode node, BitcoinRail rail, Escrows escrows, EscrowClaims claims, AccountsStore store, IMeterFactory meters)
    : Job<TenantId>("escrows")
{
    public const string Follower = "escrow";

    private readonly ConcurrentDictionary<TenantId, Reader> _followers = [];

    private readonly ConcurrentDictionary<TenantId, (int Ending, bool IsSilent)> _alarms =
        new ConcurrentDictionary<TenantId, (int Ending, bool IsSilent)>()
            .WithGauge(meters.Create("Growr.Escrows"), "growr.escrows.ending",
                all => all.Values.Sum(one => one.Ending), "Escrows that are unclaimed near their end.")
            .WithGauge(meters.Create("Growr.Escrows"), "growr.escrows.silent",
                all => all.Values.Count(one => one.IsSilent), "Organizations with unreadable escrows.");

    public override bool IsOn => rail.IsOffered;

    public override async Task<IEnumerable<TenantId>> FindAsync() =>
        await store.DoAsync(db => db.EscrowLines.Select(row => new TenantId(row.TenantId)).ToListAsync());

    protected override void Forget(TenantId tenant)
    {
        _followers.TryRemove(tenant, out _);
        _alarms.TryRemove(tenant, out _);
    }

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        if (await store.DoAsync(db => db.EscrowLines.FindAsync(tenant.Value).AsTask()) is not { } read)
            return Next.Done;
        var (isDone, isSilent) = (true, false);
        try
        {
            var news = await PollAsync(tenant, read, stop);
            isDone = await store.DoAsync(db => StoreAsync(db, read, news)) && news.IsAtTip;
            if (isDone)
                await BroadcastAgainAsync(tenant, news.Height, stop);
        }
        catch (ChainException failed)
        {
            isSilent = true;
            await store.DoAsync(async db =>
            {
                var row = (await db.EscrowLines.FindAsync(tenant.Value))!;
                // Nothing is booked here, so no person needs to accept a deep reorganization.
                row.Cursor = failed.Fault == ChainFault.TooDeep ? null : row.Cursor;
                return row.Trouble = failed.Message;
            });
        }
        finally
        {
            _alarms[tenant] = ((await escrows.EndingAsync(tenant)).Count, isSilent);
        }
        return isDone ? Next.After(PollEvery) : Next.Now;
    }

    // For each escrow the newest transaction that the Bitcoin node takes. What it refuses is shown as not sent.
    private async Task BroadcastAgainAsync(TenantId tenant, int tip, CancellationToken stop)
    {
        foreach (var (id, escrow) in await escrows.WithUnsentAsync(tenant))
            foreach (var exit in escrow.Unsent())
            {
                var mayGo = exit.Value is null || (await node.Intents.Find(tenant, id) is { } intent
                    && await claims.RefusalAsync(tenant, intent, escrow, tip, exit.Value.Amount) is null);
                if (mayGo && await rail.Chain.BroadcastAsync(exit.Hex, stop) is null)
                    break;
            }
    }

    private async Task<ChainNews> PollAsync(TenantId tenant, EscrowLineRow line, CancellationToken stop)
    {
        var watched = await store.DoAsync(db => db.EscrowsOf(tenant).Select(row => row.Address).ToHashSetAsync(stop));
        var reader = _followers.GetOrAdd(tenant, _ => new());
        reader.Addresses = watched;
        // A new follower also reads the mempool again. A search for coins outlasts it.
        if (line.Cursor is null || reader.Follower is null)
            reader.Follower = new(rail.Chain, store, tenant, Follower) { Pruned = reader.Follower?.Pruned };
        var follower = reader.Follower;
        follower.Pruned ??= new(rail.Chain, follower.Records,
            async height => [.. (await escrows.AllAsync(tenant)).SelectMany(escrow => escrow.HeldAt(height))],
            () => reader.Addresses);
        // Only a follower with a position passes over blocks that the Bitcoin node has deleted.
        if (line.Cursor is null && await follower.Records.PositionAsync() is null)
            await follower.PollAsync(null, node.Now, watched.Contains, stop);
        return await follower.PollAsync(line.Cursor, line.Since ?? node.Now, watched.Contains, stop);
    }

    /// <returns>False if an escrow was opened during the poll, or another process was quicker.</returns>
    private async Task<bool> StoreAsync(AccountsDb db, EscrowLineRow read, ChainNews news)
    {
        var line = (await db.EscrowLines.FindAsync(read.TenantId))!;
        if (line.Version != read.Version)
            return false;
        var byAddress = news.Seen.SelectMany(seen => seen.Transaction.Addresses.Distinct().Select(at => (at, seen)))
            .ToLookup(one => one.at, one => one.seen);
        foreach (var some in byAddress.Select(one => one.Key).Chunk(ChainRecords.KeysAtOnceMax))
            foreach (var row in await db.EscrowsOf(new(line.TenantId))
                .Where(row => some.Contains(row.Address)).ToListAsync())
                escrows.Change(row, was => byAddress[row.Address].Aggregate(was, (state, seen) => state.With(seen)));
        line.Version += line.Cursor == news.Cursor ? 0 : 1;
        (line.Cursor, line.Height, line.Trouble) = (news.Cursor, ChainCursor.Parse(news.Cursor).TipHeight, null);
        line.Since = news.IsAtTip ? null : line.Since;
        return true;
    }

    private sealed class Reader
    {
        public ChainFollower? Follower { get; set; }
        public HashSet<string> Addresses { get; set; } = [];
    }

    private static readonly TimeSpan PollEvery = TimeSpan.FromSeconds(15);
}
