using Growr.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;

namespace Growr.Host.Tests.Web.Portals;

[Slow]
public sealed class OperatorPageTests
{
    private const string Guide = "node/guide", Phone = "+254722000111";

    [Fact]
    public async Task A_test_message_arrives_or_the_page_says_why_not()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var texts = await TextInbox.OpenAsync();
        await using var mail = new MailInbox();
        var delivery = new DeliverySettings(mail.Settings, new SmsSettings(texts.Url, null));
        await using var node = await PortalNode.StartAsync(usual => usual.With(delivery), clock: new TestClock());
        var scene = new Scene(walk, node, await Lender.FoundAsync(node.Api.Gate, texts.CodeAsync, hasProject: false));
        var host = await scene.OperatorAsync();
        await scene.SendAsync(host, Guide, "test");
        Assert.Matches("(?s)To: kofi@node.example.*this is a test message", await mail.NextAsync());
        await scene.SendAsync(host, Guide, "test", $"contact={Phone}");
        Assert.Equal("Growr: this is a test message.", await texts.NextAsync(Phone));

        texts.IsAway = true;
        var browser = await scene.BrowserAsync(host);
        (await browser.PostAsync(Guide, "test", $"contact={Phone}")).Says("The test message has failed: ");
        await walk.AtAsync(new(node.Pages), "forgot");
    }

    [Fact]
    public async Task Organizations_show_their_size_and_their_last_activity()
    {
        await using var node = await PortalNode.StartAsync();
        var idle = await Lender.FoundAsync(node.Api.Gate, hasProject: false);
        var busy = await Lender.FoundAsync(node.Api.Gate, number: 1, hasProject: false);
        await node.PassAsync(1);
        await busy.InviteAsync("Mary Akoth");
        await busy.InviteAsync("Rose Auma");
        var scene = new Scene(new(), node, idle);

        var page = await (await scene.BrowserAsync(await scene.OperatorAsync())).GetAsync("node/organizations");

        page.Reads("Borrowers Staff Last activity", " 0 1 12 Jan 2026");
        page.Reads(" 2 1 13 Jan 2026");
    }
}
