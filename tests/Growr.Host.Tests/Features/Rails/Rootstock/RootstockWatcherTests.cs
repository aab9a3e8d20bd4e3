using Growr.Features.Rails.Providers.Rootstock;
using Growr.Features.Rails.Watching;
using static Growr.Host.Tests.Features.Rails.Rootstock.Anvil;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

[Requires(Need.Node)]
public sealed class RootstockWatcherTests(Anvil anvil) : ChainBench(anvil)
{
    [Fact]
    public void Addresses_are_those_that_anvil_derives() =>
        Assert.Equal(Peer.Accounts, Enumerable.Range(0, 80).Select(new RootstockKey(Xpub).AddressAt));

    [Fact]
    public async Task A_payment_is_told_until_it_has_twelve_confirmations()
    {
        var (token, coin) = (await Peer.TransferAsync(Place, 25 * One), await Peer.SendAsync(Place, One));
        Assert.Equal([($"{token}:0", "DOC", $"{25 * One}", 1, false), ($"{coin}:rbtc", "RBTC", $"{One}", 1, false)],
            (await PollAsync(1)).Select(one => (one.Proof, one.Token, one.Units, one.Confirmations, one.IsUnsure)));
        Assert.Empty(await PollAsync());
        Assert.Equal([12, 12], (await PollAsync(11)).Select(one => one.Confirmations));
        Assert.Empty(await PollAsync(1));
    }

    [Fact]
    public async Task A_transfer_keeps_its_proof_when_a_reorganization_changes_its_log_index()
    {
        var other = await Peer.FundAsync(NewAddress());
        var hash = await Peer.TransferAsync(Place, One);
        var proof = Assert.Single(await PollAsync(2)).Proof;
        var signed = await Peer.AskAsync("eth_getRawTransactionByHash", hash);
        await Peer.ReorganizeAsync(2);
        await Peer.TransferAsync(NewAddress(), 1, other);
        await Peer.AskAsync("eth_sendRawTransaction", signed!);
        var again = Assert.Single(await PollAsync(1));
        Assert.Equal((proof, 1, "0x1"), (again.Proof, again.Confirmations, await Peer.LogIndexAsync(hash)));
        await Peer.ReorganizeAsync(1);
        Assert.True(Assert.Single(await PollAsync()).IsGone);
    }

