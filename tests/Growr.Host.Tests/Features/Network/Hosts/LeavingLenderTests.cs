using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Watching;
using Growr.Host.Demo;
using Growr.Host.Tests.Backup.Leaving;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Hosts;

/// <summary>The steps of the manual on real nodes, while the former host goes on running its copy.</summary>
[Slow]
public sealed class LeavingLenderTests
{
    [Fact]
    public async Task Witness_and_fund_press_one_button_each_and_a_late_reader_finds_the_new_host()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.True(!walk.Faults.Any(), string.Join('\n', walk.Faults));
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        var clock = new DemoClock(TimeProvider.System.GetUtcNow());
        await using var mail = new MailInbox();
        await using var bucket = await TestBucket.OpenAsync();
        await using TestNode former = new(clock), next = new(clock), witness = new(clock), late = new(clock);
        var mails = false;
        await using TestNode fund = new(clock)
        {
            Changed = usual => mails ? usual.With(new DeliverySettings(mail.Settings, null)) : usual,
        };
        await witness.StartAsync(TestNetwork.Usual with { IsMirror = true, Trusted = [former.Did] });
        var lending = TestNetwork.Usual with { Join = [witness.Address], Witnesses = [witness.Did] };
        var host = await former.StartAsync(lending);
        await fund.StartAsync(TestNetwork.Trusting(witness.Node));
        var office = await Office.OpenAsync(await former.OperatorAsync(), () => host.Public, clock);
        var @operator = await new Account(() => fund.Public, "operator@node.example", clock)
            .SecureAsync(await fund.OperatorAsync());
        var investor = await Office.InvestorAsync(await @operator.ClientAsync(), () => fund.Public, clock);
        var deal = await (await office.OfferAsync(investor)).GoAsync(Move.Request, Move.Countersign);
        var second = await office.OfferAsync(investor, name: "Solar pumps");
        await office.DeskAt(former.Gate).SendCopiesAsync(bucket.Setting);
        // The former host invents a payment and a repayment, which the copy lacks.
        var invented = (await deal.PayAsync("fund", 3000)).GetProperty("row").Text("key");
        await deal.PayAsync("refund", 2000);
        await deal.UntilAsync(() => deal.Seen.GetProperty("repaidPrincipal").Text("amount") == "2000.00");
        await fund.StopAsync();
        mails = true;
        clock.Advance(TimeSpan.FromMinutes(1));
        await fund.StartAsync();

        await bucket.RestoreAsync(next.DataFolder);
        host = await next.StartAsync(lending);
        var manager = PageClient.Of(await office.Admin.ClientAsync());
        Assert.Contains("office/settings/letter", FormWalk.LinksIn(await manager.GetAsync("office")));
        var letter = await walk.AtAsync(manager, "office/settings/letter");
        Assert.All([deal.Lender, next.Node.Did()], letter.Says);

        var (nodeDid, atWitness) = (next.Node.Did(), PageClient.Of(await witness.OperatorAsync()));
        await atWitness.DoAsync("node/network", "trust", $"did={nodeDid}");
        await Wait.ForAsync(() => atWitness.GetAsync("node/network"), page => page.Text.Contains("Two hosts claim"));
        await atWitness.DoAsync("node/network", $"host:{deal.Lender}");

