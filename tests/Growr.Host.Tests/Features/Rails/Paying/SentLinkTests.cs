using System.Net;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails.Paying;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Features.Rails.Paying;

[Requires(Need.Node)]
public sealed class SentLinkTests(PostgresServer server)
{
    [Fact]
    public async Task A_borrower_gets_the_link_by_text_message_from_the_menu_and_from_the_agent()
    {
        await using var peer = await WalletPeer.StartAsync();
        var own = new IPEndPoint(IPAddress.Loopback, FreePort.Find());
        await using var house = await PhoneHouse.StartAsync(new()
        {
            Changed = usual => LightningHouse.WithLightning(usual) with { Http = own, PublicUrl = $"http://{own}" },
        });
        var office = await new WalletOffice(house.Lender, null!).WithProjectAsync();
        var (loan, member) = await office.LoanAsync();
        Assert.DoesNotContain("Bitcoin", (await house.DialAsync(member, "2", "1")).Screen);
        Assert.DoesNotContain("Bitcoin", (await house.DialAsync(house.Lender.Agent, "1", member.Phone, "9")).Screen);
        await ConnectAsync(office, peer);

        var phone = await house.DialAsync(member, "2", "2", "700");
        Assert.EndsWith("\n4 Bitcoin\n0 Back", phone.Screen);
        Assert.StartsWith("END You get a link by SMS", await phone.TypeAsync("4"));
        await OpensAsync("0.000007 BTC");

        var agent = await new Scene(new(), house.Portal, house.Lender).BrowserAsync(house.Lender.Agent.Caller);
        (await agent.DoAsync($"office/loans/{loan}", "link", "amount=800")).Says($"http://{own}/pay/");
        await OpensAsync("0.000008 BTC");

        phone = await house.DialAsync(house.Lender.Agent, "1", member.Phone, "900");
        Assert.Contains("\n2 Send Bitcoin link\n", phone.Screen);
        Assert.Contains("gets a link by SMS", await phone.TypeAsync("2"));
        await OpensAsync("0.000009 BTC");

        async Task OpensAsync(string asked)
        {
            var link = new Uri((await house.TextAsync(member, $"http://{own}/pay/")).Split(' ')[^1]);
            (await new PageClient(house.Portal.Pages).DoAsync(link.AbsolutePath, "quote")).Says(asked);
        }
    }

    [Fact]
    public async Task After_an_outage_a_link_that_takes_no_more_money_is_not_sent()
    {
        await using var peer = await WalletPeer.StartAsync();
        await using var house = await PhoneHouse.StartAsync(new()
        {
            Provider = null,
            Changed = usual => LightningHouse.WithLightning(usual) with { PublicUrl = "https://node.example" },
        });
        var office = await new WalletOffice(house.Lender, null!).WithProjectAsync();
        var (loan, member) = await office.LoanAsync();
        await ConnectAsync(office, peer);
        var link = new CreatePayLink(loan, office.Of(700), Send: true);

        await house.OutageAsync(() => office.DoAsync(link), () => Task.CompletedTask);
        Assert.Contains("/pay/", string.Concat(house.Inbox.Unread(member.Phone)));
        var owed = (await house.Lender.AskAsync(new GetPayoff(loan)))!.Amount;
        await house.OutageAsync(() => office.DoAsync(link),
            () => office.DoAsync(new AddRepayment(loan, owed, PaymentRail.Bank, "ALL1")));
        Assert.DoesNotContain("/pay/", string.Concat(house.Inbox.Unread(member.Phone)));
    }

    [Fact, Requires(Need.PostgreSql, Need.Deep)]
    public async Task A_link_is_answered_by_the_home_whichever_member_gets_it()
    {
        await using var peer = await WalletPeer.StartAsync();
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var home = await cluster.StartAsync(LightningHouse.WithLightning(cluster.Settings("home")));
        var office = await WalletOffice.FoundAsync(home.Api.Gate);
        await ConnectAsync(office, peer);
        var link = await office.DoAsync(new CreatePayLink((await office.LoanAsync()).Key, office.Of(700)));

        // This member may not reach the wallet, so an invoice can only come from the home.
        var door = await cluster.StartAsync(
            LightningHouse.WithLightning(cluster.Settings("door", MemberRoles.Gateway)) with { AsksLoopback = false });

        (await new PageClient(door.Api.Pages).DoAsync($"pay/{link.Code}", "quote")).Says("lnbcrt");
        Assert.NotNull((await door.Api.Gate.AskAsync(Caller.Public, new FindPayLink(link.Code))).Quote);
    }

    private static async Task ConnectAsync(WalletOffice office, WalletPeer peer) =>
        await office.ConnectAsync("LIGHTNING", new() { ["connection"] = (await peer.WalletAsync()).Connection });
}
