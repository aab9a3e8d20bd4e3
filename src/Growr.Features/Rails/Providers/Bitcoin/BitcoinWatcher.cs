using System.Diagnostics;
using System.Numerics;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// Turns the transactions of one organization into sightings, and keeps its coins. Its cursor is that of its follower,
/// and the number of the last wallet whose older coins were searched for.
/// </summary>
internal sealed class BitcoinWatcher(
    BitcoinChain chain, AccountsStore store, TenantId tenant, Func<Task<List<Wallet>>> wallets) : IWatched, IHasBalance
{
    public const string Follower = "wallets";

    private readonly ChainFollower _follower = new(chain, store, tenant, Follower);
    private readonly WalletCoins _coins = new(store, tenant.Value);
    private Dictionary<string, WatchedPlace> _scanned = [];
    private IEnumerable<string> _addresses = [];
    private (int Places, int Searched) _settled = (-1, -1);
    private Search? _search;
    private bool _knowsAllSpends;

    public TimeSpan BalanceEvery => TimeSpan.FromHours(1);

    public Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop) =>
        throw new UnreachableException("Addresses come from a connected wallet.");

    public async Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop)
    {
        var cursor = watch.Cursor?.Split('/');
        _addresses = watch.Places.Keys;
        _follower.Pruned ??=
            new(chain, _follower.Records, _coins.HeldAtAsync, () => _addresses.Concat(_scanned.Keys));
        try
        {
            var searched = await SearchAsync(int.Parse(cursor?[1] ?? "0", provider: null), watch.Places.Count, stop);
            var news = await _follower.PollAsync(cursor?[0], watch.Since, one => PlaceOf(one) is not null, stop);
            var amounts = news.Seen is [] ? [] : await _coins.NoteAsync(news.Seen, PlaceOf);
            List<Sighting> sightings =
                [.. news.Seen.SelectMany(seen => Out(seen, PlaceOf, amounts).Concat(In(seen, PlaceOf, watch)))];
            return new($"{news.Cursor}/{searched}", sightings)
            {
                HasMore = !news.IsAtTip,
                Height = news.Height,
                HasUnreadSpends = watch.RestoredFrom is not null && !await KnowsAllSpendsAsync(news, stop),
            };
        }
        catch (ChainException failed)
        {
            throw new RailTroubleException(failed.Message);
        }

        WatchedPlace? PlaceOf(string? address) => address is not null
            && (_scanned.TryGetValue(address, out var place) || watch.Places.TryGetValue(address, out place))
                ? place
                : null;
    }

    public async Task<Dictionary<string, BigInteger>> BalanceAsync(
        IReadOnlyList<string> addresses, long? height, CancellationToken stop)
    {
        // Older coins that are found after the first reading would look like a surplus.
        if ((await wallets()).Exists(one => one.Number > _settled.Searched)) return [];
        try
        {
            return new() { [TokenAmount.Bitcoin] = await chain.UnspentSatAsync(await _coins.UnspentAsync(), stop) };
        }
        // The polls report why the chain cannot be read.
        catch (ChainException)
        {
            return [];
        }
    }

    /// <summary>
    /// A payout that a restore has lost may spend coins that the search has yet to find, or wait in a part of the
    /// mempool that was not read.
    /// </summary>
    private async Task<bool> KnowsAllSpendsAsync(ChainNews news, CancellationToken stop) => _knowsAllSpends =
        _settled.Places >= 0 && (_knowsAllSpends
            || (news.IsAtTip && !await chain.Mempool.SpendsAnyAsync(await _coins.UnspentAsync(), stop)
                && (await chain.TipAsync(stop)).Height == news.Height));

    private static IEnumerable<Sighting> In(SeenTransaction seen, Func<string?, WatchedPlace?> placeOf, Watch watch)
    {
        // An input whose address is not known may be that of a typed taproot address.
        var isUnsure = seen.Transaction.IsPart || (seen.IsOwn is null && watch.Places.Any(one =>
            one.Value.Wallet == 0 && one.Key.Split('1') is ["bc" or "tb" or "bcrt", ['p', ..]]));
        return seen.Transaction.Outputs.Where(output => output.Sat > 0 && placeOf(output.Address) is not null)
            .Select(output => SightingOf(seen, output) with { IsOwn = seen.IsOwn == true, IsUnsure = isUnsure });
    }

    /// <summary>One for each output that leaves the wallets; if none does, one without a place or an amount.</summary>
    private static IEnumerable<Sighting> Out(
        SeenTransaction seen, Func<string?, WatchedPlace?> placeOf, Dictionary<string, long> amounts)
    {
        var (_, inputs, outputs, _) = seen.Transaction;
        var ours = inputs.Where(input => placeOf(input.Address) is { Wallet: > 0 }).Select(one => one.Coin).ToList();
        if (PrunedBlocks.IsStandIn(seen.Transaction))
            return [SightingOf(seen, new(UnknownSpend.OfPrunedBlocks(seen.Height), null, 0)) with { IsOut = true }];
        if (ours is []) return [];
        // The amounts of other people's coins are not known, and then neither is the fee.
        var fee = inputs.All(input => amounts.ContainsKey(input.Coin))
            ? inputs.Sum(input => amounts[input.Coin]) - outputs.Sum(output => output.Sat)
            : 0;
        return outputs.Where(output => output.Sat > 0 && placeOf(output.Address) is not { Wallet: > 0 })
            .DefaultIfEmpty(outputs[0] with { Address = null, Sat = 0 })
            .Select(output => SightingOf(seen, output) with { IsOut = true, Inputs = ours, FeeSat = fee });
    }

    private static Sighting SightingOf(SeenTransaction seen, ChainOutput output) =>
        new(output.Coin, output.Address ?? "", TokenAmount.Bitcoin, $"{output.Sat}", seen.Confirmations, seen.IsGone)
        {
            At = seen.At,
            Inputs = Array.ConvertAll(seen.Transaction.Inputs, input => input.Coin),
        };

    /// <summary>Has the older coins of each wallet searched for, beside the polls.</summary>
    /// <returns>The number of the last wallet for which that is done.</returns>
    private async Task<int> SearchAsync(int searched, int places, CancellationToken stop)
    {
        // A new wallet brings new places.
        if (_settled == (places, searched)) return searched;
        if (_search is null
            && (await wallets()).Where(one => one.Number > searched).MinBy(one => one.Number) is { } next)
        {
            var accounts = WalletAccounts.Read(next.Settings, chain.Network);
            _search = new(next.Number, accounts, chain.Scan.RunAsync([accounts.Capital, accounts.Loans]));
        }
        var isSettled = _search is null;
        if (_search is { Found.IsCompleted: true } search)
        {
            _search = null;
            if (await search.Found.WaitAsync(stop) is { } found)
            {
                await _coins.AddAsync(search.Wallet, search.Accounts, found);
                searched = search.Wallet;
            }
        }
        if (_settled.Searched != searched || !isSettled) _scanned = await _coins.ScannedAsync();
        _settled = (isSettled ? places : -1, searched);
        return searched;
    }

    private sealed record Search(int Wallet, WalletAccounts Accounts, Task<List<WalletCoin>?> Found);
}