        await deal.UntilAsync(() => deal.Warnings.Contains("OTHER_HOST"));
        Assert.Equal(JsonValueKind.Null, deal.Seen.GetProperty("payTo").ValueKind);
        Assert.Equal(Codes.IllegalState, await investor.RefusalAsync("requestRemoteInvitation", second.Asking));
        await investor.DoAsync("changeRemoteDetails",
            $"id: \"{deal.Id}\", password: \"{ApiClient.Password}\", contact: \"desk@heron.example\"");
        await ReadsAsync("Pay nothing until");
        var atFund = PageClient.Of(await @operator.ClientAsync());
        await Wait.ForAsync(() => atFund.GetAsync("node/network"), page => page.Text.Contains("Two hosts claim"));
        (await atFund.GetAsync("node")).Says("Check which host a lender has");
        var card = await walk.AtAsync(atFund, "node/network");
        Assert.All([deal.Lender, nodeDid, "A witness follows it at"], card.Says);
        Assert.Equal(former.Did, await HostAtAsync(fund));
        await RefusesAsync(witness.Did, nodeDid, "Check that the letter is from");
        await RefusesAsync(deal.Lender, $"{nodeDid[..^1]}0", "Compare it with the lender's letter");
        await RefusesAsync(deal.Lender, witness.Did, "Check that both DIDs");
        (await atFund.PostAsync("node/network", "trust", $"did={deal.Lender}")).Says("Give the DID of its host");
        await deal.LookAsync();
        Assert.Equal("CHANGE_DETAILS", deal.Seen.Text("waitingStep"));

        await atFund.DoAsync("node/network", $"host:{deal.Lender}");
        await ReadsAsync("has a new host");
        await deal.UntilAsync(() => deal.Warnings.Contains("BEHIND") && deal.Seen.Text("waitingStep") is null);
        var pages = PageClient.Of(await investor.ClientAsync());
        Assert.All(["Newer signatures of the former host do not count.", "or made by the former host"],
            (await pages.GetAsync($"invest/remote/{deal.Id}")).Says);
        (await pages.GetAsync($"invest/remote/{deal.Id}/receipts/{invented}")).Says("does not have this receipt");
        var ledger = await investor.AskAsync(
            $"remoteIntent(id: \"{deal.Id}\") {{ ledger {{ items {{ fundingKey }} }} }}");
        foreach (var item in ledger.GetProperty("ledger").GetProperty("items").EnumerateArray())
            await pages.DoAsync($"invest/remote/{deal.Id}", $"agree:{item.Text("fundingKey")}");
        await deal.UntilAsync(() => !deal.Warnings.Contains("BEHIND"));
        Assert.Empty(deal.Seen.GetProperty("receipts").EnumerateArray());
        Assert.Equal(JsonValueKind.Object, deal.Seen.GetProperty("payTo").ValueKind);
        await second.GoAsync(Move.Request, Move.Approve);

        // The fund's undo wins although its witness names the new host, and so does the undo of that.
        foreach (var chosen in (string[])[former.Did, nodeDid])
        {
            await atFund.DoAsync("node/network", $"host:{deal.Lender}");
            await fund.Gate.Get<HostChanges>().FollowAsync();
            Assert.Equal(chosen, await HostAtAsync(fund));
        }

        await late.StartAsync(TestNetwork.Trusting(witness.Node));
        await Wait.UntilAsync(async () => await late.Public.ListAsync("networkOrganizations", "nodeDid") is [var at]
            && at == nodeDid);
        foreach (var node in (TestNode[])[witness, fund, late])
            await Wait.ForAsync(() => node.Gate.AskAsync(Caller.Public, new GetReputation(deal.Lender)),
                record => record?.Warnings is [LenderWarning.Restarted]);
        Assert.NotNull((await late.Gate.Get<KnownOrganizations>().FindAsync(deal.Lender))!.Manifest.MovedAt);
        Assert.Empty(string.Concat(new[] { next, witness, fund, late }.Select(node => node.Log.Errors)));

        async Task<string> HostAtAsync(TestNode node) =>
            (await node.Gate.Get<KnownOrganizations>().FindAsync(deal.Lender))!.Node.Did;

        async Task ReadsAsync(string subject)
        {
            // Other letters may come first.
            while (!(await mail.NextAsync()).Contains(subject, StringComparison.Ordinal)) { }
        }

        async Task RefusesAsync(string lender, string node, string advice)
        {
            var by = new Caller(Role.NodeOperator, new("operator"), MembershipRules.Node, "test");
            var refused = await Assert.ThrowsAsync<RefusedError>(
                () => fund.Gate.DoAsync(by, Ids.NewRandom(), new AcceptNewHost(lender, node)));
            Assert.Contains(advice, refused.Refusal.Message, StringComparison.Ordinal);
        }
    }
}
