using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Registers;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Web.Portals.Lending;

/// <summary>Pages say what has happened to a loan or a member, and what to do next.</summary>
public sealed class LoanWordsTests(LendingHouse house)
{
    [Fact]
    public async Task An_application_that_the_office_declines_is_called_so_and_listed_with_its_reason()
    {
        var (lender, admin) = await OpenAsync();
        var member = await lender.BorrowerAsync();
        var project = await lender.ProjectAsync("Hens", approval: ApprovalMode.Manual);
        var withdrawn = await lender.ApplyAsync(member, project, "7000");
        await lender.DoAsync(new CancelLoan(withdrawn.Key, "Not now"), member.Caller);
        var declined = await lender.ApplyAsync(member, project);
        await lender.DoAsync(new DeclineLoan(declined.Key, "No harvest yet"));

        (await (await house.BrowserAsync(member.Caller)).GetAsync($"my/loans/{declined.Key}"))
            .Reads("Declined KES 6,000.00", "can tell you why", "See what you can borrow", "KES 7,000.00", "Cancelled");
        (await admin.GetAsync($"office/loans/{declined.Key}")).Reads("Halima Njeri Declined");
        var list = await admin.GetAsync("office/loans/declined");
        list.Reads("Halima Njeri", "No harvest yet", "KES 6,000.00");
        list.Omits("7,000");
    }

    [Fact]
    public async Task A_rescheduled_loan_says_so_and_does_not_call_a_replaced_instalment_paid()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 2, 12));
        await desk.CollectAsync("3511");
        await desk.Sandbox.MoveAsync(new(2026, 3, 13));
        await desk.CollectAsync("1000");
        (await desk.Admin.GetAsync("office")).Says("Left to repay, KES");
        await desk.Admin.DoAsync(desk.Loan, "plan", "duration=8", "interestRate=0", "reason=Flood");
        await desk.Second.DoAsync(desk.Loan, "accept");

        await desk.Borrower.DoAsync($"my/plan/{desk.Key}", "sign", "read=yes", $"pin={Lender.Pin}");

        (await desk.Admin.GetAsync(desk.Loan))
            .Reads("Chebet Koech Rescheduled", "KES 20,000.00, rescheduled until 13 Nov 2026, 0 % interest");
        (await desk.Borrower.GetAsync("my"))
            .Reads("12 Feb 2026 3,511.00 – Paid", "12 Mar 2026", "1,000.00 – Rest rescheduled", "13 Apr 2026");
        (await desk.Borrower.GetAsync("my/record")).Says("Instalments paid: 1 of 9");
    }

    [Fact]
    public async Task A_refused_write_off_names_its_day_and_a_written_off_loan_can_be_paid()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 8, 20));
        var early = await desk.Admin.PostAsync(desk.Loan, "writeOff", "reason=Moved away", "valueDate=2026-03-12");
        await desk.Admin.DoAsync(desk.Loan, "writeOff", "reason=Moved away");
        await desk.Second.DoAsync(desk.Loan, "accept");

        var pay = await desk.Borrower.GetAsync((await desk.Borrower.GetAsync("my")).LinkTo("my/pay/"));

        pay.Reads("To pay off everything today KES 2", "In cash", "By transfer");
        pay.Omits("Due today");
        early.Says("On 12 Mar 2026 the loan was 28 days late.");
    }

    [Fact]
    public async Task A_repayment_is_found_by_a_member_number_and_by_a_name_in_another_order()
    {
        var (lender, admin) = await OpenAsync();
        var john = await lender.BorrowerAsync("John Kamau");
        var loan = await lender.LoanAsync(await lender.LendAsync(john));
        await lender.LendAsync(await lender.BorrowerAsync("Johnson Kamau"));
        var page = "office/money/statement";
        var day = $"{loan.StartDate:O}";
        var found = await admin.UploadAsync(
            page, "upload", $"Date,Amount,Reference\n{day},900.00,WHO-1\n{day},800.00,WHO-2\n{day},700.00,WHO-3\n");

        var settled = await admin.PostAsync(page, found.Form(
            "settle", "who1=Kamau John", $"who2={ShortNumber.Of(john.Id.Value)}", "who3=Kamau", "rail=Bank"));

        settled.Reads("2 entries are settled.", "John Kamau", "John Kamau", "WHO-3", "Not exactly one running loan");
    }

    [Fact]
    public async Task A_wrong_period_for_the_minutes_leaves_its_form()
    {
        var page = await PageClient.Of(house.Admin)
            .GetAsync("office/committee/minutes?from=2026-02-01&until=2026-01-01");

        page.Reads("Last day: Give a period of one day to one year.", "First day", "Show");
        Assert.Contains("value=\"2026-02-01\"", page.Html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_second_admins_form_for_an_import_has_the_proposed_day()
    {
        var (lender, admin) = await OpenAsync();
        var member = await lender.BorrowerAsync();
        var day = new DateOnly(2025, 12, 31);
        var second = await house.BrowserAsync(await lender.AdminAsync(lender.Operator));
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        var place = $"office/projects/{lender.Project}/import";
        var preview = await admin.UploadAsync(place, "import",
            "Phone,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date\n"
                + $"{member.Phone},12000,{day.AddMonths(-2):O},6,12000,300,{day.AddMonths(-1):O}", $"on={day:O}");

        var proposed = await admin.PostAsync(place, preview.Form("take"));

        foreach (var page in (PageClient.Shown[])[await second.GetAsync(place), proposed])
            Assert.Equal($"{day:O}", NewOffice.Whole(page, "import")["on"]);
    }

    [Fact]
    public async Task A_forgotten_PIN_leads_to_the_office_and_an_erased_member_to_the_retained_file()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Features.MemberFiles.RetentionTests.FoundAsync(node.Api.Gate, years: 7);
        var version = (int)node.Node.FindOrganization(lender.Tenant)!.Version;
        await lender.DoAsync(new UpdateOrganization(new() { PublicProfile = new(Phone: "+254700111222") }, version));
        var (member, _, _) = await lender.FiledAsync();
        await lender.RepaidLoanAsync(member);
        await lender.EraseAsync(member.Id);
        var admin = await (await new Scene(new(), node, lender).OpenAsync()).BrowserAsync();
        var guest = new PageClient(node.Pages);

        var forgot = await guest.GetAsync("forgot");

        Assert.Multiple(
            () => forgot.Omits("growr operator"), () => Assert.StartsWith("tel:+2547", forgot.LinkTo("tel:")));
        (await guest.GetAsync(forgot.LinkTo("forgot?"))).Says("growr operator recover");
        var retained = (await admin.GetAsync($"office/people/{member.Id}")).LinkTo("office/retained/");
        (await admin.GetAsync($"{retained}?reason=Legal")).Says("Halima Njeri");
    }

    private async Task<(Lender Lender, PageClient Admin)> OpenAsync()
    {
        var lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber());
        return (lender, await house.BrowserAsync(await lender.AdminAsync(lender.Operator)));
    }
}
