using System.Text.Json.Nodes;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using NBitcoin;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

[Collection(typeof(OnRegtest))]
[Requires(Need.Chain, Need.Node)]
public sealed class BadChainNodeTests(RegtestChain regtest, AdapterTables tables)
    : AdapterBench(regtest, tables), IClassFixture<AdapterTables>
{
    [Theory]
    [InlineData(Info, 503, "Work queue depth exceeded", ChainFault.Silent)]
    [InlineData(Info, 200, "<html>", ChainFault.Unreadable)]
    [InlineData(Info, 200, """{"result":[1]}""", ChainFault.Unreadable)]
    [InlineData(Info, 500, """{"error":{"code":-28,"message":"Loading block index"}}""", ChainFault.Behind)]
    [InlineData("getblock", 500, """{"error":{"code":-1,"message":"pruned data"}}""", ChainFault.Pruned)]
    [InlineData("getblock", 200, """{"result":"00ff"}""", ChainFault.BadBlock)]
    internal Task A_bad_answer_makes_a_payment_wait(string method, int status, string body, ChainFault why)
    {
        Tap.Answer(method, body, status);
        return OnlyWaitsAsync(why);
    }

    [Theory]
    [InlineData("chain", "\"main\"", ChainFault.OtherNetwork)]
    [InlineData("initialblockdownload", "true", ChainFault.Behind)]
    [InlineData("headers", "900000", ChainFault.Behind)]
    internal Task A_node_on_another_network_or_still_syncing_is_not_read(string name, string value, ChainFault why)
    {
        Tap.Changes[Info] = answer => answer["result"]![name] = JsonNode.Parse(value);
        return OnlyWaitsAsync(why);
    }

    [Theory]
    [InlineData("header")]
    [InlineData("amount")]
    [InlineData("witness")]
    public Task A_block_that_does_not_fit_its_hash_is_not_believed(string changed)
    {
        Tap.Changes["getblock"] = answer =>
        {
            var block = Block.Parse((string)answer["result"]!, Chain.Network.Rules());
            if (changed == "header") block.Header.Nonce++;
            if (changed == "amount") block.Transactions[0].Outputs[0].Value = Money.Coins(99);
            if (changed == "witness") block.Transactions[1].Inputs[0].WitScript = WitScript.Empty;
            answer["result"] = Convert.ToHexString(block.ToBytes());
        };
        return OnlyWaitsAsync(ChainFault.BadBlock);
    }

    [Theory]
    [InlineData("sendrawtransaction", 404, true)]
    [InlineData("gettxout", 403, true)]
    [InlineData("scantxoutset", 404, false)]
    public async Task Connecting_finds_a_method_that_is_forbidden_or_missing(string method, int status, bool matters)
    {
        Tap.Answer(method, """{"error":{"code":-32601}}""", status);
        Assert.Equal(matters ? method : null, await Chain.RefusedMethodAsync(default));
    }

    [Fact]
    public Task An_answer_of_too_many_megabytes_is_not_read()
    {
        Tap.Changes[Info] = answer => answer["more"] = new string('a', BitcoinRpc.AnswerBytesMax);
        return OnlyWaitsAsync(ChainFault.Unreadable);
    }

    [Fact]
    public async Task A_node_that_lacks_the_last_blocks_takes_no_money_back()
    {
        var earlier = await Regtest.AskAsync(Info);
        await FundAsync(70_000);
        Tap.Answer(Info, $$"""{"result":{{earlier}}}""");
        await WaitsForAsync(ChainFault.Behind);
    }

    [Fact]
    public async Task The_main_network_is_known_by_its_first_block_and_must_have_recent_ones()
    {
        var clock = new FakeTimeProvider(TimeProvider.System.GetUtcNow().AddHours(7));
        var main = new BitcoinChain(Chain.Rpc, BitcoinNetwork.Main, clock, NullLogger.Instance);
        Tap.Changes[Info] = answer => answer["result"]!["chain"] = "main";
        Assert.Equal(ChainFault.OtherNetwork, await FaultAsync(() => main.TipAsync(default)));
        Tap.Changes["getblockhash"] = answer => answer["result"] = $"{NBitcoin.Network.Main.GenesisHash}";
        Assert.Equal(ChainFault.Behind, await FaultAsync(() => main.TipAsync(default)));
    }

    [Fact]
    public async Task A_node_that_stalls_or_refuses_the_password_is_given_up()
    {
        Tap.Stall(Info);
        Assert.Equal(
            ChainFault.Silent, await FaultAsync(() => Chain.Rpc.CallAsync(Info, [], TimeSpan.FromTicks(1), default)));
        using var wrong = new BitcoinRpc(Regtest.Settings with { Auth = "x:mistyped" });
        Assert.Equal(ChainFault.Unauthorized, await FaultAsync(() => wrong.AskAsync(Info, [], default)));
        Assert.DoesNotContain(RegtestChain.Password, $"{Regtest.Settings}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_huge_mempool_that_is_slow_to_read_does_not_delay_a_block()
    {
        var ids = Enumerable.Range(0, 100_000).Select(id => $"\"{id:x64}\"");
        Tap.Answer("getrawmempool", $$"""{"result":[{{string.Join(',', ids)}}]}""");
        Tap.Stall("getrawtransaction");
        var proof = await FundAsync(70_000).WaitAsync(Chain.Rpc.Within / 2);
        await PollUntilAsync(() => Tap.Calls.Contains($"getrawtransaction {0:x64}"));
        await MineAsync().WaitAsync(Chain.Rpc.Within / 2);
        Assert.Equal(2, In[proof].Confirmations);
    }

    [Fact]
    public async Task Reading_again_does_not_wait_for_pruned_blocks_that_were_read_once()
    {
        var oldest = (await Chain.TipAsync(default)).Height;
        Tap.Changes[Info] = answer => (answer["result"]!["pruned"], answer["result"]!["pruneheight"]) = (true, oldest);
        Tap.Answer("getblock", """{"error":{"code":-1}}""", 500);
        (Cursor, Since) = (null, DateTimeOffset.UnixEpoch);
        Assert.Empty(await PollAsync());
    }

    [Fact]
    public async Task Blocks_that_were_pruned_unread_are_passed_by_the_coins_that_came_and_went()
    {
        // An organization that returns to a cluster member finds its adapter there, but has more addresses by then.
        Restart();
        Cursor = (await Watcher.WatchAsync(new(Cursor, Since, Places.Take(1).ToDictionary()), default))!.Cursor;
        var spent = await FundAsync(102_300);
        var waiting = await Regtest.PayAsync(Address(Branch.Capital, 1), 60_000);
        await PollUntilAsync(() => In.ContainsKey(waiting));
        await SendAsync(await PrepareAsync(Wish(100_000)));
        var unseen = await Regtest.PayAsync(Address(Branch.Loans, 2), 70_000);
        await Regtest.MineAsync(6);
        var later = await Regtest.PayAsync(Address(Branch.Capital, 3), 80_000);
        await Regtest.MineAsync();
        var oldest = (await Chain.TipAsync(default)).Height;
        Tap.Changes[Info] = answer => (answer["result"]!["pruned"], answer["result"]!["pruneheight"]) = (true, oldest);

        await Wait.UntilAsync(async () => await Record.ExceptionAsync(PollAsync) is not RailTroubleException);

        Assert.Equal([("60000", 7, false), ("70000", 7, true), ("80000", 1, false)],
            new[] { In[waiting], In[unseen], In[later] }.Select(one => (one.Units, one.Confirmations, one.IsUnsure)));
        Assert.Equal([spent], Out[$"wallet-{oldest - 1}-pruned"].Inputs);
        Assert.Null(await SendAsync(await PrepareAsync(Wish(10_000))));
        Cursor = null;
        Assert.Contains(await PollAsync(), one => one.Proof == unseen);
    }

    private async Task OnlyWaitsAsync(ChainFault why)
    {
        var proof = await Regtest.PayAsync(Address(Branch.Capital), 70_000);
        await Regtest.MineAsync();
        await WaitsForAsync(why);
        Tap.Reset();
        Assert.Equal(proof, Assert.Single(await PollAsync()).Proof);
    }

    private static async Task<ChainFault> FaultAsync(Func<Task> call) =>
        (await Assert.ThrowsAsync<ChainException>(call)).Fault;

    private const string Info = "getblockchaininfo";
}
