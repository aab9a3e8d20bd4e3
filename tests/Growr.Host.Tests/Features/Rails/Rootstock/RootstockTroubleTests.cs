using System.Text.Json.Nodes;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Node.Running;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

[Requires(Need.Node)]
public sealed class RootstockTroubleTests(Anvil anvil) : ChainBench(anvil)
{
    private const string OtherHash = "0x1111111111111111111111111111111111111111111111111111111111111111";

    [Theory]
    [InlineData("eth_getLogs", "blockHash", OtherHash, "do not fit")]
    [InlineData("eth_getTransactionReceipt", "blockHash", OtherHash, "do not fit")]
    [InlineData("eth_getBlockByHash", "hash", OtherHash, "do not fit")]
    [InlineData("eth_getBlockByNumber", "parentHash", OtherHash, "do not fit")]
    [InlineData("eth_getBlockByNumber", "number", "0x1", "behind")]
    [InlineData("eth_getBlockByNumber", "timestamp", OtherHash, "no usable answer")]
    [InlineData("eth_getTransactionReceipt", "status", null, "no usable answer")]
    public async Task A_wrong_answer_waits_and_loses_nothing(string method, string field, string? value, string why)
    {
        await Peer.TransferAsync(Place, 1);
        await Peer.MineAsync();
        Lies[method] = result =>
        {
            (result is JsonArray list ? list[0]! : result)[field] = value;
            return result;
        };
        await WaitsAsync(why);
        Lies.Clear();
        Assert.Single(await PollAsync());
    }

    [Fact]
    public async Task Logs_that_a_chain_node_leaves_out_are_found_in_the_receipts()
    {
        await Peer.TransferAsync(Place, 1);
        Lies["eth_getLogs"] = _ => new JsonArray();
        Assert.Single(await PollAsync(1));
    }

    [Fact]
    public async Task A_chain_node_without_logs_is_connected_and_read()
    {
        RefusedMethod = "eth_getLogs";
        await ConnectAsync();
        await Peer.TransferAsync(Place, 250);
        Assert.Equal("250", Assert.Single(await PollAsync(1)).Units);
    }

    [Theory]
    [InlineData("eth_getBlockByHash")]
    [InlineData("eth_getTransactionReceipt")]
    [InlineData("eth_getBalance")]
    [InlineData("eth_getTransactionCount")]
    public async Task Connecting_names_a_needed_method_that_the_chain_node_refuses(string method)
    {
        RefusedMethod = method;
        Assert.Contains(method, (await Assert.ThrowsAsync<RefusedError>(ConnectAsync)).Message);
    }

    [Fact]
    public async Task Another_chain_an_old_tip_and_other_decimals_are_refused()
    {
        Lies["eth_chainId"] = _ => "0x1e";
        Restart(Peer.Settings);
        await WaitsAsync("is on chain 30, not on chain 33");
        Restart(Peer.Settings with { Chain = 30 });
        await WaitsAsync("behind");
        Lies.Clear();
        Restart(Peer.Settings with { Tokens = [new("DOC", Peer.Doc, 6)] });
        await WaitsAsync("does not have 6 decimals");
    }

    [Fact]
    public async Task A_chain_node_that_sends_too_much_or_stalls_is_given_up()
    {
        Proxy.Answer = (_, http) => http.Body.WriteAsync(new byte[RootstockRpc.BytesMax + 1]).AsTask();
        await WaitsAsync("sends too much");
        Proxy.Answer = (_, http) => http.WriteAsync("""{"error":{"code":-32601,"message":"no"}}""");
        await WaitsAsync("no usable answer");
        Proxy.Answer = (_, http) => Task.Delay(30_000, http.HttpContext.RequestAborted);
        Restart(Peer.Settings with { Within = TimeSpan.FromMilliseconds(100) });
        await WaitsAsync("too slow");
    }

    [Fact]
    public async Task Balances_that_cannot_be_read_hold_up_no_transfer_and_are_reported_until_they_can()
    {
        Lies["eth_getBalance"] = _ => "pruned";
        await PollAsync(71);
        await PollAsync();
        await Peer.TransferAsync(Place, 1);
        Assert.Single(await PollAsync(1));
        Assert.Contains("no earlier balances", Trouble);
        Lies.Clear();
        await PollAsync();
        Assert.Null(Trouble);
    }

    [Fact]
    public async Task An_outage_is_read_in_portions_and_a_reorganization_beyond_memory_stops_the_rail()
    {
        await Peer.TransferAsync(Place, 1);
        await Peer.MineAsync(60);
        await Peer.TransferAsync(Place, 2);
        await Peer.MineAsync(144);
        await Peer.TransferAsync(Place, 3);
        Assert.Equal(["1", "2", "3"], (await PollAsync(1)).Select(one => one.Units));
        await Peer.ReorganizeAsync(145);
        await WaitsAsync("more blocks than the node remembers");
    }

    private async Task ConnectAsync()
    {
        using var rail = new RootstockRail(Peer.Settings with { Rpc = Proxy.Url }, TimeProvider.System);
        await rail.CheckAsync(new Dictionary<string, string> { ["xpub"] = Anvil.Xpub }, default);
    }
}
