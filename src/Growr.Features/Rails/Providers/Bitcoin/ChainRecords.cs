using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>The rows of one <see cref="ChainFollower"/>.</summary>
internal sealed class ChainRecords(AccountsStore store, string tenant, string follower, BitcoinNetwork network)
{
    public async Task<ChainPosition?> PositionAsync() =>
        await store.DoAsync(db => db.ChainPositions.FindAsync(tenant, follower).AsTask()) is { } row
            ? new(row.Version, ChainTrail.Parse(row.Trail))
            : null;

    /// <summary>A transaction that was seen, without its confirmations.</summary>
    public async Task<SeenTransaction?> FindAsync(string id) =>
        await store.DoAsync(db => Rows(db).AsNoTracking().FirstOrDefaultAsync(row => row.Id == id)) is { } found
            ? Read(found, tipHeight: 0)
            : null;

    /// <summary>The IDs of those that wait, or would if the blocks above a height were lost.</summary>
    public Task<List<string>> UnconfirmedAsync(int? lostAbove) => store.DoAsync<List<string>>(async db =>
    [
        .. await Rows(db).Where(row => row.ReportedUntil == null && !row.IsGone).Select(row => row.Id).ToListAsync(),
        .. lostAbove is { } height ? await Above(db, height).Select(row => row.Id).ToListAsync() : [],
    ]);

    public Task<List<BlockMark>> BlocksAsync(int above) =>
        store.DoAsync(db => Above(db, above).Select(row => new BlockMark(row.Height!.Value, row.Block!)).ToListAsync());

    /// <returns>False, with nothing stored, if the position no longer has this version.</returns>
    public Task<bool> StoreAsync(long version, ChainChanges changes) => store.DoAsync(async db =>
    {
        var position = await db.ChainPositions.FindAsync(tenant, follower);
        if ((position?.Version ?? 0) != version) return false;
        position ??= db.ChainPositions.Add(new() { TenantId = tenant, Follower = follower }).Entity;
        (position.Trail, position.Version) = (changes.Trail.ToString(), version + 1);
        foreach (var row in changes.LostAbove is { } height ? await Above(db, height).ToListAsync() : [])
            (row.Height, row.Block, row.ReportedUntil, row.Version) = (null, null, null, position.Version);
        var rows = new Dictionary<string, ChainTransactionRow>();
        foreach (var ids in changes.Found.Keys.Concat(changes.Gone).Chunk(KeysAtOnceMax))
            foreach (var row in await Rows(db).Where(row => ids.Contains(row.Id)).ToListAsync())
                rows[row.Id] = row;
        foreach (var id in changes.Gone)
            (rows[id].IsGone, rows[id].Version) = (true, position.Version);
        foreach (var (id, (found, isOwn, block, at)) in changes.Found)
        {
            var row = rows.GetValueOrDefault(id) ?? db.ChainTransactions.Add(
                new() { TenantId = tenant, Follower = follower, Id = id, Bytes = found.Bytes }).Entity;
            (row.Bytes, row.IsGone, row.Version) = (found.Bytes, false, position.Version);
            row.IsOwn = isOwn == true ? true : row.IsOwn ?? isOwn;
            row.At ??= at;
            if (block is not null)
                (row.Height, row.Block, row.ReportedUntil) =
                    (block.Height, block.Hash, block.Height + DelayOf(found) + ConfirmationsMax - 1);
        }
        return true;
    });

    /// <summary>What has changed since a cursor, or has other confirmations now. What is gone comes first.</summary>
    public async Task<List<SeenTransaction>> NewsAsync(ChainCursor? cursor, int tipHeight)
    {
        var (told, _, toldHeight) = cursor ?? new(0, 0, tipHeight);
        var lower = toldHeight == tipHeight ? int.MaxValue : Math.Min(toldHeight, tipHeight);
        var rows = await store.DoAsync(db => Rows(db).Where(row => row.Version > told)
            .Concat(Rows(db).Where(row => row.ReportedUntil > lower)).AsNoTracking().ToListAsync());
        var ordered = rows.DistinctBy(row => row.Id).OrderBy(row => row.IsGone ? 0 : row.Height ?? int.MaxValue);
        return [.. ordered.Select(row => Read(row, tipHeight))];
    }

    private SeenTransaction Read(ChainTransactionRow row, int tipHeight)
    {
        var found = ChainTransaction.Load(row.Bytes, network);
        return new(found, row.Height, row.IsOwn, row.IsGone)
        {
            At = row.At,
            Confirmations = row.Height is { } height ? Math.Max(0, tipHeight - height + 1 - DelayOf(found)) : 0,
        };
    }

    private static int DelayOf(ChainTransaction found) =>
        found.IsCoinbase ? BitcoinChain.CoinbaseMaturityBlocks - 1 : 0;

    private IQueryable<ChainTransactionRow> Rows(AccountsDb db) =>
        db.ChainTransactions.Where(row => row.TenantId == tenant && row.Follower == follower);

    // The first condition follows from the second, and has an index.
    private IQueryable<ChainTransactionRow> Above(AccountsDb db, int height) =>
        Rows(db).Where(row => row.ReportedUntil > height && row.Height > height);

    public const int ConfirmationsMax = 6;
    public const int KeysAtOnceMax = 500;
}

internal sealed record ChainPosition(long Version, ChainTrail Trail);

/// <summary>What a follower has reported.</summary>
/// <param name="Version">Of its position.</param>
/// <param name="ReadHeight">The last block that it had read.</param>
/// <param name="TipHeight">From which it had counted confirmations.</param>
internal sealed record ChainCursor(long Version, int ReadHeight, int TipHeight)
{
    public static ChainCursor Parse(string text)
    {
        var parts = Array.ConvertAll(text.Split(' '), part => long.Parse(part, provider: null));
        return new(parts[0], (int)parts[1], (int)parts[2]);
    }

    public override string ToString() => $"{Version} {ReadHeight} {TipHeight}";
}

internal sealed record FoundTransaction(
    ChainTransaction Transaction, bool? IsOwn, BlockMark? Block = null, DateTimeOffset? At = null);

/// <summary>What one poll has read and not yet stored.</summary>
internal sealed class ChainChanges(ChainTrail trail)
{
    public ChainTrail Trail { get; set; } = trail;

    /// <summary>The height above which blocks were replaced; null without a reorganization.</summary>
    public int? LostAbove { get; init; }

    public Dictionary<string, FoundTransaction> Found { get; } = [];
    public List<string> Gone { get; } = [];
}
