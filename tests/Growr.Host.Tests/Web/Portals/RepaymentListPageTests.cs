using System.Text.RegularExpressions;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Web.Portals;

[Collection(nameof(LedgerHouse))]
public sealed class RepaymentListPageTests(LedgerHouse house)
{
    private const string Page = "office/money/list";

    [Fact]
    public async Task The_list_of_what_to_deduct_comes_back_in_every_language_and_pays_exactly_what_is_due()
    {
        var stranger = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        var payroll = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        var (lender, group) = (payroll.Lender, payroll.Group);
        var unnumbered = await lender.BorrowerAsync();
        await lender.LendAsync(unnumbered);
        await lender.DoAsync(
            new SaveGroup(new(group.Name, lender.Agent.Id, [.. group.MemberIds, unnumbered.Id], group.Id)));
        var browser = await BrowserAsync(lender);
        var (file, dueBy) = ($"office/groups/{group.Id}?as=deductions", house.Today.AddMonths(1));

        Assert.Equal(
            ["Member number,Name,Phone number,Amount", "0012,Amina Otieno,,3000.00", "0013,Barasa Wafula,,1000.00",
                "0014,Chebet Rono,,1000.00"],
            (await browser.GetAsync(file)).Html.TrimEnd().Split("\r\n"));
        foreach (var language in Translation.All)
        {
            browser.Cookies["__Host-growr-lang"] = language.Code;
            var list = (await browser.GetAsync($"{file}&dueBy={dueBy:O}")).Html;
            var divided = (await payroll.CheckAsync(list, new("FT1", house.Today) { DueBy = dueBy })).Transfer!;
            Assert.Equal((4, 0, null), (divided.Members.Length, divided.Missing.Length, divided.Problem));
            Assert.All(divided.Members,
                member => Assert.Equal((member.Asked, true), (member.Amount, member.Held.IsZero)));
        }
        await LedgerHouse.RefusesAsync("NOT_FOUND", stranger.Lender.AskAsync(new ListDeductions(dueBy, group.Id)));
        await LedgerHouse.RefusesAsync(
            "FORBIDDEN", lender.AskAsync(new ListDeductions(dueBy, group.Id), lender.Agent.Caller));
    }

    [Fact]
    public async Task Doubtful_lines_are_asked_about_and_count_only_when_they_are_ticked()
    {
        var payroll = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        var admin = await BrowserAsync(payroll.Lender);
        const string list = "Member number,Name,Amount,Status\n12,Amina Wanjiku,1000,Deducted\n"
            + "13,Barasa Wafula,1000,Not deducted\n14,Chebet Rono,700,Deducted";

        var asked = await admin.UploadAsync(Page, "import", list, "proof=FT1", $"valueDate={payroll.PaidOn:O}");
        asked.Says("Line 3 leaves it open how much money came");
        asked = await admin.UploadAsync(
            Page, "import", list, "proof=FT1", $"valueDate={payroll.PaidOn:O}", "transferTotal=1700");
        asked.Says("Confirm that they are the same person");
        var first = Regex.Match(asked.Html, "name=\"answer-0\" value=\"([^\"]+)\"").Groups[1].Value;
        var preview = await admin.PostAsync(Page, asked.Form("answer:lines", $"answer-0={first}"));

        Assert.DoesNotContain("the same person", preview.Text);
        preview.Says("Confirm that such lines count");
        Assert.Matches(@"To loans\D+1,700\.00", preview.Text);
    }

