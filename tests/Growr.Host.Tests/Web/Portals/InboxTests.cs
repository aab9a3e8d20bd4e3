using System.Globalization;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using static Growr.Host.Tests.Features.Loans.LendingHouse;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;
using static Growr.Host.Tests.Web.Portals.NewOffice;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>What Today and the inbox ask an admin to do.</summary>
public sealed class InboxTests(LendingHouse house)
{
    private const string Inbox = "office/inbox", Alone = "You are the only admin.", Steps = "Steps to your first loan";

    [Fact]
    public async Task The_checklist_follows_the_office_until_its_first_loan_is_paid_out()
    {
        var office = await OpenAsync(house, "Checklist");
        await DoneAsync(0);
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254768410001", by: office.Admin);
        var borrower = await house.MemberAsync("BORROWER", "+254768410002", by: agent);
        await DoneAsync(2);
        Lacks(await PageClient.Of(agent).GetAsync("office"), Steps);
        await office.AdmitAsync(borrower);
        var project = await office.ProjectAsync();
        await DoneAsync(3);
        await office.DoAsync(project, "activate");
        await DoneAsync(4);
        await office.DoAsync($"{project}/capital", "fund", "amount=20000", "proof=OWN 1");
        var (_, payout) = await office.OrderAsync(borrower, project);
        await DoneAsync(5);

        await HandOverAsync(agent, borrower, payout);
        var today = await office.Pages.GetAsync("office");
        Lacks(today, Steps);
        Lacks(today, Alone);

        async Task DoneAsync(int steps) => (await office.Pages.GetAsync("office")).Says($"{steps} of 6 are done");
    }

    [Fact]
    public async Task The_second_admin_sees_who_asked_for_what_and_why_with_the_amounts_before_and_after()
    {
        var office = await OpenAsync(house, "Inboxed", "STRICT");
        (await office.Pages.GetAsync(Inbox)).Says(Alone);
        var second = await house.MemberAsync("ORIGINATOR_ADMIN", "second@inboxed.example", "Brian", office.Admin);
        var pages = PageClient.Of(second);
        await SeesAsync("Check who uses the admin account of Brian");
        await house.ConfirmAsync(house.Operator, second);
        var borrower = await house.MemberAsync("BORROWER", "+254768410003", "Chebet", second);
        var project = await office.ProjectAsync("interestRate=0", "open=yes", "capital=50000", "proof=OWN 1");
        await office.AdmitAsync(borrower);
        var (loan, payout) = await office.OrderAsync(borrower, project);
        await SeesAsync("To do 1", "Payout: Chebet", "Asked by Some Admin", "KES 0.00 → KES 20,000.00");
        await office.DoAsync("office/money/withdrawal", "withdraw", "amount=20000", "reference=CASH-1");
        await HandOverAsync(second, borrower, payout);
        await SeesAsync("Nothing waits for you.");

        await office.Admin.DataAsync(Change("rescheduleLoan", $$"""
            key: "{{loan}}", terms: { type: DECLINING, interestRate: "0" }, duration: 10, reason: "Drought"
            """));
        await office.DoAsync(
            $"{project}/capital", "refund", "kind=Principal", "amount=4000", "proof=OUT 1", "reason=Roof");
        await SeesAsync("To do 2", "Drought", "→ KES 2,000.00", "Roof", "KES 30,000.00 → KES 26,000.00");
        (await pages.GetAsync("office")).Says("An investor repayment of KES 4,000.00 from Goats is proposed");
        var own = await office.Pages.GetAsync(Inbox);
        own.Says("Nothing waits for you.");
        Lacks(own, Alone);
        Lacks(await office.Pages.GetAsync("office"), "is proposed");
        Lacks(await PageClient.Of(house.Stranger).GetAsync(Inbox), "Roof");

        await pages.DoAsync($"{project}/capital", "confirm:");
        (await pages.GetAsync(project)).Says("KES 26,000");
        await second.DataAsync(Change("rejectLoanChange", $"key: \"{loan}\""));
        await SeesAsync("Nothing waits for you.");

        var paid = await office.Admin.DataAsync(Change("addRepayment", $$"""
            loanKey: "{{loan}}", amount: { amount: "1500", currency: "KES" }, rail: BANK, proof: "IN 1"
            """, "key"));
        var reversal = $"key: \"{TextOf(paid, "addRepayment", "key")}\", reason: \"Wrong loan\", enteredWrongly: true";
        await office.Admin.DataAsync(Change("reversePayment", reversal));
        await SeesAsync("Wrong loan", "we will enter it again", "KES 1,500.00 → KES 0.00");
        (await pages.GetAsync("office")).Says("A payment of Chebet is to be reversed");
        await second.DataAsync(Change("reversePayment", reversal));
        await SeesAsync("To do 1", "Enter the KES 1,500.00 of Chebet again");

        async Task SeesAsync(params string[] texts) => Assert.All(texts, (await pages.GetAsync(Inbox)).Says);
    }

    [Fact]
    public async Task A_month_waits_for_an_admin_who_is_surely_another_person()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Inboxmonth", "+254768410006");
        await sandbox.ChooseStrictAsync();
        var second = await house.MemberAsync("ORIGINATOR_ADMIN", "second@inboxmonth.example", by: sandbox.Admin);
        var first = await sandbox.TodayAsync();
        await sandbox.MoveAsync(first.AddMonths(1));
        await PageClient.Of(sandbox.Admin).DoAsync($"office/month?month={first:yyyy-MM}", "propose:");
        Assert.All(["Nothing waits for you.", "is to be closed"], (await PageClient.Of(second).GetAsync(Inbox)).Says);

        await house.Operator.DataAsync(Change("confirmAdmin", $"userId: \"{await second.IdAsync()}\""));
        (await PageClient.Of(second).GetAsync("office")).Says("is to be closed");
    }

    [Fact]
    public async Task Corrections_show_what_the_loan_has_after_them()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Waiving", "+254768410004");
        var second = await sandbox.ColleagueAsync("second@waiving.example");
        var loan = await sandbox.LentAsync(await sandbox.BorrowerAsync("+254768410005"));
        await sandbox.MoveAsync((await sandbox.TodayAsync()).AddDays(220));

        var waiver = await AgreeAsync("waive", "charge=Penalty", "amount=40");
        var after = await second.DataAsync($$"""{ loan(key: "{{loan}}") { left: outstandingAmount { amount } } }""");
        var left = decimal.Parse(TextOf(after, "loan", "left", "amount"), CultureInfo.InvariantCulture);
        Assert.All(["waive KES 40.00 of penalties", $"KES {left + 40:N2} → KES {left:N2}"], waiver.Says);
        (await AgreeAsync("writeOff")).Says("Written off KES 0.00 → KES 20,000.00");
        (await AgreeAsync("undoWriteOff")).Says("Written off KES 20,000.00 → KES 0.00");

        async Task<PageClient.Shown> AgreeAsync(string form, params string[] fields)
        {
            await PageClient.Of(sandbox.Admin).DoAsync($"office/loans/{loan}", form, [.. fields, "reason=Flood"]);
            var inbox = await PageClient.Of(second).GetAsync(Inbox);
            await PageClient.Of(second).DoAsync($"office/loans/{loan}", "accept");
            return inbox;
        }
    }
}
