using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>The coins of all wallets of one organization. Each change may be repeated.</summary>
internal sealed class WalletCoins(AccountsStore store, string tenant)
{
    /// <summary>Notes what transactions have brought and spent.</summary>
    /// <returns>The amount of each coin of ours that they name.</returns>
    public Task<Dictionary<string, long>> NoteAsync(
        IReadOnlyList<SeenTransaction> news, Func<string?, WatchedPlace?> placeOf) => store.DoAsync(async db =>
    {
        var brought = (
            from seen in news
            from output in seen.Transaction.Outputs
            let place = placeOf(output.Address)
            where place is { Wallet: > 0 }
            select (seen.IsGone, Row: RowOf(output, place.Value, null))).ToList();
        var spent = news.Where(seen => seen.IsOwn == true)
            .SelectMany(seen => seen.Transaction.Inputs, (seen, input) => (seen, input.Coin)).ToList();
        var rows = await FindAsync(db, brought.Select(one => one.Row.Coin).Union(spent.Select(one => one.Coin)));
        foreach (var (isGone, row) in brought)
            if (!isGone && rows.TryAdd(row.Coin, row)) db.Coins.Add(row);
            else if (isGone && rows.TryGetValue(row.Coin, out var known)) db.Coins.Remove(known);
        foreach (var (seen, coin) in spent)
            if (rows.TryGetValue(coin, out var row) && (!seen.IsGone || row.SpentBy == seen.Transaction.Id))
                row.SpentBy = seen.IsGone ? null : seen.Transaction.Id;
        return rows.ToDictionary(one => one.Key, one => one.Value.Sat);
    });

    /// <summary>Adds what <see cref="CoinScan"/> has found.</summary>
    public Task AddAsync(int wallet, WalletAccounts accounts, List<WalletCoin> coins) => store.DoAsync(async db =>
    {
        var known = await FindAsync(db, coins.Select(coin => coin.Coin));
        db.Coins.AddRange(coins.ExceptBy(known.Keys, coin => coin.Coin).Select(coin => RowOf(
            new(coin.Coin, coin.Key.Address, coin.Sat),
            new(wallet, accounts.BranchOf(coin.Key), coin.Key.Number),
            coin.Height)));
        return true;
    });

    /// <summary>The addresses on which a scan has found coins. They may lie beyond those that were given out.</summary>
    public async Task<Dictionary<string, WatchedPlace>> ScannedAsync() =>
        (await store.DoAsync(db => Rows(db).AsNoTracking().Where(row => row.Height != null).ToListAsync()))
        .DistinctBy(row => row.Address)
        .ToDictionary(row => row.Address, row => new WatchedPlace(row.Wallet, row.Branch, row.Number));

    public Task<List<CoinRow>> UnspentAsync(int wallet, Branch receiving, Branch change) =>
        store.DoAsync(db => Rows(db).AsNoTracking().Where(row =>
                row.Wallet == wallet && row.SpentBy == null && (row.Branch == receiving || row.Branch == change))
            .ToListAsync());

    public Task<List<string>> UnspentAsync() =>
        store.DoAsync(db => Rows(db).Where(row => row.SpentBy == null).Select(row => row.Coin).ToListAsync());

    /// <summary>Whether a wallet had a coin at one height that no block up to another height has spent.</summary>
    public Task<bool> HasAnyAsync(int wallet, long minedUntil, long spentUntil) =>
        store.DoAsync(db => Held(db, minedUntil, spentUntil).AnyAsync(coin => coin.Wallet == wallet));

    /// <summary>The coins that all wallets had after a block.</summary>
    public Task<List<ChainInput>> HeldAtAsync(int height) => store.DoAsync(db =>
        Held(db, height, height).Select(row => new ChainInput(row.Coin, row.Address)).ToListAsync());

    /// <summary>The number after the last change address that was seen to be paid.</summary>
    public async Task<int> NextChangeAsync(int wallet, Branch change) => await store.DoAsync(db => Rows(db)
        .Where(row => row.Wallet == wallet && row.Branch == change && row.Height == null)
        .MaxAsync(row => (int?)row.Number)) + 1 ?? 0;

    private async Task<Dictionary<string, CoinRow>> FindAsync(AccountsDb db, IEnumerable<string> coins)
    {
        var rows = new Dictionary<string, CoinRow>();
        foreach (var some in coins.Chunk(ChainRecords.KeysAtOnceMax))
            foreach (var row in await Rows(db).Where(row => some.Contains(row.Coin)).ToListAsync())
                rows[row.Coin] = row;
        return rows;
    }

    private IQueryable<CoinRow> Held(AccountsDb db, long minedUntil, long spentUntil)
    {
        var seen = db.ChainTransactions.Where(row => row.TenantId == tenant && row.Follower == BitcoinWatcher.Follower);
        return Rows(db).Where(coin => (coin.Height <= minedUntil
                || seen.Any(row => row.Id == coin.Coin.Substring(0, IdLength) && row.Height <= minedUntil))
            && !seen.Any(row => row.Id == coin.SpentBy && row.Height <= spentUntil));
    }

    private IQueryable<CoinRow> Rows(AccountsDb db) => db.Coins.Where(row => row.TenantId == tenant);

    private CoinRow RowOf(ChainOutput output, WatchedPlace place, int? height) => new()
    {
        TenantId = tenant,
        Coin = output.Coin,
        Address = output.Address!,
        Wallet = place.Wallet,
        Branch = place.Branch,
        Number = place.Number,
        Sat = output.Sat,
        Height = height,
    };

    private const int IdLength = 64;
}
