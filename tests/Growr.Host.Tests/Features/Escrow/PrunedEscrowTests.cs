using Growr.Features.Investing;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Microsoft.AspNetCore.Http;
using static Growr.Features.Investing.EscrowParty;

namespace Growr.Host.Tests.Features.Escrow;

[Collection(typeof(OnRegtest))]
[Requires(Need.Chain, Need.Node)]
public sealed class PrunedEscrowTests(RegtestChain regtest)
{
    [Fact]
    public async Task After_pruned_blocks_a_deposit_that_left_is_gone_and_one_that_came_can_be_claimed()
    {
        var tap = new RpcTap();
        using var http = new HttpClient(tap);
        await using var proxy = await WebhookInbox.OpenAsync();
        proxy.Answer = (heard, response) => PassOnAsync(http, heard.Body, response);
        await using var house = new BitcoinHouse(regtest) { Rpc = proxy.Url };
        var deal = await EscrowDeal.MakeAsync(regtest, await house.OfficeAsync());
        await deal.CountersignAsync();
        var address = (await deal.DepositAsync(50_000)).Address;
        var refund = await deal.OutsideAsync(await deal.RefundAsync(isEarly: true), null, Investor, Arbiter);

        tap.Answer("getblockchaininfo", "", 503);
        await deal.MineAsync(0);
        await regtest.AskAsync("sendrawtransaction", refund);
        await regtest.PayAsync(address, 110_000);
        await regtest.MineAsync(2);
        var oldest = (await regtest.AskAsync("getblockcount")).GetInt32();
        tap.Changes["getblockchaininfo"] =
            answer => (answer["result"]!["pruned"], answer["result"]!["pruneheight"]) = (true, oldest);
        tap.Answers.Clear();
        await Wait.UntilAsync(async () => (await deal.MineAsync(0)).Trouble is null
            && (await deal.Office.RailAsync(BitcoinHouse.Rail)).Refusals.IsEmpty);

        Assert.Equal(
            [EscrowFate.SpentUnseen, EscrowFate.Held], (await deal.MineAsync(0)).Deposits.Select(one => one.Fate));
        await deal.SignAsync(await deal.ClaimAsync(), Investor, Organization);
        await deal.MineAsync(3);
        Assert.Equal(deal.Office.Of(100_000), await deal.FundedAsync());
    }

    private async Task PassOnAsync(HttpClient http, string body, HttpResponse response)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, regtest.Settings.Rpc);
        request.Content = new StringContent(body);
        request.Headers.Add("Authorization", $"{response.HttpContext.Request.Headers.Authorization}");
        using var answer = await http.SendAsync(request);
        response.StatusCode = (int)answer.StatusCode;
        await answer.Content.CopyToAsync(response.Body);
    }
}
