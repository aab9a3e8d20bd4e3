using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Integrations;
using Growr.Features.Operating;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup.Leaving;

[Slow]
public sealed class LeavingPageTests
{
    private const string Page = "office/settings/backups";

    [Fact]
    public async Task An_admin_prints_the_key_sees_what_stays_behind_and_moves_with_the_keys_ending()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.True(!walk.Faults.Any(), string.Join('\n', walk.Faults));
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var portal =
            await PortalNode.StartAsync(usual => usual with { AsksLoopback = true }, clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate);
        var scene = await new Scene(walk, portal, lender).OpenAsync();
        var browser = await scene.BrowserAsync();
        var sheet = await (await Meeting.GatherAsync(lender, members: 1)).OpenAsync();
        await lender.DoAsync(new CreateApiKey("Till", [ApiRight.ReadLoans], portal.Node.Now.AddDays(9)), scene.Admin);

        var borrower = await lender.BorrowerAsync();
        var member = await scene.BrowserAsync(borrower.Caller);
        await scene.SendAsync(scene.Admin, "office/settings", "save", "helpContact=0700 111 222");
        (await browser.GetAsync(Page)).Reads("Rent a bucket", "Print the recovery key", "check the first copy");

        var paper = await walk.AtAsync(browser, $"{Page}?key=new");
        paper.Says("opens all members' records, and signs as your organization");
        Assert.DoesNotContain("Backups are kept in", paper.Text);
        var ending = paper.Code[^6..];
        await browser.PostAsync($"{Page}?key=new",
            paper.Form("keep", $"ending={ending}", $"bucket={bucket.Url}", "accessKey=office", "secretKey=secret"));
        (await browser.GetAsync(Page)).Says("Nothing changes until another admin confirms it.");
        var reloaded = await browser.GetAsync(Page);
        reloaded.Says($"Send our copies to {bucket.Url}");
        Assert.DoesNotContain("button main", reloaded.Html);
        await scene.SeeAsync("office/inbox");
        await ConfirmAsync(lender, bucket.Url);

        var page = await walk.AtAsync(browser, Page);
        Assert.Matches(@"API keys\s*1\s*Webhooks\s*0[^1]*Open collection sheets\s*1", page.Text);
        page.Says(sheet.GroupName);
        Assert.DoesNotContain("lack some passwords", page.Text);
        await portal.Node.Get<AccountsStore>().DoAsync(async db =>
            (await db.Users.FindAsync(scene.Admin.User.Value))!.SecretHash = $"{SecretHasher.SharedPrefix}of$1.3.0");
        (await walk.AtAsync(browser, Page)).Says("Your copies lack some passwords.");
        var @operator = await scene.OperatorAsync();
        await scene.SeeAsync($"node/organizations/{lender.Tenant}", @operator);
        (await browser.PostAsync(Page, "move", "keyEnding=BBBBBB", $"to={NewHost}")).Says("does not match");
        await browser.DoAsync(Page, "move", $"keyEnding={ending.ToLowerInvariant()}", $"to={NewHost}");
        await ConfirmAsync(lender, NewHost);

        await EverybodyIsShownTheWayAsync(browser, member, borrower);
        // An admin who has set up the node still operates it.
        await portal.Node.Get<AccountsStore>()
            .DoAsync(async db => (await db.Users.FindAsync(scene.Admin.User.Value))!.HasOperatorRights = true);
        (await browser.PostAsync($"node/organizations/{lender.Tenant}", "delete", "name=x")).Says("lock yourself out");
        await scene.SendAsync(scene.Admin, $"node/organizations/{lender.Tenant}", "resume", "reason=It stays");
        Assert.Equal(OrganizationStatus.Active, portal.Node.FindOrganization(lender.Tenant)!.Status);
        await OnlyTheMoveIsLeftAsync(lender, browser);
        await StayAsync(scene, browser, await scene.BrowserAsync(@operator));
        bucket.Refuse();
        await browser.DoAsync(Page, "now");
        await lender.TriedAsync();
        (await browser.GetAsync("office")).Says("own copies need attention");
        await scene.SendAsync(scene.Admin, Page, "stop");
        await ConfirmOnlyAsync(lender, "Turn off our copies");
        Assert.DoesNotContain("own copies need attention", (await browser.GetAsync("office")).Text);
    }

    private static async Task EverybodyIsShownTheWayAsync(PageClient admin, PageClient member, Member borrower)
    {
        var ofAdmin = await admin.GetAsync(Page);
        ofAdmin.Reads("We have a new address", "Next steps for admins", "The last copy is stored.");
        var signingIn = await new PageClient(admin.Node)
            .PostAsync("sign-in", "phone", $"phone={borrower.Phone}", $"pin={Lender.Pin}");
        PageClient.Shown[] ofBorrower = [await member.GetAsync("my"), signingIn];
        Assert.All(ofBorrower, page => page.Reads("We have a new address", "Loans go on as before", "0700 111 222"));
        Assert.All([ofAdmin, .. ofBorrower], page =>
        {
            Assert.Equal(410, page.Status);
            Assert.Contains($"href=\"{NewHost}/sign-in\"", page.Html);
            Assert.DoesNotContain("notice problem", page.Html);
        });

        Assert.All([ofAdmin, ofBorrower[0]], page => page.Says("Sign out"));
        Assert.Equal("/sign-in", (await member.PostAsync("sign-out", "leave")).Location);
        Assert.StartsWith("/session", (await member.GetAsync("my")).Location, StringComparison.Ordinal);
    }

    private static async Task OnlyTheMoveIsLeftAsync(Lender lender, PageClient browser)
    {
        (await browser.GetAsync("office")).Says("Repeat what was done");
        foreach (var task in RestoreChecklist.Usual)
            await lender.DoAsync(new FinishRestoreTask(task));
        var today = await browser.GetAsync("office");
        today.Says("After the move");
        Assert.DoesNotContain("Repeat what was done", today.Text);
    }

    private static async Task StayAsync(Scene scene, PageClient admin, PageClient @operator)
    {
        const string Warning = "to work at another host too";
        await scene.Node.Node.Get<LaterHosts>().NoteAsync(scene.Lender.Tenant, "growr-0a1b2c3d");
        (await admin.GetAsync("office")).Says(Warning);
        (await @operator.GetAsync("node")).Says(Warning);
        await scene.SendAsync(scene.Admin, Page, "stay");
        await ConfirmOnlyAsync(scene.Lender, "Pay out again at this host");
        Assert.DoesNotContain(Warning, (await admin.GetAsync("office")).Text);
    }

    private static async Task ConfirmAsync(Lender lender, string address)
    {
        await ConfirmOnlyAsync(lender, address);
        await lender.CopiedAsync();
    }

    private static async Task ConfirmOnlyAsync(Lender lender, string title)
    {
        var proposal = Assert.Single((await lender.AskAsync(new ListProposals())).Edges).Node;
        Assert.Contains(title, proposal.Title);
        await lender.DoAsync(new ConfirmProposal(proposal.Id), lender.SecondAdmin);
    }
}
