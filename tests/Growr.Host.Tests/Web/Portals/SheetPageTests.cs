using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Registers;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Groups and sheets without scripts, on a node that sends no text messages.</summary>
[Slow]
public sealed class SheetPageTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_meeting_goes_from_the_round_through_the_inbox_to_the_cash_box_and_a_visit()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var walk = new FormWalk();
        await PlayAsync(walk, node);
        // Pledges have a story of their own.
        const string Own = "^(Sheet|Group(?!Pledges)|Round|Agent)";
        Assert.Empty(walk.Faults.Concat(walk.Unmet().Where(one => Regex.IsMatch(one, Own))));
    }

    [Fact]
    public async Task A_sheet_of_40_weighs_under_30_kB_and_is_sent_again_after_a_restore()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var meeting = await Meeting.GatherAsync(await FoundAsync(node.Api.Gate), members: 40);
        await node.PassAsync(days: 7);
        int[] paid = [.. Enumerable.Repeat(100, 40)];
        await meeting.SendAsync(await meeting.OpenAsync(), paid);
        await node.PassAsync(days: 7);
        using var backup = new TestFolder();
        var (folder, tenant) = (node.Node.Settings.DataFolder, meeting.Lender.Tenant);
        await node.RestartAsync(() => Copy(folder, backup.Path));

        var lender = new Lender(node.Api.Gate, tenant);
        var open = new OpenSheet(meeting.Group.Id, node.Clock.Today);
        var sheet = await lender.DoAsync(open, meeting.Agent);
        var page = await (await new Scene(new(), node, lender).BrowserAsync(meeting.Agent))
            .GetAsync($"office/sheets/{sheet.Id}");
        output.WriteLine($"bytes: {Encoding.UTF8.GetByteCount(page.Html)}");
        Assert.InRange(Encoding.UTF8.GetByteCount(page.Html), 10_000, 29_999);
        Assert.All(meeting.Members, member => Assert.DoesNotContain(member.Phone[4..], page.Html));
        var lost = await new Meeting(lender).DoAsync(meeting.Filled(sheet, paid), meeting.Agent);

        await node.RestartAsync(() => Copy(backup.Path, folder));
        await node.PassAsync(days: 2);
        lender = new(node.Api.Gate, tenant);
        Assert.Null(await lender.AskAsync(new GetSheet(sheet.Id)));
        await lender.DoAsync(open);
        var again = await new Meeting(lender).DoAsync(meeting.Filled(sheet, paid), meeting.Agent);
        Assert.Equal(lost.Lines.Select(line => line.PaymentKey), again.Lines.Select(line => line.PaymentKey));
        Assert.Equal(Kes("200"), (await lender.LoanAsync(meeting.Loans[39])).RepaidAmount);
    }

    [Fact]
    public async Task Namesakes_have_their_numbers_and_an_auditor_sees_the_facts_of_each_form()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var meeting = await Meeting.GatherAsync(await FoundAsync(node.Api.Gate), members: 2, "Mary Akoth");
        var scene = await new Scene(new(), node, meeting.Lender).OpenAsync();
        var auditor = await scene.BrowserAsync(await scene.JoinAsync(UserType.Auditor));
        var admin = await scene.BrowserAsync();
        var sheet = await meeting.OpenAsync();
        var place = $"office/sheets/{sheet.Id}";
        var members = meeting.Members.Select(member => ShortNumber.Of(member.Id.Value)).ToArray();
        var loans = meeting.Loans.Select(loan => ShortNumber.Of(loan.Value)).ToArray();

        foreach (var reader in (PageClient[])[admin, auditor])
        {
            var lines = await reader.GetAsync(place);
            var group = await reader.GetAsync($"office/groups/{sheet.GroupId}");
            foreach (var (member, loan) in members.Zip(loans))
                lines.Reads($"Mary Akoth Member {member} Loan {loan}");
            Assert.All([.. members, "Juma Omondi"], group.Says);
        }
        (await auditor.GetAsync(place)).Omits("name=\"total\"");
        (await auditor.GetAsync("office/month")).Reads("From days late", "Set aside, %");
        (await auditor.GetAsync($"office/people/{meeting.Members[0].Id}")).Reads("Agent: Juma Omondi");
        var reconciled = await auditor.UploadAsync(
            "office/money/statement", "upload", $"Date,Amount,Reference\n{scene.Today:O},900.00,QK77\n");
        reconciled.Reads("To settle", "QK77", "KES 900.00");
        reconciled.Omits("Settle these");

        await meeting.SendAsync(sheet, 550, 550);
        var posted = await admin.GetAsync(place);
        Assert.All(loans, loan => posted.Says($"Mary Akoth, {loan}: 550.00"));
    }

    [Fact]
    public async Task An_old_page_of_a_group_changes_only_what_was_changed_on_it()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var meeting = await Meeting.GatherAsync(await FoundAsync(node.Api.Gate), members: 2);
        var admin = await (await new Scene(new(), node, meeting.Lender).OpenAsync()).BrowserAsync();
        var place = $"office/groups/{meeting.Group.Id}";
        var old = await admin.FillAsync(
            place, "save", "name=Tuesday", $"agentId={meeting.Agent.User}", $"memberIds-{meeting.Members[0].Id}=yes");
        var newcomer = (await meeting.Lender.BorrowerAsync("Zawadi Auma")).Id;
        await meeting.Lender.DoAsync(
            new SaveGroup(new("Friday", meeting.Agent.User, [meeting.Members[1].Id, newcomer], meeting.Group.Id)));

        await admin.PostAsync(place, old);

        var group = Assert.Single((await meeting.Lender.AskAsync(new ListGroups())).Edges).Node;
        Assert.Equal(("Friday", newcomer), (group.Name, Assert.Single(group.MemberIds)));
    }

    internal static async Task PlayAsync(FormWalk walk, PortalNode node)
    {
        var meeting = await Meeting.GatherAsync(await FoundAsync(node.Api.Gate));
        var scene = await new Scene(walk, node, meeting.Lender).OpenAsync();
        var (admin, agent, loans) = (scene.Admin, meeting.Agent, meeting.Loans);
        await node.PassAsync(days: 7);
        await SaysAsync("office/settings/lending", "This node sends no receipts by text message.");
        var group = await scene.SendAsync(admin, "office/groups", "add", "name=Friday");
        var searched = await (await scene.BrowserAsync()).PostAsync(group, "save",
            "name=Saturday", $"memberIds-{meeting.Members[0].Id}=yes", "tryOut=yes", "find=Nobody");
        Assert.Matches($@"(?s)""memberIds-{meeting.Members[0].Id}""[^>]*checked.*value=""Saturday""", searched.Html);
        await scene.SendAsync(admin, $"{group}?find=Halima", "save");
        await scene.SeeAsync("office", agent);
        await scene.SendAsync(agent, "office/round", "sheets");
        var id = Assert.Single((await meeting.Lender.AskAsync(new ListSheets())).Edges).Node.Id;
        var sheet = $"office/sheets/{id}";
        await SaysAsync("office/round", "Not sent yet", agent);
        await scene.SeeAsync($"office/meetings/{id}/move");

        await node.PassAsync(days: 3);
        await SaysAsync("office", "has not come");
        // With a second agent, the sheet offers to name a substitute.
        await meeting.Lender.RegisterAsync(await meeting.Lender.InviteAsync("Zawadi Auma", UserType.OriginatorAgent));
        await scene.SeeAsync(sheet);
        string[] typed = [$"paid.{loans[0]}=550", $"paid.{loans[1]}=300"];
        var refused = await (await scene.BrowserAsync(agent)).PostAsync(sheet, "sheet", [.. typed, "total=800"]);
        refused.Says("The lines add up to KES 850.00");
        Assert.Contains("value=\"300\"", refused.Html);
        await (await scene.BrowserAsync(agent)).DoAsync(sheet, "sheet", [.. typed, "total=850"]);
        await node.Node.IdleAsync();
        Assert.Equal([Kes("0"), Kes("50"), Kes("50")],
            (await Task.WhenAll(loans.Select(meeting.Lender.LoanAsync))).Select(loan => loan.Penalties));
        await scene.SendAsync(admin, "office/money/agents", "receive", "amount=800");
        Assert.Equal(Kes("50"), (await meeting.CashAsync()).Held);
        await meeting.Lender.DoAsync(new Growr.Features.Payments.DepositCash(Kes("50"), "SLIP-1"), agent);
        await scene.SendAsync(admin, "office/money/agents", "seen");

        await SaysAsync("office", "Visit Halima Njeri C0, whose line was short");
        await SaysAsync("office", "Visit Halima Njeri A0, who was picked by chance");
        foreach (var (member, by) in meeting.Members.Zip([admin, agent, admin]))
            await meeting.Lender.DoAsync(new Growr.Features.Timelines.AddNote(member.Id, "I was there."), by);
        Assert.Equal(meeting.Members[1].Id,
            Assert.Single((await meeting.Lender.AskAsync(new ListMembersToVisit())).Edges).Node.MemberId);

        await SaysAsync("office", "Halima Njeri C0", agent);
        await meeting.DoAsync(new CorrectSheet(id, loans[2], Kes("550"), "Her schedule is signed."));
        // The agent is not sent for cash that only waits to be posted.
        (await (await scene.BrowserAsync(agent)).GetAsync("office")).Omits("Halima Njeri C0");
        await SaysAsync("office/inbox", "waits for approval");
        await (await scene.BrowserAsync()).DoAsync(sheet, "approve");
        await node.Node.IdleAsync();
        Assert.Equal(Kes("550"), (await meeting.CashAsync()).Total);
        await Assert.ThrowsAsync<RefusedError>(() =>
            meeting.Lender.DoAsync(new SubmitSheet(id, [new SheetAmount(loans[0], Kes("1"))], Kes("1")), agent));
        await SaysAsync("office/inbox", "came twice");
        await SaysAsync(sheet, "Other amounts, sent by Juma Omondi");

        await meeting.SendAsync(await meeting.OpenAsync(), 600, 0, 0);
        var visits = await meeting.Lender.AskAsync(new ListMembersToVisit());
        Assert.True(Assert.Single(visits.Edges).Node.IsShort);
        await scene.SeeAsync(sheet);

        var past = await meeting.SendAsync(await meeting.OpenAsync(-1, admin), 9000, 0, 0);
        var large = $"office/sheets/{(await meeting.DoAsync(new CancelSheet(past.Id, "A slip of the pen"))).Id}";
        await SaysAsync("office/inbox", "Cancel the sheet of Tuesday");
        await SaysAsync("office/money/agents", "Waits for approval");
        await scene.SendAsync(admin, large, "cancel");
        await SaysAsync(large, "Cancelled");

        async Task SaysAsync(string place, string text, Caller? person = null) =>
            (await (await scene.BrowserAsync(person)).GetAsync(place)).Says(text);
    }

    private static void Copy(string from, string to)
    {
        Directory.Delete(to, recursive: true);
        foreach (var file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = new FileInfo(Path.Combine(to, Path.GetRelativePath(from, file)));
            copy.Directory!.Create();
            File.Copy(file, copy.FullName);
        }
    }
}
