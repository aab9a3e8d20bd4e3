using Growr.Host.Tests.Web.Portals;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Features.Nostr;

[Slow, Collection(typeof(InBrowser)), Requires(Need.Browser, Need.Node, Need.Deep)]
public sealed class NostrPagesTests(Chromium chromium, NostrHouse house) : IClassFixture<NostrHouse>
{
    [Fact]
    public async Task An_admin_writes_a_post_and_givers_read_it()
    {
        var (project, inspector) = (await NostrProject.TakingGiftsAsync(house), new Inspector(""));
        await project.Wallet.SettleAsync(await project.InvoiceAsync(2_100));
        await using var admin = await Visitor.ComeAsync(chromium, house.Portal, "en", inspector, hasScripts: true);
        await admin.Page.Context.AddCookiesAsync((await project.OfficeAsync()).Cookies.Select(one =>
            new Cookie { Name = one.Key, Value = one.Value, Domain = "127.0.0.1", Path = "/", Secure = true }));
        await admin.GoAsync($"office/projects/{project.Key}/posts");
        await admin.SendAsync("post", "text=Juma has sold the first honey.");
        await admin.IsRefusedAsync("text");
        await admin.SendAsync("post", "text=The first honey is sold.\nTwelve more hives follow in May.");
        await project.RestAsync();

        await using var giver = await Visitor.ComeAsync(chromium, house.Portal, "en", inspector, hasScripts: true);
        await giver.GoAsync($"impact/projects/{project.Key}");
        await giver.FollowAsync("Follow or give");
        Assert.Contains("The first honey is sold.", await giver.TextAsync());
        Assert.Contains($"{project.Name}@coop.example", await giver.TextAsync());
        inspector.Report("nostr");
    }
}
