using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals.Forms;

[Collection(typeof(InBrowser))]
public sealed class FormsInBrowserTests(Chromium chromium)
{
    [Fact]
    public async Task A_refused_form_shows_its_field_and_Back_leads_to_it_again()
    {
        const string secret = ApiClient.Password;
        await using var inbox = await WebhookInbox.OpenAsync();
        await using var node = await PortalNode.StartAsync(usual => usual with { AsksLoopback = true });
        var (lender, inspector) = (await Lender.FoundAsync(node.Api.Gate), new Inspector(""));
        var invited = await lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = "grace@ahero.example" }));
        await using var admin = await Visitor.ComeAsync(chromium, node, "en", inspector, hasScripts: true);
        await admin.Page.GotoAsync($"join/{invited.Otp}");
        await admin.SendAsync("join", "contact=grace@ahero.example", $"secret={secret}", $"again={secret}");

        await admin.Page.GotoAsync("office/settings/days");
        await admin.SendAsync("holiday", "holiday=Jamhuri", "on=1999-12-12");
        await Microsoft.Playwright.Assertions.Expect(admin.Page.Locator("[name=on]")).ToBeFocusedAsync();
        await admin.FollowAsync("API keys");
        Assert.Equal(200, (await admin.Page.GoBackAsync())!.Status);
        await admin.SeesAsync("Add a holiday");

        await admin.FollowAsync("API keys");
        await admin.SendAsync("create", "name=Accounting");
        await admin.SendAsync("create", "rights-ReadLoans=yes", "rights-ReadPayments=yes");
        await admin.Page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await admin.Page.Locator("[data-copy]").First.ClickAsync();
        await admin.Page.GetByText("Copied").WaitForAsync();
        Assert.Equal(await admin.ReadAsync("[data-code]"),
            await admin.Page.EvaluateAsync<string>("navigator.clipboard.readText()"));

        var reports = admin.Page.Locator("header a[href='office/reports']");
        Assert.False(await reports.IsVisibleAsync());
        await admin.Page.Locator("header summary").PressAsync("Enter");
        Assert.True(await reports.IsVisibleAsync());

        await admin.Page.GotoAsync("office/settings/webhooks");
        await admin.SendAsync("create", $"url={inbox.Url}", "topics-Loans=yes");
        await admin.FollowAsync("Your data");
        var copy = await admin.Page.RunAndWaitForDownloadAsync(
            () => admin.Page.ClickAsync("[data-name=export] button"));
        Assert.Equal("organization.zip", copy.SuggestedFilename);
        Assert.Equal(404, await admin.GoAsync("login"));
        inspector.Report("forms");
    }
}
