using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Web.Portals.Lending;

public sealed class LateLoanTests(LendingHouse house)
{
    [Fact]
    public async Task A_waiver_and_a_write_off_are_offered_as_the_lateness_allows_them()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var punctual = await desk.Admin.GetAsync(desk.Loan);
        punctual.Omits("Late fees and extra interest");
        punctual.Omits("Interest that is due");
        punctual.Says("The loan is 0 days late. It can be written off when it is more than");
        Assert.Equal(("Principal", "", true), await OfferedAsync());

        await desk.Sandbox.MoveAsync(new(2026, 2, 13));
        Assert.Equal(("Interest", "300.00", true), await OfferedAsync());

        await desk.Sandbox.MoveAsync(new(2026, 2, 20));
        Assert.Equal(("Penalty", "100.00", true), await OfferedAsync());

        await desk.Sandbox.MoveAsync(new(2026, 9, 1));
        Assert.False((await OfferedAsync()).NeedsTick);

        async Task<(string? Charge, string? Amount, bool NeedsTick)> OfferedAsync()
        {
            var inputs = ShownForm.In((await desk.Admin.GetAsync(desk.Loan)).Html)
                .Where(form => form.Name is "waive" or "writeOff").SelectMany(form => form.Inputs)
                .ToLookup(input => input.Name);
            return (inputs["charge"].Single().Value, inputs["amount"].Single().Value,
                inputs["isEarly"].Single().IsRequired);
        }
    }

    [Fact]
    public async Task Both_sides_read_since_when_what_is_late()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 3, 20));
        const string late = "KES 7,222.00 Late since 12 Feb 2026: 2 payments and KES 200.00 in fees.";
        (await desk.Borrower.GetAsync("my")).Reads(late);
        (await desk.Admin.GetAsync(desk.Loan)).Reads(
            "18 % interest a year", desk.Phone, "Agent: Some One", late, "Next payment KES 3,511.00 due on 12 Apr 2026",
            "To pay off everything today KES 20,", "Principal Interest Fees", "3,211.00 300.00 100.00 3,611.00");
        (await desk.CollectAsync("3611")).Reads(
            "Posted KES 3,611.00 for Chebet Koech. KES 3,611.00 is still due now.",
            "Late since 12 Mar 2026: 1 payment and KES 100.00 in fees.");
    }

    [Fact]
    public async Task All_that_is_late_comes_first_on_the_borrowers_page()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var project = await new NewOffice(house, desk.Sandbox.Id, desk.Sandbox.Admin)
            .ProjectAsync("openLoansPerBorrowerMax=2", "open=yes", "capital=50000", "proof=OWN 2");
        await desk.Sandbox.MoveAsync(new(2026, 2, 10));
        await desk.Sandbox.LentAsync(desk.Member, NewOffice.KeyOf(project));

        await desk.Sandbox.MoveAsync(new(2026, 2, 13));
        (await desk.Borrower.GetAsync("my")).Reads("Late KES", "Late since 12 Feb 2026", "Pay", "Your other loans");
        await desk.Sandbox.MoveAsync(new(2026, 3, 13));
        var page = await desk.Borrower.GetAsync("my");
        page.Reads("in all, on 2 loans.", "Late since 12 Feb 2026", "Late on your loan of", "Late since 10 Mar 2026");
        var sums = Regex.Matches(page.Text, @"KES ([\d,.]+\d)").Select(one => decimal.Parse(one.Groups[1].Value,
            CultureInfo.InvariantCulture)).ToList();
        Assert.Contains(sums[0] - sums[1], sums[2..]);
    }

    [Fact]
    public async Task The_page_to_pay_says_what_holds_here()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var page = await desk.Borrower.GetAsync($"my/pay/{desk.Key}");
        page.Reads("to your agent", "a code with the amount on this page", "By transfer", "Call Some One");
        Assert.All(["No agent visits you", "text message"], page.Omits);

        await desk.Admin.DoAsync($"office/people/{await desk.Member.IdAsync()}", "assign", "agentId=");
        (await desk.Borrower.GetAsync($"my/pay/{desk.Key}")).Reads("Bring the money to the office.", "No agent visits");
    }

    [Fact]
    public async Task Each_button_of_a_correction_names_what_it_proposes()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var page = await desk.Admin.GetAsync(desk.Loan);
        Assert.All(["Propose the waiver", "Propose the new schedule", "Propose the write-off"], page.Says);
        page.Omits(">Propose<");
    }

    [Fact]
    public async Task The_round_has_an_agents_own_borrowers_until_they_have_paid()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var other = await house.MemberAsync("ORIGINATOR_AGENT", LoanDesk.NewPhone(), by: desk.Sandbox.Admin);
        (await desk.Agent.GetAsync("office/round")).Says("Nothing is due by this day.");
        (await desk.Agent.GetAsync("office/round?until=2026-03-12")).Reads("To collect KES 7,022.00 1 loan");
        await desk.Sandbox.MoveAsync(new(2026, 2, 12));
        var round = await desk.Agent.GetAsync("office/round");
        round.Reads("To collect KES 3,511.00", "Chebet Koech KES 3,511.00", "Call Collect");
        Assert.Equal(($"tel:{desk.Phone}", desk.Loan), (round.LinkTo("tel:"), round.LinkTo("office/loans/")));
        var own = $"office/round?agent={await desk.Sandbox.Agent.IdAsync()}";
        (await desk.Admin.GetAsync(own)).Says("Chebet");
        (await PageClient.Of(other).GetAsync(own)).Omits("Chebet");
        (await desk.Admin.GetAsync($"office/round?agent={await other.IdAsync()}")).Omits("Chebet");
        (await PageClient.Of(house.Stranger).GetAsync(own)).Omits("Chebet");
        await desk.CollectAsync("3511");
        (await desk.Agent.GetAsync("office/round")).Reads("Cash collected today KES 3,511.00", "Nothing is due");
    }

    [Fact]
    public async Task A_write_off_shows_its_day_reason_and_loss_and_takes_what_still_comes()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 8, 20));
        await desk.Admin.DoAsync(desk.Loan, "writeOff", "reason=Moved away");
        (await desk.Second.GetAsync(desk.Loan)).Reads("Moved away Some Admin", "KES 20,000.00 of principal");
        await desk.Second.DoAsync(desk.Loan, "accept");
        await desk.Sandbox.MoveAsync(new(2026, 8, 21));
        await desk.Admin.DoAsync(desk.Loan, "transfer", LoanDesk.Transfer("700", "LOST-1", "2026-08-21"));
        (await desk.CollectAsync("500")).Reads(
            "Written off on 20 Aug 2026 KES 20,000.00 Moved away", "Recovered since KES 1,200.00",
            "KES 500.00 recovered after the write-off");
        (await desk.Admin.GetAsync("office/loans?show=lost")).Reads("Total 20,000.00 – –");
        (await desk.Borrower.GetAsync("my")).Says("is still owed.");
    }

    [Fact]
    public async Task A_pause_of_days_that_are_over_waits_for_a_second_admin()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 2, 20));
        (await desk.Admin.DoAsync(desk.Loan, "pause", "fromOn=2026-02-10", "untilOn=2026-03-01", "reason=Flood"))
            .Reads("Nothing changes until another admin confirms it.", "8 days late");
        (await desk.Second.DoAsync(desk.Loan, "accept"))
            .Reads("On time", "Lateness paused from 10 Feb 2026 to 28 Feb 2026", "Flood");
        (await desk.Admin.DoAsync(
                desk.Loan, "plan", "duration=8", "interestRate=9", "firstDueOn=2026-04-01", "reason=Flood"))
            .Reads("on 1 Apr 2026.", "8 months, 9 % interest a year");
    }

    [Fact]
    public async Task A_member_who_can_get_no_code_is_invited_instead_of_asked_for_one()
    {
        var sandbox = await Sandbox.OpenAsync(house, "DeskImported", LoanDesk.NewPhone());
        await ImportAsync("members?", $"name,phone,member no\nRose Auma,{LoanDesk.NewPhone()},7");
        await ImportAsync($"loans?projectKey={sandbox.Project}&on=2026-01-12&",
            "member no,loan amount,instalments,paid out on,principal owed,interest owed,next due date\n"
                + "7,12000,12,2025-11-15,12000,0,2025-12-15");
        var admin = PageClient.Of(sandbox.Admin);
        var round = await admin.GetAsync("office/round");
        round.Reads("Rose Auma", "Has not registered yet");
        var loan = await admin.GetAsync(round.LinkTo("office/loans/"));
        loan.Reads("Rose Auma has not registered yet", "It came by bank or mobile money", "Loan imported, with KES");
        loan.Omits("Take cash");

        async Task ImportAsync(string place, string list)
        {
            using var answer = await sandbox.Admin.SendAsync(
                new ByteArrayContent(Encoding.UTF8.GetBytes(list)),
                to: new Uri(sandbox.Admin.Endpoint, $"/imports/{place}dryRun=false"));
            answer.EnsureSuccessStatusCode();
        }
    }
}
