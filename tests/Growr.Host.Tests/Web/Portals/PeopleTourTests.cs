using static Growr.Host.Tests.Web.Portals.ImportedOffice;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The states of the pages about people to which no link leads.</summary>
[Collection(typeof(InBrowser))]
public sealed class PeopleTourTests(Chromium chromium, Features.Loans.LendingHouse house)
{
    [Fact]
    public async Task Questions_previews_and_search_results_are_sound_pages()
    {
        var (office, inspector) = (await OpenAsync(house, "Toured"), new Inspector(""));
        await house.MemberAsync("ORIGINATOR_AGENT", "+254714920001", "Wanjiru Maina", office.Api);
        await house.MemberAsync("BORROWER", "+254714920002", "Rose Auma", office.Api);
        var browser = await chromium.Browser.NewContextAsync(
            new() { BaseURL = new Uri(office.Api.Endpoint, "/").AbsoluteUri });
        await using var admin = new Visitor(await browser.NewPageAsync(), WordsTests.In("en"), inspector);
        await admin.Page.GotoAsync("sign-in");
        await admin.Page.EvaluateAsync("token => { document.cookie = `__Host-growr=${token}; Secure; Path=/` }",
            office.Api.Token);

        await admin.GoAsync(Loans);
        var list = List("loans-total-row").Replace("Interest owed", "Total interest").Replace("M-003", "M-030");
        await admin.SendAsync("import", $"file={list}", "on=2025-12-27");
        await admin.Page.GetByLabel("The interest that is still owed.").CheckAsync();
        await admin.SendAsync("answer");
        await admin.SendAsync("take");
        await admin.SeesAsync("2 loans of this list are here now. 1 row was left out.");
        await admin.GoAsync("office/people");
        await admin.Page.GetByLabel("Peter Kamau").CheckAsync();
        await admin.SendAsync("give");
        await admin.SeesAsync("Wanjiru Maina now visits 1 borrower.");
        await admin.FollowAsync("Rose Auma");
        await admin.FollowAsync("Enter identity and membership");
        await admin.Page.FillAsync("header [type=search]", "peter");
        await admin.LeaveByAsync(admin.Page.Locator("header [role=search] button"), "found");
        await admin.FollowAsync("Peter Kamau");
        inspector.Report("people");
    }
}
