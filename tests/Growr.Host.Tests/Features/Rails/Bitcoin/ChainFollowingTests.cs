using Growr.Actors.Common;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using NBitcoin;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

[Collection(typeof(OnRegtest))]
[Requires(Need.Chain, Need.Node)]
public sealed class ChainFollowingTests(RegtestChain regtest, AdapterTables tables, PostgresServer postgres)
    : AdapterBench(regtest, tables), IClassFixture<AdapterTables>
{
    [Fact]
    public async Task A_payment_is_reported_while_it_waits_and_with_each_block_up_to_the_sixth()
    {
        var address = await Regtest.Wallet.AddressAsync(Seed, account: 1, number: 3);
        var proof = await Regtest.PayAsync(address, 70_000);
        await PollUntilAsync(() => In.ContainsKey(proof));
        Assert.Equal((address, "70000", 0), (In[proof].Place, In[proof].Units, In[proof].Confirmations));
        for (var blocks = 1; blocks <= 7; blocks++)
        {
            await MineAsync();
            Assert.Equal((Math.Min(blocks, 6), false), (In[proof].Confirmations, In[proof].IsOwn));
            Assert.Empty(await PollAsync());
        }
    }

    [Fact]
    public async Task A_payment_that_was_long_confirmed_falls_back_and_is_gone_when_its_payer_replaces_it()
    {
        var first = await FundAsync(70_000);
        await MineAsync(7);
        Restart();
        await Regtest.ReorganizeAsync(8);
        Assert.True(await PollAsync() is [{ Confirmations: 0, IsGone: false }]);
        var second = await Regtest.ReplaceAsync(first, Address(Branch.Loans), 60_000);
        await MineAsync();
        Assert.Equal((true, 1), (In[first].IsGone, In[second].Confirmations));
        Assert.NotEmpty(In[first].Inputs.Intersect(In[second].Inputs));
    }

    [Fact]
    public async Task A_block_that_the_node_rejects_takes_its_payment_back_at_once()
    {
        var proof = await FundAsync(70_000);
        await Regtest.InvalidateAsync(1);
        await PollAsync();
        Assert.Equal(0, In[proof].Confirmations);
    }

    [Fact]
    public async Task News_that_were_not_stored_come_again_with_those_of_addresses_added_meanwhile()
    {
        var before = Cursor;
        var late = await Regtest.PayAsync(Address(Branch.Loans, 50), 1_000);
        var known = await FundAsync(70_000);
        await MineAsync(8);
        (Cursor, Places[Address(Branch.Loans, 50)]) = (before, new(1, Branch.Loans, 50));
        Restart();
        Assert.Equivalent(new[] { known, late }, (await PollAsync()).Select(one => one.Proof), strict: true);
    }

    [Fact]
    public async Task Without_a_cursor_reading_begins_before_the_given_time()
    {
        var typed = RegtestChain.NewAddress();
        var proof = await Regtest.PayAsync(typed, 1_000);
        await MineAsync(10);
        (Cursor, Since, Places[typed]) = (null, TimeProvider.System.GetUtcNow(), default);
        await PollAsync();
        Assert.Equal(10, In[proof].Confirmations);
        Assert.DoesNotContain($"getblock {await Chain.HashAtAsync(490, default)}", Tap.Calls);
    }

    [Fact]
    public async Task After_more_than_144_replaced_blocks_reading_stops_until_it_is_begun_again()
    {
        var (kept, lost) = (await FundAsync(70_000), await FundAsync(80_000));
        await MineAsync(144);
        await Regtest.InvalidateAsync(145);
        await Regtest.MineAsync(146);
        await WaitsForAsync(ChainFault.TooDeep);
        Cursor = null;
        await PollAsync();
        Assert.Equal((147, true), (In[kept].Confirmations, In[lost].IsGone));
        Assert.Equal(1, In[await FundAsync(90_000)].Confirmations);
    }

    [Fact]
    public async Task A_miners_reward_is_neither_confirmed_nor_spent_before_it_is_mature()
    {
        await Regtest.AskAsync(
            "generatetodescriptor", 1, $"raw({Chain.Network.ScriptOf(Address(Branch.Loans)).ToHex()})");
        await MineAsync(98);
        Assert.Equal(0, Assert.Single(In.Values).Confirmations);
        Assert.Equal(Codes.InsufficientFunds, (await RefusalAsync(Wish(10_000))).Code);
        await MineAsync();
        Assert.Equal(1, Assert.Single(In.Values).Confirmations);
        Assert.Null(await SendAsync(await PrepareAsync(Wish(10_000))));
    }

    [Theory]
    [InlineData(ScriptPubKeyType.Legacy)]
    [InlineData(ScriptPubKeyType.SegwitP2SH)]
    [InlineData(ScriptPubKeyType.Segwit)]
    [InlineData(ScriptPubKeyType.TaprootBIP86)]
    public async Task Change_of_a_typed_address_is_its_own_money_also_from_a_coin_older_than_the_watching(
        ScriptPubKeyType kind)
    {
        var (proof, _) = await SpendTypedAsync(kind, isCoinSeen: false);
        await PollUntilAsync(() => In.ContainsKey(proof));
        await MineAsync();
        Assert.Equal((true, 1), (In[proof].IsOwn, In[proof].Confirmations));
        Assert.Empty(Out);
    }

    [Fact]
    public async Task Taproot_change_that_is_first_seen_in_a_block_is_known_by_its_coin()
    {
        var (proof, _) = await SpendTypedAsync(ScriptPubKeyType.TaprootBIP86, isCoinSeen: true);
        await MineAsync();
        Assert.True(In[proof].IsOwn);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Taproot_change_of_an_unknown_coin_is_left_to_a_person_unless_the_node_names_the_coin(bool names)
    {
        var (proof, script) = await SpendTypedAsync(ScriptPubKeyType.TaprootBIP86, isCoinSeen: false);
        if (names)
            Tap.Changes["getrawtransaction"] = answer => answer["result"]!["vin"]![0]!["prevout"] =
                System.Text.Json.JsonSerializer.SerializeToNode(new { scriptPubKey = new { hex = script } });
        await MineAsync();
        Assert.Equal((names, !names), (In[proof].IsOwn, In[proof].IsUnsure));
    }

    [Fact]
    public async Task Blocks_and_waiting_transactions_are_fetched_once_for_several_organizations()
    {
        var others = Enumerable.Range(0, 5).Select(at => new ChainFollower(Chain, Store, new($"{Seed}-{at}"), "test"));
        var proof = await Regtest.PayAsync(RegtestChain.NewAddress(), 1_000);
        await PollUntilAsync(() => Tap.Calls.Contains($"getrawtransaction {proof[..64]}"));
        await Task.WhenAll(others.Select(one => one.PollAsync(null, Since, _ => false, default)));
        await Regtest.PayAsync(Address(Branch.Loans), 1_000);
        await Regtest.MineAsync();
        var news = await Task.WhenAll(others.Select(one => one.PollAsync(null, Since, Places.ContainsKey, default)));
        Assert.All(news, one => Assert.Single(one.Seen));
        Assert.Single(Tap.Calls, $"getblock {(await Chain.TipAsync(default)).Hash}");
        Assert.Single(Tap.Calls, $"getrawtransaction {proof[..64]}");
    }

    [Fact]
    public async Task A_watcher_whose_position_has_moved_meanwhile_stores_nothing()
    {
        var records = new ChainRecords(Store, Seed, BitcoinWatcher.Follower, Chain.Network);
        var old = (await records.PositionAsync())!;
        await MineAsync();
        Assert.False(await records.StoreAsync(old.Version, new(old.Trail)));
    }

    [Fact]
    [Requires(Need.PostgreSql)]
    public async Task Its_tables_work_on_PostgreSQL()
    {
        using var store = await TestStore.OpenAsync("", await postgres.NewDatabaseAsync());
        (Store, Cursor) = (store, null);
        Restart();
        var proof = await FundAsync(70_000);
        await Regtest.ReorganizeAsync(1);
        await PollAsync();
        Assert.Equal(0, In[proof].Confirmations);
        await MineAsync();
        Assert.Equal([proof], (await PrepareAsync(Wish(10_000))).Inputs);
    }

    private async Task<(string Proof, string Script)> SpendTypedAsync(ScriptPubKeyType kind, bool isCoinSeen)
    {
        using var key = new Key();
        var address = key.GetAddress(kind, Chain.Network.Rules());
        if (isCoinSeen) Places[$"{address}"] = default;
        var coin = new Coin(OutPoint.Parse((await Regtest.PayAsync($"{address}", 100_000)).Replace(':', '-')),
            new TxOut(NBitcoin.Money.Satoshis(100_000), address));
        await MineAsync();
        Places[$"{address}"] = default;
        var spend = address.Network.CreateTransactionBuilder().AddKeys(key).AddCoins(coin).SendAll(address)
            .SendFees(NBitcoin.Money.Satoshis(5_000)).BuildTransaction(sign: true);
        return ($"{await Regtest.BroadcastAsync(spend.ToHex())}:0", address.ScriptPubKey.ToHex());
    }
}
