using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Erasures;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Loans of 6,000 get guarantors and collateral after their payout.</summary>
[Requires(Need.Node)]
public sealed class RunningSecurityTests
{
    [Fact]
    public async Task Security_is_proposed_and_imported_through_the_pages()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }

    [Fact]
    public async Task A_new_guarantor_reads_the_arrears_on_her_paper_and_phone_and_must_fit_her_limit()
    {
        await using var house = await PhoneHouse.StartAsync();
        var lender = house.Lender;
        var (halima, chebet) = (await lender.BorrowerAsync(), await lender.BorrowerAsync("Chebet Rono"));
        var loan = await lender.LendAsync(halima);
        await house.Portal.PassAsync(40);
        var scene = await new Scene(new(), house.Portal, lender).OpenAsync();
        (await (await scene.BrowserAsync()).GetAsync($"office/loans/{loan}")).Says("Add a guarantor");
        var proposal = new ProposeGuarantor(loan, chebet.Phone, Kes("3000"), "Late");
        Assert.Equal(Codes.Forbidden, (await lender.RefusalAsync(proposal, halima.Caller)).Code);
        foreach (var wrong in (string[])["+254799999123", halima.Phone])
            Assert.Equal("phone", (await lender.RefusalAsync(proposal with { Phone = wrong })).Field);

        await lender.DoAsync(proposal);
        await house.IdleAsync();
        Assert.DoesNotContain("guarantee", string.Concat(house.Inbox.Unread(chebet.Phone)));
        Assert.Empty(await lender.AskAsync(new ListGuarantees(), chebet.Caller));
        await lender.DoAsync(new ConfirmLoanChange(loan, 1), lender.SecondAdmin);
        await house.IdleAsync();
        Assert.Contains("asks you to guarantee", Assert.Single(house.Inbox.Unread(chebet.Phone)));

        var overdue = Assert.Single(await lender.AskAsync(new ListGuarantees(), chebet.Caller)).ToSign!.Overdue!.Value;
        var paper = (await lender.AskAsync(new GetGuaranteePaper(loan, 1), chebet.Caller))!;
        Assert.Matches($@"(?s)cannot\s+withdraw.*late with {overdue.MinorUnits / 100:N0}.*growr-guarantee/2",
            DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content))));
        await lender.DoAsync(new SetGuaranteeLimit(Kes("2999"), chebet.Id));
        Assert.Equal(Codes.LimitExceeded,
            (await lender.RefusalAsync(await lender.SignatureAsync(loan, 1, chebet), chebet.Caller)).Code);
        await lender.DoAsync(new SetGuaranteeLimit(Kes("3000"), chebet.Id));

        var phone = await house.DialAsync(chebet);
        Assert.Contains($"is late with KES {overdue.MinorUnits / 100:N0}", phone.Screen);
        await phone.TypeAsync("1");
        Assert.Contains("Signed.", await phone.TypeAsync(Pin));
        Assert.Equal(overdue.MinorUnits / 200, (await lender.FiguresAsync(loan)).Overdue.MinorUnits / 100);
        Assert.Equal("", house.Portal.Log.Errors);
    }

    [Theory, Slow, InlineData(true), InlineData(false)]
    public async Task Proposals_survive_a_move_or_a_restore_and_leave_nothing_in_the_books_or_after_an_erasure(
        bool isMove)
    {
        using var folder = new TestFolder();
        using var next = new TestFolder();
        await using var node = await PortalNode.StartAsync(
            usual => usual.With(new OlderOrganizations()) with { DataFolder = folder.Path }, clock: new TestClock());
        var lender = await FoundAsync(node.Api.Gate);
        var (halima, beth) = (await lender.BorrowerAsync(), await lender.BorrowerAsync("Beth Akinyi"));
        var (loan, other) = (await lender.LendAsync(halima), await lender.LendAsync(beth));
        var bike = new ProposeCollateral(
            loan, CollateralKind.Vehicle, Plate, Kes("8000"), node.Clock.Today, default, "More cover");
        await lender.DoAsync(bike);
        await lender.DoAsync(new AddRepayment(loan, Kes("100"), PaymentRail.Bank, "PART1"));
        var books = node.Node.BooksOf(lender.Tenant);
        await books.CaughtUpAsync();
        var rows = string.Concat(books.Handles.SelectMany(book => book.Read().Rows()).Select(row => $"{row.Value}"));
        Assert.Equal((true, false), (rows.Contains("ADD_COLLATERAL"), rows.Contains("VEHICLE")));
        await lender.DoAsync(new ProposeGuarantor(other, (await lender.BorrowerAsync("Gail")).Phone, Kes("9"), "Late"));
        if (isMove)
            TestMove.Run(new(folder.Path), lender.Tenant, new(next.Path), node.Clock);
        else
            TestBackup.Of(folder.Path).Restore(next.Path);

        await using var moved = await PortalNode.StartAsync(
            usual => usual with { DataFolder = next.Path }, clock: node.Clock);
        lender = new Lender(moved.Api.Gate, lender.Tenant);
        await lender.DoAsync(new ConfirmLoanChange(other, 1), lender.SecondAdmin);
        var asked = (await lender.AskAsync(new GetLoanSecurity(other)))!.Guarantees[0];
        Assert.Equal(("Gail", GuaranteeStatus.Asked), (asked.Guarantor?.Name, asked.Status));
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(bike with { LoanKey = other })).Code);
        await lender.DoAsync(new ConfirmLoanChange(loan, 1), lender.SecondAdmin);
        Assert.Equal(Plate, Assert.Single(await lender.AskAsync(new ListCollateral(loan))).Identifier);

        await lender.PayOffAsync(loan);
        await moved.PassAsync(31);
        await lender.DoAsync(new HandBackCollateral(loan, 1));
        await lender.DoAsync(new EraseUser(halima.Id));
        Assert.Null(Assert.Single(await lender.AskAsync(new ListCollateral(loan))).Identifier);
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var scene = await new Scene(walk, node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var lender = scene.Lender;
        var loan = (await Payroll.OpenAsync(lender, scene.Today)).Loans["L-1"];
        var (page, browser) = ($"office/loans/{loan}", await scene.BrowserAsync());

        await scene.SendAsync(
            scene.Admin, Guarantors, "import", "file=Loan,Guarantor,Amount,Savings\nL-1,13,9,1\nL-1,14,9,7");
        await scene.SendAsync(scene.Admin, Collateral, "import", $"file={SecurityImportTests.Items}");
        var preview = await browser.UploadAsync(Guarantors, "import", SecurityImportTests.People);
        Assert.Matches("(?s)Left out.*Line 5.*No member has the number.*Line 2: Amina Otieno.*Barasa", preview.Text);
        (await browser.PostAsync(Guarantors, preview.Form("take"))).Says("waits for a second admin");
        var second = await scene.BrowserAsync(await lender.AdminAsync(by: lender.Operator));
        Assert.Contains(Guarantors, FormWalk.LinksIn(await second.GetAsync("office/inbox")));
        var same = await second.UploadAsync(Guarantors, "import", SecurityImportTests.People);
        var done = await second.PostAsync(Guarantors, same.Form("take"));
        (await second.GetAsync(done.Location!)).Says("The list is imported. 1 row was left out.");

        var (gail, hawa) = (await lender.BorrowerAsync("Gail Moraa"), await lender.BorrowerAsync("Hawa Noor"));
        await scene.SendAsync(scene.Admin, page, "replaceGuarantor", $"phone={gail.Phone}", "reason=Has died");
        await ConfirmAsync("Gail Moraa is asked to guarantee up to KES 3,000.00. That signature releases Barasa");
        (await (await scene.BrowserAsync(gail.Caller)).GetAsync("my/guarantees")).Says("The borrower is late with");
        await scene.SendAsync(gail.Caller, "my/guarantees", "signGuarantee", "read=yes", $"pin={Pin}");
        await scene.SendAsync(
            scene.Admin, page, "proposeGuarantor", $"phone={hawa.Phone}", "amount=2001", "reason=Late");
        await ConfirmAsync("the shares of the others can fall");
        await scene.SendAsync(scene.Admin, page, "removeGuarantor");
        Assert.Equal(
            [GuaranteeStatus.Released, GuaranteeStatus.Running, GuaranteeStatus.Running, GuaranteeStatus.Withdrawn],
            (await lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees.Select(one => one.Status));

        string[] item = ["kind=Vehicle", $"identifier={Plate}", "cover=50", "reason=Late"];
        await scene.SendAsync(scene.Admin, page, "proposeItem", [.. item, "value=80000"]);
        var client = new ApiClient(node.Api.Endpoint, browser.Cookies["__Host-growr"]);
        Assert.Contains(Plate, $"{await client.AskAsync(
            $$"""{ loan(key: "{{loan}}") { proposal { correction { item { identifier } } } } }""")}");
        await ConfirmAsync($"{Plate}, valued on");
        await scene.SendAsync(scene.Admin, page, "replaceItem", [.. item, "value=8000"]);
        await ConfirmAsync("replace collateral worth KES 80,000.00 by an item worth KES 8,000.00");
        Assert.Equal([CollateralStatus.ToHandBack, CollateralStatus.Pledged],
            (await lender.LoanAsync(loan)).Collateral!.Value.Select(one => one.Status));
        Assert.Equal("", node.Log.Errors);

        async Task ConfirmAsync(string words)
        {
            (await second.GetAsync("office/inbox")).Says(words);
            var confirm = new ConfirmLoanChange(loan, (await lender.LoanAsync(loan)).Proposal!.Number);
            Assert.Equal(Codes.Forbidden, (await lender.RefusalAsync(confirm, scene.Admin)).Code);
            await lender.DoAsync(confirm, lender.SecondAdmin);
        }
    }

    private const string Plate = "KMFX 417Q";
    private const string Guarantors = "office/loans/import/guarantors", Collateral = "office/loans/import/collateral";
}
