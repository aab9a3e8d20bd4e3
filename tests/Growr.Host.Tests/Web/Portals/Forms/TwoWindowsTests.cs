using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals.Forms;

[Collection(typeof(InBrowser))]
public sealed class TwoWindowsTests(Chromium chromium)
{
    [Fact]
    public async Task Saving_again_after_a_conflict_keeps_what_the_other_window_has_saved()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Lender.FoundAsync(node.Api.Gate);
        var inspector = new Inspector("");
        await lender.KeepFilesAsync();
        var member = await lender.BorrowerAsync();
        var session = await (await new Scene(new(), node, lender).OpenAsync()).BrowserAsync();
        await using var first = await Visitor.AsAsync(chromium, session, inspector);
        await using var second = await Visitor.AsAsync(chromium, session, inspector);

        await OpenAsync($"office/people/{member.Id}/file?reason=Visit");
        await first.SendAsync("details", "idNumber=28417735", "birthDate=1984-07-19", "address=Plot 9");
        await second.SendAsync("details", "address=Plot 19", "nextOfKin=Otieno");
        await second.SeesAsync("ID number: Somebody has changed this from – to 28417735.");
        await second.SeesAsync("from – to Plot 9. Saving again replaces that with your entry.");
        await second.SendAsync("details");
        Assert.Equal(
            new() { IdNumber = "28417735", BirthDate = new(1984, 7, 19), Address = "Plot 19", NextOfKin = "Otieno" },
            (await lender.FileAsync(member.Id)).Details);

        await OpenAsync($"office/projects/{lender.Project}/edit/eligibility");
        await first.SendAsync("kinds", "kyc=yes", "minAge=21");
        // A refusal for another reason also brings the form back with the new version.
        await second.SendAsync("kinds", "community-membership-days=0");
        await second.SeesAsync("Identity: Somebody has changed this from No to Yes.");
        await second.SendAsync("kinds", "community-membership-days=90");
        await second.SeesAsync("The criteria are saved.");
        Assert.Equal(["21", "90"], [await ValueAsync("minAge"), await ValueAsync("community-membership-days")]);
        Assert.True(await second.Page.IsCheckedAsync("[name=kyc]"));
        inspector.Report("conflicts");

        Task OpenAsync(string place) => Task.WhenAll(first.Page.GotoAsync(place), second.Page.GotoAsync(place));

        Task<string> ValueAsync(string field) => second.Page.InputValueAsync($"[name={field}]");
    }
}
