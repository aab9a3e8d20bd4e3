using Growr.Actors.Common;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using NBitcoin;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

[Collection(typeof(OnRegtest))]
[Requires(Need.Chain, Need.Node)]
public sealed class BitcoinWalletTests(RegtestChain regtest, AdapterTables tables)
    : AdapterBench(regtest, tables), IClassFixture<AdapterTables>
{
    [Theory]
    [InlineData("partial")]
    [InlineData("final")]
    [InlineData("transaction")]
    public async Task Another_wallet_signs_a_payment_and_its_change_pays_the_next(string form)
    {
        var (coin, wish) = (await FundAsync(500_000), Wish(100_000));
        var prepared = await PrepareAsync(wish);
        Assert.True(Parse(prepared.Text).Inputs[0] is { NonWitnessUtxo: not null, WitnessUtxo: not null });
        Assert.Equal(
            (await Chain.TipAsync(default)).Height, Parse(prepared.Text).GetGlobalTransaction().LockTime.Height);
        Assert.Null(await SendAsync(prepared, form));
        await MineAsync();
        var left = Assert.Single(Out.Values);
        Assert.Equal((prepared.Proof, wish.Target, "100000", 2_820, coin),
            (left.Proof, left.Place, left.Units, left.FeeSat, left.Inputs.Single()));
        Assert.Null(await SendAsync(prepared, form));
        Assert.Null(await SendAsync(await PrepareAsync(Wish(390_000))));
    }

    [Fact]
    public async Task Coins_of_the_other_account_of_other_payouts_and_of_no_block_are_not_chosen()
    {
        await FundAsync(500_000, Branch.Capital);
        var reserved = new HashSet<string> { await FundAsync(500_000) };
        var waiting = await Regtest.PayAsync(Address(Branch.Loans), 500_000);
        await PollUntilAsync(() => In.ContainsKey(waiting));
        Assert.Equal(Codes.InsufficientFunds, (await RefusalAsync(Wish(1_000) with { Reserved = reserved })).Code);
    }

    [Fact]
    public async Task A_higher_fee_spends_the_same_coin_and_adds_one_if_it_must()
    {
        var (small, large, wish) = (await FundAsync(102_300), await FundAsync(500_000), Wish(100_000));
        var first = await PrepareAsync(wish);
        await SendAsync(first);
        await PollUntilAsync(() => Out.ContainsKey(first.Proof));
        var second = await PrepareAsync(wish with { Replaces = first.Text, RaisesFee = true });
        Assert.Equal([small, large], second.Inputs);
        Assert.Null(await SendAsync(second));
        Assert.Equal("NOT_RELAYED", await SendAsync(first));
        await MineAsync();
        Assert.Equal("INPUTS_SPENT", await SendAsync(first));
        Assert.Equal((true, 1), (Out[first.Proof].IsGone, Out[second.Proof].Confirmations));
    }

    [Fact]
    public async Task A_move_between_the_two_accounts_is_own_money_and_nothing_leaves()
    {
        await FundAsync(500_000, Branch.Capital);
        var move = await PrepareAsync(Wish(100_000) with { Target = Address(Branch.Loans, 1), IsCapital = true });
        await SendAsync(move);
        await MineAsync();
        Assert.True(In[move.Proof].IsOwn);
        Assert.True(Out.Values.Single() is { Place: "", Units: "0", Inputs: [_] });
    }

    [Fact]
    public async Task A_coin_from_before_the_watching_is_spent_and_seen_to_leave_but_never_arrives()
    {
        await FundAsync(102_300, Branch.LoansChange, number: 700);
        await MineAsync(7);
        Tap.Answer("scantxoutset", """{"error":{"code":-8,"message":"Scan already in progress"}}""", 500);
        Restart(searches: true);
        await PollUntilAsync(() => Tap.Calls.Count(call => call == "scantxoutset start") > 1);
        Tap.Reset();
        await PollUntilAsync(() => Cursor!.EndsWith("/1", StringComparison.Ordinal));
        Restart(searches: true);
        Assert.Equal(Address(Branch.LoansChange), await ChangeAsync(reserved: 0));
        var prepared = await PrepareAsync(Wish(100_000));
        Assert.NotNull(Parse(prepared.Text).Inputs[0].NonWitnessUtxo);
        await SendAsync(prepared);
        await MineAsync();
        Assert.Equal(2_300, Out[prepared.Proof].FeeSat);
        Assert.Empty(In);
    }

    [Fact]
    public async Task Change_stays_within_the_wallets_gap_however_many_payouts_are_abandoned()
    {
        await FundAsync(500_000, Branch.LoansChange, number: 1);
        for (var open = 0; open < 25; open++)
            Assert.InRange(Places[await ChangeAsync(open)].Number, 2, 6);
    }

    [Theory]
    [InlineData("""{"feerate":0.00010001}""", 11 * 141)]
    [InlineData("""{"errors":["Insufficient data or no feerate found"]}""", null)]
    [InlineData("""{"feerate":-1}""", null)]
    [InlineData("""{"feerate":0.009}""", null)]
    [InlineData("""{"feerate":1e300}""", null)]
    public async Task Without_a_sane_estimate_the_admin_names_the_fee_rate(string estimate, int? fee)
    {
        await FundAsync(9_000_000);
        Tap.Answer("estimatesmartfee", $$"""{"result":{{estimate}}}""");
        var wish = Wish(8_000_000) with { FeeRate = null };
        if (fee is null) Assert.Equal("feeRate", (await RefusalAsync(wish)).Field);
        else Assert.Equal(fee.Value, (await PrepareAsync(wish)).FeeSat);
    }

    [Fact]
    public async Task After_a_restore_it_says_that_a_payment_waits_which_it_has_not_read()
    {
        await FundAsync(500_000);
        Tap.Stall("getrawmempool");
        Tap.Stall("getrawtransaction");
        await SendAsync(await PrepareAsync(Wish(100_000)));
        var watch = new Watch(Cursor, Since, Places) { RestoredFrom = DateTimeOffset.UnixEpoch };
        Assert.True(await Watcher.WatchAsync(watch, default) is { HasUnreadSpends: true, News: [] });
        await Regtest.MineAsync();
        Assert.True(await Watcher.WatchAsync(watch, default) is { HasUnreadSpends: false, News: [_, ..] });
    }

    private async Task<string> ChangeAsync(int reserved)
    {
        var wish = Wish(1_000) with { Reserved = Enumerable.Range(0, reserved).Select(at => $"{at}").ToHashSet() };
        var change = Parse((await PrepareAsync(wish)).Text).Outputs.Single(output => output.HDKeyPaths.Count == 1);
        return Chain.Network.AddressOf(change.ScriptPubKey)!;
    }

    private PSBT Parse(string text) => PSBT.Parse(text, Chain.Network.Rules());
}
