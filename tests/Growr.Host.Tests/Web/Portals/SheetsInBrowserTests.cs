using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Jobs;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals;

[Collection(typeof(InBrowser))]
public sealed class SheetsInBrowserTests(Chromium chromium)
{
    [Fact]
    public async Task One_tap_fills_a_line_the_paper_has_its_boxes_and_all_pages_fit_a_phone()
    {
        const string secret = ApiClient.Password;
        await using var node = await PortalNode.StartAsync();
        var meeting = await Meeting.GatherAsync(await Lender.FoundAsync(node.Api.Gate));
        var (lender, inspector) = (meeting.Lender, new Inspector("Tuesday Halima Njeri Juma Omondi Grace"));
        await node.PassAsync(days: 7);
        var invited = await lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = "grace@ahero.example" }));
        await using var admin = await Visitor.ComeAsync(chromium, node, "en", inspector, hasScripts: true);
        await admin.Page.GotoAsync($"join/{invited.Otp}");
        await admin.SendAsync("join", "contact=grace@ahero.example", $"secret={secret}", $"again={secret}");

        await admin.GoAsync($"office/groups/{meeting.Group.Id}");
        await admin.GoAsync($"office/round?agent={meeting.Agent.User}");
        await admin.SendAsync("sheets");
        var sheet = await meeting.OpenAsync();
        await admin.GoAsync($"office/sheets/{sheet.Id}");
        var box = admin.Page.Locator($"[name='paid.{meeting.Loans[0]}']");
        await admin.Page.EmulateMediaAsync(new() { Media = Media.Print });
        await Assertions.Expect(box).ToBeVisibleAsync();
        await admin.Page.SetViewportSizeAsync(680, 500);
        if (Environment.GetEnvironmentVariable("SCREENSHOTS") is { Length: > 0 } folder)
            await admin.Page.ScreenshotAsync(new() { Path = Path.Combine(folder, "sheet-printed.png") });
        await admin.Page.EmulateMediaAsync(new() { Media = Media.Null });

        await Assertions.Expect(box).ToHaveValueAsync("");
        await admin.Page.Locator("[data-fill]").First.ClickAsync();
        await Assertions.Expect(box).ToHaveValueAsync("550.00");

        await meeting.SendAsync(sheet, 550, 300, 0);
        await lender.DoAsync(new DepositCash(Lender.Kes("100"), "SLIP-1"), meeting.Agent);
        await lender.DoAsync(new CorrectSheet(sheet.Id, meeting.Loans[2], Lender.Kes("550"), "It is signed."));
        await node.Node.IdleAsync();
        foreach (var place in (string[])[$"sheets/{sheet.Id}", "groups", "money/agents", "inbox"])
            Assert.Equal(200, await admin.GoAsync($"office/{place}"));
        inspector.Report("sheets");
    }
}
