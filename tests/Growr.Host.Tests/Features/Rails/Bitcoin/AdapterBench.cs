using Growr.Actors.Common;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

/// <summary>The tables of a node, without the node.</summary>
public sealed class AdapterTables : IAsyncLifetime
{
    private readonly TestFolder _folder = new();

    internal AccountsStore Store { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Store = await TestStore.OpenAsync(_folder.Path);

    public ValueTask DisposeAsync()
    {
        Store.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }
}

/// <summary>The adapters of one new organization with one wallet. It plays the part of the watching.</summary>
public abstract class AdapterBench(RegtestChain regtest, AdapterTables tables) : IAsyncLifetime
{
    private static int _count;
    private Wallet _connected = null!;

    internal RegtestChain Regtest => regtest;
    internal AccountsStore Store { get; set; } = tables.Store;
    internal string Seed { get; } = $"bench{Interlocked.Increment(ref _count)}";
    internal RpcTap Tap { get; } = new();
    internal BitcoinChain Chain =>
        field ??= new(new(regtest.Settings, Tap), BitcoinNetwork.Regtest, TimeProvider.System, NullLogger.Instance);
    internal BitcoinWallet Wallet => new(Chain, Store, _connected, _ => Task.FromResult<WatchedPlace?>(null));
    internal BitcoinWatcher Watcher { get; set; } = null!;
    internal Dictionary<string, WatchedPlace> Places { get; } = [];
    internal string? Cursor { get; set; }

    /// <summary>By default in the future, so that only the last blocks are read.</summary>
    internal DateTimeOffset Since { get; set; } = DateTimeOffset.MaxValue;

    /// <summary>The last sighting of each proof.</summary>
    internal Dictionary<string, Sighting> In { get; } = [];
    internal Dictionary<string, Sighting> Out { get; } = [];

    public async ValueTask InitializeAsync()
    {
        _connected = new(new TenantId(Seed), null!, 1, await regtest.Wallet.SettingsAsync(Seed));
        foreach (var branch in Enum.GetValues<Branch>())
            for (var number = 0; number < 8; number++)
                Places[Address(branch, number)] = new(1, branch, number);
        Restart();
        await regtest.MineAsync();
        await PollAsync();
    }

    public ValueTask DisposeAsync()
    {
        Chain.Dispose();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    internal void Restart(bool searches = false) => Watcher =
        new(Chain, Store, _connected.Tenant, () => Task.FromResult<List<Wallet>>(searches ? [_connected] : []));

    internal string Address(Branch branch, int number = 0) =>
        WalletAccounts.Read(_connected.Settings, BitcoinNetwork.Regtest).KeyAt(branch, number).Address;

    internal async Task<IReadOnlyList<Sighting>> PollAsync()
    {
        var sighted = (await Watcher.WatchAsync(new(Cursor, Since, Places), CancellationToken.None))!;
        Cursor = sighted.Cursor;
        foreach (var one in sighted.News) (one.IsOut ? Out : In)[one.Proof] = one;
        return sighted.HasMore ? [.. sighted.News, .. await PollAsync()] : sighted.News;
    }

    /// <summary>For what is read beside the polls.</summary>
    internal Task PollUntilAsync(Func<bool> holds) => Wait.UntilAsync(async () =>
    {
        if (!holds())
            await PollAsync();
        return holds();
    }, () => string.Join('\n', In.Values));

    internal async Task MineAsync(int blocks = 1)
    {
        await regtest.MineAsync(blocks);
        await PollAsync();
    }

    internal async Task<string> FundAsync(long sat, Branch branch = Branch.Loans, int number = 0)
    {
        var proof = await regtest.PayAsync(Address(branch, number), sat);
        await MineAsync();
        return proof;
    }

    internal async Task WaitsForAsync(ChainFault fault) => Assert.Equal(
        new ChainException(fault).Message, (await Assert.ThrowsAsync<RailTroubleException>(PollAsync)).Message);

    internal static SpendWish Wish(long sat) => new(RegtestChain.NewAddress(), sat) { FeeRate = 20 };

    internal async Task<Prepared> PrepareAsync(SpendWish wish) =>
        (await Wallet.PrepareAsync(wish, CancellationToken.None)).OrThrow();

    internal async Task<Refusal> RefusalAsync(SpendWish wish) =>
        (await Assert.ThrowsAsync<RefusedError>(() => PrepareAsync(wish))).Refusal;

    /// <returns>What the broadcast says.</returns>
    internal async Task<string?> SendAsync(Prepared prepared, string form = "partial") => await Wallet.BroadcastAsync(
        Wallet.Finish(prepared.Text, await regtest.Wallet.SignAsync(Seed, prepared.Text, form)).OrThrow(),
        CancellationToken.None);
}
