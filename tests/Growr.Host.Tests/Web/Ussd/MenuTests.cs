using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Help;
using Growr.Features.Loans;
using Growr.Features.Registers;
using Growr.Features.Tenancy;
using Growr.Features.Texts;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Ussd;

/// <summary>The menus of borrowers and agents.</summary>
public sealed class MenuTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task Registering_takes_the_code_and_a_good_PIN_twice_and_goes_on_after_a_cut()
    {
        var (member, code) = await Lender.InviteAsync("Wilhelmina Akinyi Njeri");
        var phone = house.Phone(member);
        Assert.Equal("CON Welcome to Ahero Growers.\nEnter the code from the SMS:", await phone.TypeAsync());
        Assert.StartsWith("CON A code has 6 digits.", await phone.TypeAsync("12"));
        Assert.StartsWith(
            "CON Wrong code. 2 tries left.", await phone.TypeAsync(Guess.Wrong(code)));
        Assert.StartsWith("CON Choose a PIN", await phone.TypeAsync(code));
        phone = house.Phone(member);
        Assert.StartsWith("CON That PIN is too easy", await phone.TypeAsync("1234"));
        Assert.StartsWith("CON The two PINs differ.", await phone.TypeAsync("5938", "5939"));
        Assert.Equal("END Goodbye.", await phone.TypeAsync(Pin, Pin, "2"));
        Assert.Equal(UserStatus.Invited, (await Lender.AskAsync(new GetUser(member.Id)))!.Status);
        await house.PassAsync(TimeSpan.FromMinutes(11));
        phone = house.Phone(member);
        Assert.StartsWith("CON Done, Wilhelmina N. You are registered.", await phone.TypeAsync(code, Pin, Pin, "1"));
        Assert.StartsWith("CON Hello Wilhelmina N\n1 My loan", await phone.TypeAsync("1"));
    }

    [Fact]
    public async Task A_new_plan_that_costs_more_is_told_and_then_declined_or_signed_with_the_PIN()
    {
        var member = await Lender.BorrowerAsync();
        var loan = await Lender.LoanAsync(await Lender.LendAsync(member));
        await OfferAsync();
        Assert.Contains("Dial *384*77# to sign.", await house.TextAsync(member, "new plan offered: 6 x up to"));
        Assert.Equal("END Your present plan stays.", (await house.DialAsync(member, "2")).Screen);
        await OfferAsync();
        var phone = await house.DialAsync(member, "0", "1");
        Assert.StartsWith("CON New plan: 6 x up to KES 1,0", phone.Screen);
        Assert.StartsWith("CON To pay all today: KES 6,000.00.", await phone.TypeAsync("1"));
        Assert.StartsWith("CON With a new plan you get no cash-back.", await phone.TypeAsync("1"));
        Assert.Equal(0, (await Lender.LoanAsync(loan.Key)).RescheduledCount);
        Assert.StartsWith("END Signed. Your next payment is", await phone.TypeAsync(Pin));
        await house.TextAsync(member, "your loan has a new plan");

        async Task OfferAsync()
        {
            var proposed = await Lender.DoAsync(new RescheduleLoan(loan.Key, loan.Terms, 6, "Drought"));
            await Lender.DoAsync(new ConfirmLoanChange(loan.Key, proposed.Proposal!.Number), Lender.SecondAdmin);
        }
    }

    [Fact]
    public async Task Wrong_PINs_lock_as_everywhere_and_a_code_from_the_agent_gives_a_new_one()
    {
        var member = await Lender.BorrowerAsync();
        var phone = house.Phone(member);
        Assert.StartsWith("CON Wrong PIN. 2 tries left.", await phone.TypeAsync("5938"));
        Assert.StartsWith("CON Wrong PIN. 2 tries left.", await phone.RepeatAsync());
        Assert.Contains("Try again in 15 minutes", await phone.TypeAsync("5938", "5938"));
        Assert.StartsWith("END Ahero Growers: too many wrong PINs.", await house.Phone(member).TypeAsync());
        await ArrivalTests.RefusesAsync(
            Codes.PinLocked, Lender.DoAsync(new LoginByPhone(member.Phone, Pin), Caller.Public));
        await Lender.DoAsync(new ResetPIN(member.Phone), Lender.Agent.Caller);
        var code = TextInbox.CodeIn(await house.TextAsync(member, "new PIN"));
        Assert.StartsWith("CON Your new PIN is saved.", await house.Phone(member).TypeAsync(code, "7351", "7351"));
        Assert.NotNull((await Lender.AskAsync(new GetUser(member.Id)))!.PinResetAt);
        Assert.StartsWith("CON Hello", await house.Phone(member).TypeAsync("7351"));
    }

    [Fact]
    public async Task A_block_or_another_PIN_ends_a_dialogue_that_is_open()
    {
        var member = await Lender.BorrowerAsync();
        var (one, other) = (await house.DialAsync(member), await house.DialAsync(member));
        Assert.StartsWith("CON Hello", await one.TypeAsync("6", "4", Pin, "7351", "7351", "1"));
        Assert.StartsWith("END This session has ended.", await other.TypeAsync("1"));
        Assert.StartsWith("CON Wrong PIN.", (await house.DialAsync(member)).Screen);
        await Lender.DoAsync(new BlockUser(member.Id, "Asked for it"));
        Assert.StartsWith("END This session has ended.", await one.TypeAsync("1"));
        Assert.Contains("your access is paused", await house.Phone(member).TypeAsync());
        Assert.Contains("is not registered", await new Handset(house.Portal.Pages, "+254799000001").TypeAsync());
    }

    [Fact, Requires(Need.Node)]
    public async Task An_application_that_was_cut_goes_on_and_a_signed_loan_can_be_cancelled()
    {
        await using var own = await PhoneHouse.StartAsync();
        var lender = own.Lender;
        var member = await lender.BorrowerAsync();
        var phone = await own.DialAsync(member, "3", "1");
        Assert.StartsWith("CON Amount must be KES 1,000.00 to KES 50,000.00.", await phone.TypeAsync("999"));
        Assert.Equal("CON How many months (3 to 12)?", await phone.TypeAsync("9,000"));
        phone = await own.DialAsync(member);
        Assert.StartsWith("CON You did not finish last time.", phone.Screen);
        Assert.Matches(
            @"^CON You get KES 9,000.00. 4 monthly payments of about KES 2,33.*, total KES 9,3.* Cost 19.\d% a year",
            await phone.TypeAsync("1", "4"));
        Assert.StartsWith("CON We will check: Membership", await phone.TypeAsync("1", "2"));
        Assert.StartsWith("CON Wrong PIN.", await phone.TypeAsync("1", "5938"));
        var approved = await phone.TypeAsync(Pin);
        Assert.Equal(approved, await phone.RepeatAsync());
        var loan = Assert.Single((await lender.AskAsync(new ListLoans(BorrowerId: member.Id))).Items());
        var number = ShortNumber.Of(loan.Key.Value);
        Assert.StartsWith($"END Approved: KES 9,000.00 from Dairy goats. Loan {number}.", approved);
        Assert.Contains($"Loan {number}", await own.TextAsync(member, "approved"));
        Assert.Equal(PaymentRail.Cash, loan.PayoutTo.Rail);
        Assert.StartsWith("END Signed.", (await own.DialAsync(member, "1", Pin)).Screen);
        Assert.StartsWith("END The loan is cancelled.", (await own.DialAsync(member, "1", "2", Pin)).Screen);
        Assert.Equal(LoanStatus.Cancelled, (await lender.LoanAsync(loan.Key)).Status);
    }

    [Fact, Requires(Need.Node)]
    public async Task Who_cannot_borrow_is_told_why_and_can_ask_for_a_credential()
    {
        await using var own = await PhoneHouse.StartAsync();
        var lender = own.Lender;
        var member = await lender.BorrowerAsync(standing: "SUSPENDED");
        var phone = await own.DialAsync(member, "3", "1", "2000", "3", "1", "2", "1", Pin);
        Assert.StartsWith("CON Not possible now: a rule of the loan is not met.", phone.Screen);
        await own.TextAsync(member, "no loan now. Reason: a rule of the loan is not met. Dial *384*77# and choose 4");
        Assert.Contains("Ahero Growers", await phone.TypeAsync("0", "4", "3"));
        Assert.StartsWith("CON Membership\nValid until", await phone.TypeAsync("0", "1", "1"));
        Assert.StartsWith("CON There is nothing here now.", await phone.TypeAsync("1", Pin));
        Assert.StartsWith("CON For a loan we need proof of: Membership.", await phone.TypeAsync("00", "3"));
        await lender.DoAsync(
            new SetVCOffer("community-membership", IsOpen: true, Kes("50")));
        Assert.Contains(" costs KES 50.00.", await phone.TypeAsync("1", "1"));
        Assert.StartsWith("END We ask Ahero Growers", await phone.TypeAsync("2"));
        Assert.Contains((await lender.AskAsync(new ListVCRequests())).Items(), wish => wish.Borrower == member.Id);
    }

    [Fact]
    public async Task The_profile_is_stored_answer_by_answer_and_the_language_is_kept()
    {
        var form = new ProfileForm
        {
            ConsentVersion = "1",
            Fields = [new("main_crop", ProfileFieldKind.Text), new("goats", ProfileFieldKind.Number)],
        };
        var version = (await Lender.AskAsync(new GetOrganization(Lender.Tenant)))!.Version;
        await Lender.DoAsync(new UpdateOrganization(new() { ProfileForm = form }, (int)version));
        var member = await Lender.BorrowerAsync();
        Assert.Equal("CON Profile 2/2\nGoats\n(0 skip)", (await house.DialAsync(member, "5", "1", "Maize")).Screen);
        var phone = await house.DialAsync(member, "1");
        Assert.StartsWith("CON That answer does not fit.", await phone.TypeAsync("many"));
        Assert.StartsWith("CON Profile saved.", await phone.TypeAsync("7"));
        Assert.Equal(["Maize", "7"],
            (await Lender.AskAsync(new GetMe(), member.Caller)).Profile!.Value.Select(one => one.Value));
        await phone.TypeAsync("1", "6", "1", "2");
        Assert.Equal($"CON {PhoneTexts.Of("sw").Say("pin", ("org", "Ahero Growers"))}",
            await house.Phone(member).TypeAsync());
    }

    [Fact]
    public async Task Help_reaches_the_office_and_data_is_deleted_only_without_a_loan()
    {
        var (member, free) = (await Lender.BorrowerAsync(), await Lender.BorrowerAsync());
        await Lender.LendAsync(member);
        Assert.Contains("does not see the complaint", (await house.DialAsync(member, "6", "3")).Screen);
        await house.DialAsync(member, "4", "4", "1");
        Assert.Equal([HelpKind.Complaint, HelpKind.CopyOfData],
            (await Lender.AskAsync(new ListHelpRequests(), member.Caller)).Items().Select(one => one.Kind).Order());
        Assert.StartsWith("CON You get no SMS reminders.", (await house.DialAsync(member, "6", "5", "1")).Screen);
        var phone = await house.DialAsync(member, "4", "4", "2", Pin);
        Assert.StartsWith("CON You have an open loan or balance.", phone.Screen);
        await phone.TypeAsync("1");
        Assert.False((await Lender.AskAsync(new GetMe(), member.Caller)).IsRestricted);
        Assert.Equal("END Your data is deleted.", (await house.DialAsync(free, "4", "4", "2", Pin)).Screen);
        Assert.Contains("is not registered", await house.Phone(free).TypeAsync());
    }

    [Fact]
    public async Task An_agent_does_a_round_and_the_borrower_follows_the_loan()
    {
        var (member, agent) = (await Lender.BorrowerAsync("Pendo Wekesa"), Lender.Agent);
        var (loan, national) = (await Lender.LendAsync(member), $"0{member.Phone[4..]}");
        await house.Portal.PassAsync(days: 33);
        Assert.Contains("Pendo W KES 2,0", await DueAsync());
        Assert.Contains(": 1 payment.\nDue now: KES 2,0", (await house.DialAsync(member, "1")).Screen);

        var phone = await house.DialAsync(agent, "1");
        Assert.StartsWith("CON No member of yours", await phone.TypeAsync("0799000001"));
        Assert.StartsWith("CON Collect KES 1,500.00 from Pendo W?", await phone.TypeAsync(national, "1 500"));
        await phone.TypeAsync("1");
        var code = TextInbox.CodeIn(await house.TextAsync(member, "PAID 1500.00 KES"));
        Assert.StartsWith(
            "CON Wrong code. 2 tries left.", await phone.TypeAsync(Guess.Wrong(code)));
        Assert.EndsWith("Your cash: KES 1,500.00.", (await house.DialAsync(agent, "2", national, code)).Screen);

        await house.DialAsync(agent, "1", national, "700", "1");
        code = TextInbox.CodeIn(await house.TextAsync(member, "PAID 700.00 KES"));
        Assert.StartsWith(
            "END Received KES 700.00. Still to pay KES 3,9", (await house.DialAsync(member, code)).Screen);
        Assert.Matches(@"^CON Your payments \(1/1\):(\n\S+ KES (700|1,500).00){2}\n0 Back$",
            (await house.DialAsync(member, "1", "2")).Screen);

        await house.DialAsync(agent, "3", national, "Seed 50 kg");
        code = TextInbox.CodeIn(await house.TextAsync(member, "RECEIVED Seed"));
        Assert.Equal("END Confirmed: Seed 50 kg. Thank you.", (await house.DialAsync(member, "1", "4", code)).Screen);
        Assert.Equal(ServiceStatus.Provided, Assert.Single((await Lender.LoanAsync(loan)).Services).Status);
        Assert.Equal("END Deposit of KES 2,000.00 entered. Your cash: KES 200.00.",
            (await house.DialAsync(agent, "6", "1", "2000", "SLIP 17")).Screen);
        Assert.Equal("END Invitation sent to Grace A.",
            (await house.DialAsync(agent, "5", "12", "0788 000 001", "Grace Atieno")).Screen);
        Assert.Contains("invites you. Dial *384*77# and enter code", await house.Inbox.NextAsync("+254788000001"));

        async Task<string> DueAsync()
        {
            var list = await house.DialAsync(agent, "4");
            while (!list.Screen.Contains("Pendo", StringComparison.Ordinal) && list.Screen.Contains("9 More"))
                await list.TypeAsync("9");
            return list.Screen;
        }
    }
}