    [Fact]
    public async Task One_admin_reads_the_preview_and_a_second_one_posts_the_same_file_from_the_inbox()
    {
        var payroll = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        var (first, second) = (await BrowserAsync(payroll.Lender), await BrowserAsync(payroll.Lender));
        await payroll.PostAsync(RepaymentImportTests.List, new("DECEMBER", payroll.PaidOn.AddDays(-1)));

        var preview = await first.UploadAsync(
            Page, "import", RepaymentImportTests.List, "proof=FT1", $"valueDate={payroll.PaidOn:O}");
        preview.Says("had the same amount for most of these members");
        Assert.Matches("(?s)Line 5: No member has.*Missing from the list 1.*Chebet Rono", preview.Text);
        var asked = await first.PostAsync(Page, preview.Form("take"));
        asked.Says("I have checked it: this is a separate payment");
        (await first.PostAsync(Page, asked.Form("take", "isSeparate=yes"))).Says("waits for a second admin");

        var filled = FormWalk.LinksIn(await second.GetAsync("office/inbox"))
            .First(link => link.StartsWith($"{Page}?", StringComparison.Ordinal));
        var typed = ShownForm.In((await second.GetAsync(filled)).Html).Single(form => form.Kind == "import").Inputs
            .Where(input => input is { IsTyped: true, Name: not "file" })
            .Select(input => $"{input.Name}={input.Value}");
        var same = await second.UploadAsync(filled, "import", RepaymentImportTests.List, [.. typed]);
        var posted = await second.PostAsync(Page, same.Form("take", "isSeparate=yes"));

        (await second.GetAsync(posted.Location!)).Says("The list is posted.");
        Assert.Equal("2000 1000 1000 0", await payroll.RepaidAsync());
    }

    [Fact]
    public async Task The_forms_that_reverse_a_list_and_pause_a_group_lead_to_the_inbox()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var walk = new FormWalk();
        await PlayAsync(walk, node);
        Assert.Empty(walk.Faults);
    }

    internal static async Task PlayAsync(FormWalk walk, PortalNode node)
    {
        var scene = await new Scene(walk, node, await Lender.FoundAsync(node.Api.Gate)).OpenAsync();
        var payroll = await Payroll.OpenAsync(scene.Lender, scene.Today);
        await scene.SeeAsync($"office/groups/{payroll.Group.Id}");
        await scene.SendAsync(scene.Admin, Page, "import", "proof=LIST1", "file=Name,Amount,Savings\nAmina Otieno,9,1");
        await scene.SendAsync(scene.Admin, Page, "import", "proof=LIST1", $"file={RepaymentImportTests.List}");
        await payroll.PostAsync(RepaymentImportTests.List);
        await scene.SendAsync(scene.Admin, $"office/money/transfer?rail=Bank&proof=FT1&on={payroll.PaidOn:O}",
            "reverse", "enteredWrongly=yes", "reason=Wrong month");
        await scene.SendAsync(scene.Admin, $"office/groups/{payroll.Group.Id}", "pause",
            $"untilOn={scene.Today.AddDays(9):O}", "reason=Not paid");
        foreach (var proposal in (await scene.Lender.AskAsync(new ListProposals())).Edges)
            await scene.Lender.DoAsync(new ConfirmProposal(proposal.Node.Id), scene.Lender.SecondAdmin);
        Assert.Equal("0 0 0 0", await payroll.RepaidAsync());
        Assert.Single(await scene.Lender.AskAsync(new ListPauses(payroll.Loans["L-1"])));
    }

    private async Task<PageClient> BrowserAsync(Lender lender) =>
        await PageClient.OfAsync(house.Api, (await lender.AdminAsync(by: lender.Operator)).User);
}

[Collection(typeof(InBrowser))]
public sealed class RepaymentListInBrowserTests(Chromium chromium)
{
    [Fact]
    public async Task The_preview_says_who_paid_less_and_who_is_missing_and_fits_a_phone()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var scene = await new Scene(new(), node, await Lender.FoundAsync(node.Api.Gate)).OpenAsync();
        var (payroll, inspector) = (await Payroll.OpenAsync(scene.Lender, scene.Today), new Inspector(""));
        await using var admin = await Visitor.AsAsync(chromium, await scene.BrowserAsync(), inspector);

        await admin.GoAsync($"office/groups/{payroll.Group.Id}");
        await admin.Page.GetByText("An employer deducts their instalments").ClickAsync();
        await Inspector.PictureAsync(admin.Page, "group-with-an-employer");
        await admin.FollowAsync("Post a list of repayments");
        await admin.SendAsync("import", "proof=FT1", $"file={RepaymentImportTests.List}\n13,,-50\n,Total,4350");

        Assert.Matches("(?s)Paid less than was asked.*Amina Otieno.*Missing from the list.*Chebet Rono.*Barasa Wafula",
            await admin.TextAsync());
        inspector.Report("list of repayments");
    }
}
