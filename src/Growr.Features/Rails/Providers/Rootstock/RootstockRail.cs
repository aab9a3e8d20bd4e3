using System.Collections.Concurrent;
using System.Numerics;
using Growr.Actors.Investing;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>
/// RBTC and dollar tokens. The node knows only the public key of a wallet: the office pays from its own wallet, and the
/// watcher finds the transfer. All that survives a restart is in the <see cref="RootstockCursor"/>.
/// </summary>
internal sealed class RootstockRail(RootstockSettings options, TimeProvider clock) : IWatchedRail, IDisposable
{
    // As many as wallets look at.
    private const int AddressesChecked = 20;

    private readonly RootstockChain? _chain = options.Rpc is null ? null : new(options, clock);
    private readonly ConcurrentDictionary<Opened, int> _addressCounts = [];

    public string Name => "ROOTSTOCK";
    public string Title => "Rootstock";
    public PaymentRail Rail => PaymentRail.Rootstock;
    public bool IsOffered => _chain is not null;
    public bool HasInvoices => false;
    public int FirstNumber => 1;

    public IReadOnlyList<ProviderSetting> Settings { get; } = [new(RootstockKey.Setting)];

    public IReadOnlyList<RailToken> Tokens { get; } =
    [
        .. options.Tokens.Select(token => new RailToken(token.Name, token.Digits, IsDollar: true)),
        new(TokenAmount.RootstockBitcoin, 18) { UnitsMin = OwnTransfers.PaymentWeiMin },
    ];

    public RailToken? SeenToken(string name) => options.WatchedTokens().Find(token => token.Name == name) is { } dollar
        ? new(name, dollar.Digits, IsDollar: true)
        : Tokens.FirstOrDefault(token => token.Name == name);

    // In lower case, which every wallet takes. What is sent to a token's own contract is lost.
    public string? AddressOf(string typed) =>
        RootstockAddress.IsValid(typed, options.Chain) && typed.ToLowerInvariant() is var address
        && options.WatchedTokens().TrueForAll(token => token.Contract != address)
            ? address
            : null;

    // A link could open a wallet on another chain.
    public string? UriOf(string place, string units) => null;

    public int ConfirmationsFor(string token, string units) => RootstockCursor.Confirmations;

    public async Task<WalletCheck> CheckAsync(IReadOnlyDictionary<string, string> settings, CancellationToken stop)
    {
        var first = new RootstockKey(settings[RootstockKey.Setting]).AddressAt(0);
        try { await _chain!.TryMethodsAsync(first, stop); }
        catch (RailTroubleException trouble) { throw new RefusedError(Codes.RailUnavailable, trouble.Message); }
        return new(first, new Dictionary<Branch, string> { [Branch.Capital] = first, [Branch.Loans] = first });
    }

    public async Task<bool> ShowsUseAsync(
        IReadOnlyDictionary<string, string> settings, IReadOnlyList<Branch> branches, CancellationToken stop)
    {
        var key = new RootstockKey(settings[RootstockKey.Setting]);
        try
        {
            var tip = await _chain!.TipAsync(stop);
            return (await Task.WhenAll(Enumerable.Range(FirstNumber, AddressesChecked)
                .Select(number => _chain.IsUsedAsync(key.AddressAt(number), tip.Height, stop)))).Contains(true);
        }
        catch (RailTroubleException trouble) { throw new RefusedError(Codes.RailUnavailable, trouble.Message); }
    }

    public IWatched Open(Wallet wallet) =>
        new Opened(this, wallet.Settings.TryGetValue(RootstockKey.Setting, out var text) ? new(text) : null);

    public void Dispose() => _chain?.Dispose();

    private sealed class Opened(RootstockRail rail, RootstockKey? key) : IWatched, IPaying, IHasBalance, IDisposable
    {
        public IReadOnlyList<string> Tokens => [.. rail.Tokens.Select(token => token.Name)];

        public TimeSpan BalanceEvery => TimeSpan.FromDays(1);

        public string? TargetOf(string typed) => rail.AddressOf(typed);

        public Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop) =>
            Task.FromResult<PayPlace?>(new(key!.AddressAt(wish.Number)));

        public async Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop)
        {
            rail._addressCounts[this] = watch.Places.Count;
            return await new RootstockWatcher(rail._chain!, watch, stop).PollAsync(rail._addressCounts.Values.Sum());
        }

        public async Task<Dictionary<string, BigInteger>> BalanceAsync(
            IReadOnlyList<string> addresses, long? height, CancellationToken stop)
        {
            var sums = Tokens.ToDictionary(token => token, _ => BigInteger.Zero);
            try
            {
                foreach (var token in Tokens)
                    foreach (var address in addresses)
                        sums[token] += await rail._chain!.BalanceAsync(token, address, height!.Value, stop);
                return sums;
            }
            // The polls report why the chain cannot be read.
            catch (RailTroubleException)
            {
                return [];
            }
        }

        public void Dispose() => rail._addressCounts.TryRemove(this, out _);
    }
}
