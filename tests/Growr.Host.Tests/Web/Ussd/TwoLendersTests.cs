using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Web.Endpoints;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Ussd;

/// <summary>A member of two organizations of one node uses the menu, the pages and text messages.</summary>
[Slow]
public sealed class TwoLendersTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task She_chooses_the_lender_after_a_PIN_that_fits_both_and_borrows_there()
    {
        var (second, here, there) = await JoinBothAsync(1, Pin);
        await second.IssueAsync(there);
        var phone = house.Phone(here);
        Assert.Equal("CON Growr\nEnter PIN:", await phone.TypeAsync());
        Assert.Equal("CON Which lender (1/1)?\n1 Ahero Growers\n2 Ahero Growers 2\n0 Exit", await phone.TypeAsync(Pin));
        Assert.Contains("1 Dairy goats 19.6%/year: KES 1,000 for 12 months costs 100.",
            await phone.TypeAsync("2", "3"));
        Assert.StartsWith("END Approved", await phone.TypeAsync("1", "6000", "3", "1", "1", Pin));
        Assert.Equal(phone.Screen, await phone.RepeatAsync());
        Assert.Single((await second.AskAsync(new ListLoans(), there.Caller)).Edges);
        Assert.StartsWith("CON You have no open loan", (await house.DialAsync(here, "1", "1")).Screen);
    }

    [Fact]
    public async Task Different_PINs_need_no_choice_and_a_block_ends_only_that_account()
    {
        var (second, here, there) = await JoinBothAsync(2, "7305");
        Assert.Contains("Halima", (await house.DialAsync(here)).Screen);
        var phone = house.Phone(here);
        Assert.StartsWith("CON Wrong PIN. 2 tries left.", await phone.TypeAsync("9164"));
        Assert.Contains("Wanjiru", await phone.TypeAsync("7305"));
        await house.Phone(here).TypeAsync("9164", "9164");
        Assert.Contains("Wanjiru", await house.Phone(here).TypeAsync("7305"));
        Assert.Contains("too many wrong PINs", (await house.DialAsync(here)).Screen);
        await second.DoAsync(new BlockUser(there.Id, "A test"));
        Assert.StartsWith("END This session has ended", await phone.TypeAsync("1"));
        Assert.StartsWith("END Ahero Growers: too many wrong PINs", await house.Phone(here).TypeAsync());
    }

    [Fact]
    public async Task The_page_asks_for_lender_and_code_at_once_and_a_foreign_sandbox_changes_no_number()
    {
        var (second, here, there) = await JoinBothAsync(3, Pin);
        await house.Portal.Node.AddOrganizationAsync(
            DemoCommand.Cooperative(new(Ids.NewOrdered()), 9) with { Country = "UG", IsSandbox = true });
        var browser = new PageClient(house.Portal.Pages);
        string[] typed = [$"phone=0{here.Phone[4..]}", $"pin={Pin}"];
        var asked = await browser.PostAsync("sign-in", "phone", typed);
        asked.Says("Ahero Growers 4");
        asked.Says("Code from the text message");
        var code = TextInbox.CodeIn(await house.TextAsync(here, "code to sign in"));
        await browser.PostAsync(
            "sign-in", asked.Form("phone", [.. typed, $"organizationId={second.Tenant}", $"otp={code}"]));
        (await browser.GetAsync("me")).Says(here.Phone);
        Assert.Single(await house.Gate.Get<Logins>().ListAsync(there.Id));
    }

    [Fact]
    public async Task The_menu_stops_at_the_quote_of_a_loan_above_the_cap_of_its_lender()
    {
        var lender = await FoundAsync(house.Gate, house.Inbox.CodeAsync, 5, hasProject: false);
        await lender.ProjectAsync("Fee", terms => terms with { DisbursementFeeFixed = Kes("120") });
        await lender.DoAsync(new UpdateOrganization(new() { YearlyRateMax = RateE4.FromPercent(28) }, 1));
        var phone = await house.DialAsync(await lender.BorrowerAsync(), "3");
        Assert.Contains("KES 50,000 for 12 months", phone.Screen);
        Assert.Contains("more than the legal cap", await phone.TypeAsync("1", "6000", "3"));
        Assert.Contains("1 Accept", await phone.TypeAsync("2", "6000", "12"));
    }

    [Fact]
    public async Task STOP_ends_the_reminders_of_both()
    {
        var (_, here, there) = await JoinBothAsync(4, Pin);
        using var reply = new FormUrlEncodedContent([new("from", here.Phone), new("text", "STOP")]);
        await new PageClient(house.Portal.Pages).SendAsync($"{ReplyEndpoint.Path}/{Handset.Secret}", reply);
        foreach (var member in (Member[])[here, there])
            Assert.False((await house.Gate.AskAsync(member.Caller, new GetMe())).WantsReminders);
    }

    private async Task<(Lender Second, Member Here, Member There)> JoinBothAsync(int number, string pin)
    {
        var second = await FoundAsync(house.Gate, house.Inbox.CodeAsync, number);
        var here = await house.Lender.BorrowerAsync();
        var invited = await second.DoAsync(
            new AddMember(new() { Type = UserType.Borrower, Name = "Wanjiru Njeri", Phone = here.Phone }));
        var code = TextInbox.CodeIn(await house.TextAsync(here, "invites you"));
        Assert.Contains("Halima", (await house.DialAsync(here)).Screen);
        var phone = house.Phone(here);
        Assert.Equal("CON Growr\n1 I have a code\nEnter PIN:", await phone.TypeAsync());
        Assert.StartsWith("CON Done, Wanjiru", await phone.TypeAsync("1", code, pin, pin, "1"));
        return (second, here, new(here.Phone, here.Caller with { User = invited.User.Id, Tenant = second.Tenant }));
    }
}
