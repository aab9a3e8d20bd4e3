using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Web.Portals.Operating;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Today, the inbox and the menu show one list of work, and the operator has one too.</summary>
public sealed class WorkListTests(LendingHouse house)
{
    private const string Inbox = "office/inbox";

    [Fact]
    public async Task Today_the_inbox_and_the_menu_agree_for_each_person()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Admin.DoAsync("office/money/withdrawal", "withdraw", "amount=20000", "reference=CASH-1");
        var other = await desk.Sandbox.BorrowerAsync(LoanDesk.NewPhone());
        var application = await house.KeptApplicationAsync(other, desk.Sandbox.Project);
        var loan = LendingHouse.TextOf(
            await other.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }),
            "applyForLoan", "key");
        await desk.Agent.DoAsync(desk.Loan, "cash", "amount=500");
        await HasAsync(desk.Admin, "Some One asks for KES 20,000.00", "1 payment to confirm");
        await HasAsync(desk.Agent, "1 payment to confirm");

        await desk.Admin.DoAsync($"office/loans/{loan}", "approve");
        await house.AgreedAsync(other, loan);
        await HasAsync(desk.Admin, "1 signed loan is not paid out yet", "1 payment to confirm");

        // The payout waits for the second admin, so it is no work for the one who has ordered it.
        Assert.Equal(1, CountIn(await desk.Admin.DoAsync($"office/loans/{loan}", "payout"), Inbox));
        await HasAsync(desk.Admin, "1 payment to confirm");
        await HasAsync(desk.Second, "Payout: Some One", "1 payment to confirm");
        (await desk.Admin.GetAsync(Inbox)).Reads("Waits for somebody else", "Payout: Some One");

        static async Task HasAsync(PageClient person, params string[] work)
        {
            (await person.GetAsync(Inbox)).Reads([$"To do {work.Length}", .. work]);
            var today = await person.GetAsync("office");
            today.Reads(["To do", .. work]);
            Assert.Equal(work.Length, Regex.Count(Regex.Match(today.Html, "(?s)tasks work.*?</ul>").Value, "<li"));
            Assert.Equal(work.Length, CountIn(await person.GetAsync("office/people"), Inbox));
        }
    }

    [Fact, Slow]
    public async Task The_count_in_the_menu_is_read_again_after_a_minute_and_not_for_each_page()
    {
        await using var own = new LendingHouse();
        var desk = await LoanDesk.OpenAsync(own);
        await desk.Admin.DoAsync("office/money/withdrawal", "withdraw", "amount=20000", "reference=CASH-1");
        Assert.Equal(0, CountIn(await desk.Second.GetAsync("office/loans"), Inbox));
        await desk.Admin.DoAsync(desk.Loan, "waive", "charge=Principal", "amount=40", "reason=Flood");

        Assert.Equal(0, CountIn(await desk.Second.GetAsync("office/loans"), Inbox));
        own.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(1, CountIn(await desk.Second.GetAsync("office/loans"), Inbox));
        Assert.Equal(0, CountIn(await desk.Second.DoAsync(desk.Loan, "accept"), Inbox));
    }

    [Fact]
    public async Task The_step_of_the_second_admin_stays_open_and_is_the_operators_task_until_it_is_confirmed()
    {
        const string task = "Check who uses the admin account of Zawadi";
        var office = await NewOffice.OpenAsync(house, "Seconded", "STRICT");
        var second = await house.MemberAsync("ORIGINATOR_ADMIN", "second@seconded.example", "Zawadi", office.Admin);
        var owner = PageClient.Of(house.Operator);

        (await office.Pages.GetAsync("office")).Reads("0 of 7 are done", "The operator must still confirm");
        var health = await owner.GetAsync("node");
        health.Reads("To do", $"{task} Seconded", "There is no automatic backup yet.");
        health.Omits("Nothing is wrong.");
        Assert.True(CountIn(health, "node") > 0);

        await house.Operator.DataAsync(Change("confirmAdmin", $"userId: \"{await second.IdAsync()}\""));
        (await office.Pages.GetAsync("office")).Says("1 of 7 are done");
        (await owner.GetAsync("node")).Omits(task);
    }

    [Theory]
    [InlineData(119, "The last backup is less than two hours old.")]
    [InlineData(47 * 60, "The last backup is 47 hours old.")]
    [InlineData(73 * 60, "The last backup is 3 days old.")]
    public void The_operator_reads_the_age_of_the_last_backup(int minutes, string said) =>
        Assert.Equal(said, BackupWords.AgeOf(WordsTests.In("en"), TimeSpan.FromMinutes(minutes)));

    private static int CountIn(PageClient.Shown page, string place)
    {
        var entry = Regex.Match(page.Html, $"(?s)<nav.*?<a href=\"{place}\"(.*?)</a>");
        Assert.True(entry.Success, page.Text);
        return int.Parse($"0{Regex.Match(entry.Groups[1].Value, @"count"">(\d+)").Groups[1].Value}", null);
    }
}
