using System.Text;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.MemberFiles;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Features.MemberFiles.FileSteps;

namespace Growr.Host.Tests.Features.MemberFiles;

public sealed class FilePageTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task An_office_sees_no_file_until_it_keeps_them_and_then_the_file_prefills_the_credential()
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await Lender.FoundAsync(node.Api.Gate, hasProject: false);
        var walk = new FormWalk();
        var scene = await new Scene(walk, node, lender).OpenAsync();
        var admin = await scene.BrowserAsync();
        var member = await lender.BorrowerAsync("Neema Achieng");
        var page = $"office/people/{member.Id}";
        Assert.DoesNotContain("/file", (await admin.GetAsync(page)).Html);
        Assert.DoesNotContain("me/file", (await (await scene.BrowserAsync(member.Caller)).GetAsync("my/record")).Html);

        await PlayAsync(scene);

        Assert.Empty(walk.Faults);
        Assert.Contains($"{page}/file", (await admin.GetAsync(page)).Html);
        await lender.DoAsync(new UpdateMemberFile(member.Id, Details with { IdNumber = "A7731002" }, 0));
        Assert.DoesNotContain("A7731002", (await admin.GetAsync($"{page}/file")).Html);
        (await admin.GetAsync("office/search?q=a7731002")).Says("Neema Achieng");
        var issue = (await admin.GetAsync($"{page}/issue")).Html;
        Assert.All(["A7731002", "1984-07-19", "Plot 9, Kanyagwal", "Kenya"],
            (string value) => Assert.Contains($"value=\"{value}\"", issue));
        Assert.Contains((await lender.AskAsync(new ReadAuditLog(Action: "showMemberFile"))).Edges,
            read => read.Node is { Reason: "IDENTITY_CHECK" } && read.Node.Target == member.Id.Value);
    }

    [Fact]
    public async Task A_borrower_who_erases_their_account_is_told_the_day_on_a_page_and_on_a_phone()
    {
        var lender = await house.Lender.WithPlainProjectAsync();
        var scene = await new Scene(new(), house.Portal, lender).OpenAsync();
        await lender.KeepFilesAsync(years: 7);
        var browsing = await lender.BorrowerAsync();
        var dialling = await lender.BorrowerAsync("Neema");
        await lender.RepaidLoanAsync(browsing);
        await lender.RepaidLoanAsync(dialling);

        (await (await scene.BrowserAsync(browsing.Caller)).DoAsync("my/record", "erase", $"secret={Lender.Pin}"))
            .Says("are destroyed on 12 Jan 2033.");
        Assert.EndsWith("until 2033-01-12.", (await house.DialAsync(dialling, "4", "4", "2", Lender.Pin)).Screen);
    }

    /// <summary>Leads to each form of files, and leaves the office without retention.</summary>
    internal static async Task PlayAsync(Scene scene)
    {
        var member = await scene.Lender.BorrowerAsync("Zuri Atieno");
        var file = $"office/people/{member.Id}/file?reason=Visit";
        await scene.SendAsync(scene.Admin, "office/settings/data", "files", "areKept=yes", "retentionYears=0");
        await scene.SendAsync(scene.Admin, file, "details", "idNumber=30551204", "birthDate=1984-07-19");
        var admin = await scene.BrowserAsync();
        (await admin.UploadAsync(file, "attach", "<svg/>", "kind=Portrait")).Says("This is not a JPEG, PNG or PDF");
        Assert.Equal(303,
            (await admin.UploadAsync(file, "attach", Encoding.ASCII.GetString(Pdf("")), "kind=Portrait")).Status);
        await scene.SeeAsync(file);
        await scene.SeeAsync("me/file", member.Caller);
        await scene.SendAsync(scene.Admin, file, "detach");
        await scene.SeeAsync("office/retained");
        var auditor = await scene.JoinAsync(UserType.Auditor);
        var read = await (await scene.BrowserAsync(auditor)).GetAsync(file);
        read.Says("30551204");
        Assert.DoesNotContain("data-name=\"details\"", read.Html);
    }
}
