using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Backups.Places;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Features.Newcomers;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>One node with all kinds of people. <see cref="MoneyScenes"/> has its loans and its capital.</summary>
internal static class OfficeScenes
{
    public static async Task PlayAsync(FormWalk walk)
    {
        await using var inbox = await WebhookInbox.OpenAsync();
        using var backups = new TestFolder();
        await using var node = await PortalNode.StartAsync(usual =>
            usual.With(new BackupSettings(new FolderPlace(backups.Path))) with { AsksLoopback = true });
        var scene = await new Scene(walk, node, await Lender.FoundAsync(node.Api.Gate)).OpenAsync();
        await SettingsAsync(scene, inbox);
        await PeopleAsync(scene);
        await RecordAsync(scene);
        await ListsAsync(scene);
        await MoneyScenes.CashLoanAsync(scene);
        await MoneyScenes.OverpaidLoanAsync(scene);
        await MoneyScenes.LateLoanAsync(scene);
        await BounceFeeTests.PlayAsync(scene);
        await ChargeTests.PlayAsync(scene);
        await FilePageTests.PlayAsync(scene);
        await LenderPictureTests.PlayAsync(scene);
        // These two leave entries waiting, which in an earlier month would keep it from being closed.
        await MoneyScenes.CapitalAsync(scene);
        await MoneyScenes.CashBookAsync(scene);
        await MoneyScenes.MonthAsync(scene);
        await walk.FromAsync(await scene.BrowserAsync(), "office");
        await walk.FromAsync(await scene.BrowserAsync(scene.Lender.Agent.Caller), "office");
        await GuestAsync(scene);
        await OperatorAsync(scene);
    }

    private static async Task SettingsAsync(Scene scene, WebhookInbox inbox)
    {
        var admin = scene.Admin;
        await scene.SendAsync(admin, "office/settings/days", "holiday", "holiday=Jamhuri", "on=2026-12-12");
        await scene.SendAsync(admin, "office/settings/data", "allow");
        await scene.SendAsync(admin, "office/settings/keys", "create", "name=Books", "rights-ReadLoans=yes");
        // Its messages will wait.
        inbox.AnswerWith(_ => 410);
        await scene.SendAsync(admin, "office/settings/webhooks", "create", $"url={inbox.Url}", "topics-Loans=yes");
        await scene.SendAsync(admin, "office/money/layouts", "save", "name=Odd Bank", "Date=Wann");
        await scene.SendAsync(admin, "me/authenticator", "begin");
        await scene.SeeAsync("me");
        await scene.SeeAsync("sign-out");
        await scene.Lender.DoAsync(new UpdateOrganization(
            new() { ProfileForm = new() { ConsentVersion = "1", Fields = [new("goats", default)] } },
            (int)scene.Node.Node.FindOrganization(scene.Lender.Tenant)!.Version));
    }

    private static async Task PeopleAsync(Scene scene)
    {
        var (lender, admin) = (scene.Lender, scene.Admin);
        var (member, (invited, _)) = (await lender.BorrowerAsync(), await lender.InviteAsync("Pendo Wekesa"));
        var page = $"office/people/{member.Id}";
        await scene.SeeAsync($"office/people/{invited.Id}");
        await scene.SeeAsync($"office/people/{invited.Id}/correct");
        await scene.SeeAsync($"office/people/{(await scene.JoinAsync(UserType.OriginatorAdmin)).User}");
        await scene.SendAsync(member.Caller, "my/help", "ask");
        await scene.SendAsync(member.Caller, "my/help", "quiet");
        await scene.SendAsync(member.Caller, "my/record", "wish");
        await scene.SeeAsync($"{page}/issue/kyc?wish=any");
        var quote = await scene.SendAsync(
            admin, $"{page}/apply/{lender.Project}", "quote", "amount=6000", "duration=3");
        await scene.SendAsync(admin, quote, "ask");
        await scene.SendAsync(admin, page, "note", "text=Called about the goats");
        await scene.SendAsync(admin, $"{page}/correct", "ask", "contact=0722 000 111");
        await scene.SendAsync(admin, page, "suspend");
        await scene.SendAsync(admin, page, "block", "reason=Lost the phone");
    }

    private static async Task RecordAsync(Scene scene)
    {
        const string page = "my/record/wallet";
        var own = (await scene.Lender.BorrowerAsync()).Caller;
        await scene.SendAsync(own, page, "consent", "types-community-membership=yes", $"pin={Lender.Pin}");
        await scene.SendAsync(own, page, "erase");
        await scene.SeeAsync(page, own);
    }

    private static async Task ListsAsync(Scene scene)
    {
        var (admin, lender) = (scene.Admin, scene.Lender);
        await scene.SendAsync(admin, "office/money/statement", "upload",
            "file=Date,Amount,Reference\n2026-01-12,900.00,QK1\n");
        await scene.SendAsync(admin, "office/people/import", "import",
            "file=Name,Phone,Member since\nAkinyi Listed,0722000112,03/04/2021\n");
        var (page, browser) = ($"office/projects/{lender.Project}/import", await scene.BrowserAsync());
        var member = await lender.BorrowerAsync("Barasa Imported");
        var list = "Phone,Loan amount,Date issued,Term,Principal balance,Next due date\n"
            + $"{member.Phone},6000,2025-11-20,6,5000,2026-01-20\nNobody,1,2,3,4,5\n";
        await scene.SendAsync(admin, page, "import", $"file={list}", "on=2026-01-12");
        await browser.PostAsync(page, (await browser.UploadAsync(page, "import", list, "on=2026-01-12")).Form("take"));
        var again = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = lender.Project, On = scene.Today };
        await lender.ImportLoansAsync(list, again);
        var loans = await lender.AskAsync(new ListLoans(BorrowerId: member.Id));
        await scene.SeeAsync($"office/loans/{Assert.Single(loans.Items()).Key}");
    }

    private static async Task GuestAsync(Scene scene)
    {
        var (guest, admin) = (new PageClient(scene.Node.Pages), await scene.Lender.AskAsync(new GetMe(), scene.Admin));
        await scene.Walk.FromAsync(guest, "sign-in");
        await scene.Walk.AtAsync(guest, "sign-in/back?code=c");
        var front = scene.Lender.Gate.Get<PortalFront>();
        front.Demo = new([admin!], Lender.Pin, ApiClient.Password, _ => throw new InvalidOperationException());
        await scene.Walk.AtAsync(guest, "sign-in");
        await scene.Walk.AtAsync(guest, "");
        front.Demo = null;
    }

    private static async Task OperatorAsync(Scene scene)
    {
        var owner = await scene.OperatorAsync();
        await scene.Walk.FromAsync(await scene.BrowserAsync(owner), "node");
        await scene.SendAsync(owner, $"node/organizations/{scene.Lender.Tenant}", "suspend", "reason=Unpaid");
    }
}