    [Fact]
    public async Task A_token_with_our_symbol_and_another_contract_is_no_money_in_either_direction()
    {
        await Peer.FundAsync(Office);
        await PollAsync(11);
        await Peer.TransferAsync(Place, One, token: Peer.FalseDoc);
        await Peer.TransferAsync(Office, One, token: Peer.FalseDoc);
        await Peer.TransferAsync(NewAddress(), One, Office, Peer.FalseDoc);
        await Peer.TransferAsync(NewAddress(), One);
        await Peer.MineAsync();
        // Also from a chain node that ignores the filter.
        var all = await Peer.AskAsync("eth_getLogs", new { fromBlock = "latest" });
        Lies["eth_getLogs"] = _ => all!.DeepClone();
        Assert.EndsWith(Sighting.OnlyFee, Assert.Single(await PollAsync()).Proof, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_strangers_transfer_of_nothing_in_our_name_is_no_spend()
    {
        var hash = await Peer.SendAsync(Peer.Doc, 0, $"0x23b872dd{Word(Office)}{Word(NewAddress())}{Word(0)}");
        await Peer.TransferAsync(Place, 0);
        await Peer.SendAsync(Place, 0);
        Assert.Empty(await PollAsync(1));
        Assert.Equal("0x0", await Peer.LogIndexAsync(hash));
    }

    [Fact]
    public async Task The_value_of_a_failed_transaction_is_no_payment()
    {
        await Peer.AskAsync("anvil_setCode", Place, "0x60006000fd");
        await Peer.SendAsync(Place, One);
        Assert.Empty(await PollAsync(1));
        Assert.Equal(1, CountOf("eth_getTransactionReceipt"));
    }

    [Fact]
    public async Task Gas_and_collected_tokens_are_no_payments()
    {
        await Peer.FundAsync(Office);
        await Peer.FundAsync(Place);
        Assert.Equal(4, (await PollAsync(11)).Count);
        await Peer.SendAsync(Place, One / 100_000, from: Office);
        await Peer.TransferAsync(Office, One, Place);
        Assert.Equal([(true, "0"), (true, "0")], (await PollAsync(12)).Select(one => (one.IsOut, one.Units)));
        await Peer.SendAsync(Place, One / 100, from: Office);
        await Peer.SendAsync(Place, One / 100_000);
        Assert.Equal([(true, false), (false, true)],
            (await PollAsync(1)).Where(one => !one.IsOut).Select(one => (one.IsOwn, one.IsUnsure)));
    }

    [Fact]
    public async Task Each_transfer_out_of_the_wallet_is_told_but_none_of_a_typed_address()
    {
        var (target, typed) = (NewAddress(), await Peer.FundAsync(NewAddress()));
        await Peer.FundAsync(Office);
        await PollAsync(11);
        Places[typed] = default;
        foreach (var from in (string[])[Office, Office, typed])
            await Peer.TransferAsync(target, 7, from);
        await Peer.SendAsync(target, 7, from: Office);
        var news = await PollAsync(1);
        Assert.Equal(["DOC", "DOC", "RBTC"], news.DistinctBy(one => one.Proof).Select(one => one.Token));
        Assert.All(news, one => Assert.Equal((true, target, "7"), (one.IsOut, one.Place, one.Units)));
        Assert.Equal(2_100, news[^1].FeeSat);
    }

    [Fact]
    public async Task What_a_contract_sends_is_found_once_also_beside_other_payments_and_after_it_has_left()
    {
        var start = Cursor;
        await Peer.ForwardAsync(Place, 3 * One);
        await Peer.SendAsync(Place, One);
        await Peer.MineAsync(2);
        await Peer.SendAsync(Office, 3 * One, from: Place);
        await Peer.ForwardAsync(Place, 5);
        await Peer.MineAsync();
        // All that two fees leave, so the balance ends where it began.
        await Peer.SendAsync(Office, One + 5 - 42_000_000_000_000, from: Place);
        Assert.Equal($"{One}", Assert.Single(await PollAsync(70), one => !one.IsOut).Units);
        var found = await PollAsync();
        Assert.Equal([($"{3 * One}", true), ("5", true)], found.Select(one => (one.Units, one.IsUnsure)));
        Assert.Empty((await PollAsync(60)).Concat(await PollAsync()));
        Cursor = start;
        await PollAsync();
        Assert.Equal(found.Select(one => one.Proof), (await PollAsync()).Select(one => one.Proof));
    }

    [Fact]
    public async Task What_a_typed_address_that_is_a_contract_has_passed_on_is_found()
    {
        var wallet = NewAddress();
        Places[wallet] = new(Wallet: 0, Branch.Capital, 0);
        // It keeps what it gets, and sends all of it to the address in an input.
        await Peer.AskAsync("anvil_setCode", wallet, "0x36156014576000600060006000476000355af1005b00");
        await Peer.MineAsync(25);
        await Peer.ForwardAsync(wallet, 3 * One);
        await Peer.MineAsync();
        await Peer.SendAsync(wallet, 0, $"0x{Word(NewAddress())}");
        await PollAsync(70);
        Assert.Equal("0x0", $"{await Peer.AskAsync("eth_getBalance", wallet, "latest")}");

        var found = Assert.Single(await PollAsync());

        Assert.Equal(($"{3 * One}", true), (found.Units, found.IsUnsure));
    }

    [Fact]
    public async Task A_reorganization_takes_back_what_a_contract_has_sent_and_its_blocks_are_compared_again()
    {
        await Peer.MineAsync(59);
        await Peer.ForwardAsync(Place, One);
        await PollAsync(12);
        Assert.Single(await PollAsync());
        await Peer.AskAsync("anvil_rollback", 12);
        await Peer.ForwardAsync(Place, 2 * One);
        Assert.True(Assert.Single(await PollAsync(72)).IsGone);
        Assert.Equal($"{2 * One}", Assert.Single(await PollAsync()).Units);
    }

    [Fact]
    public async Task Many_addresses_cost_no_more_questions_and_a_block_is_read_once_for_all()
    {
        for (var number = 1; number <= 100_000; number++)
            Places[$"0x0000001{number:x33}"] = new(1, Branch.Capital, number);
        var start = Cursor;
        await Peer.TransferAsync(Place, One);
        await Peer.ForwardAsync($"0x0000001{51:x33}", One);
        Assert.Single(await PollAsync(1));
        Cursor = start;
        Assert.Single(await PollAsync());
        Assert.Equal((1, 1), (CountOf("eth_getBlockByHash"), CountOf("eth_getLogs")));
        await PollAsync(70);
        Assert.Empty((await PollAsync()).Concat(await PollAsync()));
        Assert.Equal(50, CountOf("eth_getBalance"));
        await PollAsync(1);
        Assert.Single(await PollAsync());
        Assert.InRange(Asked.Max(one => one.Length), 0, 300);
        Assert.InRange(Cursor!.Length, 0, 5_000);
    }

    [Fact]
    public async Task Without_a_cursor_reading_begins_shortly_before_the_given_time()
    {
        await Peer.TransferAsync(Place, 1);
        await Peer.MineAsync();
        await Peer.AskAsync("evm_increaseTime", 7200);
        await Peer.TransferAsync(Place, 2);
        (Since, Cursor) = ((await PollAsync(20))[^1].At!.Value, null);
        Assert.Equal("2", Assert.Single(await PollAsync()).Units);
    }
}
