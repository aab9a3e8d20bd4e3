using Growr.Actors.Common;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Texts;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Ussd;

/// <summary>Screens say what a borrower can check with a pencil, and offer only what applies to her.</summary>
[Slow]
public sealed class MenuWordsTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task The_late_fee_is_told_before_signing_and_named_when_it_is_owed()
    {
        await Lender.ProjectAsync("Weekly", terms => terms with
        {
            PeriodUnit = PeriodUnit.Week,
            Penalty = new() { LateFee = Kes("100") },
        });
        var member = await Lender.BorrowerAsync();
        var phone = await house.DialAsync(member, "3", "2", "12000");
        Assert.Equal("CON How many weeks (3 to 12)?", phone.Screen);
        Assert.Equal("CON Choose 3 to 12:", await phone.TypeAsync("1"));
        await phone.TypeAsync("6", "1", "1", Pin);
        phone = await house.DialAsync(member);
        Assert.StartsWith("CON You get KES 12,000.00. 6 weekly payments of about KES 2,02", phone.Screen);
        Assert.StartsWith("CON Each late payment costs KES 100.00 more.", await phone.TypeAsync("1"));
        await phone.TypeAsync(Pin);
        var loan = (await Lender.AskAsync(new ListLoans(BorrowerId: member.Id))).Edges[0].Node.Key;
        await Lender.DoAsync(new Growr.Features.Payments.AddDisbursement(loan));
        await house.DialAsync(
            Lender.Agent, "2", member.Phone, TextInbox.CodeIn(await house.TextAsync(member, "RECEIVED")));

        Assert.Matches(@"\nNext KES 2,02\S+ on \S+\nStill to pay KES 12,14\S+ or KES 12,000.00 to close today\n",
            (await house.DialAsync(Lender.Agent, "1", member.Phone)).Screen);
        Assert.DoesNotContain("profile", (await house.DialAsync(member)).Screen);
        Assert.EndsWith("3 Pay off early\n0 Back", (await house.DialAsync(member, "1")).Screen);

        await house.Portal.PassAsync(days: 17);
        Assert.Matches(@"^CON Late since \S+: 2 payments and KES 200.00 in fees.\nDue now: KES 4,24",
            (await house.DialAsync(member, "1")).Screen);
        Assert.StartsWith("CON Halima N\nDue now KES 4,24", (await house.DialAsync(Lender.Agent, "4", "1")).Screen);
    }

    [Fact]
    public async Task An_offer_says_before_its_first_question_that_other_loans_rule_it_out()
    {
        var member = await Lender.BorrowerAsync();
        await Lender.LendAsync(member);
        var phone = await house.DialAsync(member, "3");
        var open = await Lender.ApplyAsync(member, Lender.Project);
        Assert.StartsWith("CON Another application is open.", await phone.TypeAsync("1"));

        await Lender.DoAsync(new CancelLoan(open.Key, "It is too little."), member.Caller);
        Assert.StartsWith("CON How many months", await phone.TypeAsync("0", "1", "6000"));

        await Lender.LendAsync(member);
        Assert.Matches(@"^CON A further loan .* that is on \d", await phone.TypeAsync("0", "0", "1"));
    }

    [Fact]
    public async Task A_registration_that_was_finished_elsewhere_is_not_resumed()
    {
        var invited = await Lender.InviteAsync("Grace Atieno");
        Assert.StartsWith("CON Choose a PIN", await house.Phone(invited.Member).TypeAsync(invited.Code));
        Assert.Contains("1 My loan", (await house.DialAsync(await Lender.RegisterAsync(invited))).Screen);
    }

    [Fact]
    public async Task Only_the_papers_that_somebody_lacks_are_offered()
    {
        var member = await Lender.RegisterAsync(await Lender.InviteAsync("Grace Atieno"));
        Assert.Equal("CON Ask the office for (1/1):\n1 Membership\n0 Back",
            (await house.DialAsync(member, "3", "1")).Screen);
    }

    [Theory]
    [InlineData(1, "3 monthly payments of KES 100.00", "100", "100", "100")]
    [InlineData(1, "3 monthly payments of about KES 2,106.00", "2106", "2106", "2108")]
    [InlineData(1, "3 monthly payments of up to KES 6,090.00", "90", "90", "6090")]
    [InlineData(3, "2 payments every 3 months of KES 100.00", "0", "100", "100")]
    [InlineData(1, "1 payment of KES 6,270.00", "0", "0", "6270")]
    public async Task Payments_are_called_about_the_same_only_if_they_are(int every, string words, params string[] rows)
    {
        var quote = await Lender.AskAsync(new QuoteLoan(Lender.Project, Kes("6000"), 3));
        quote = quote with { Schedule = [.. quote.Schedule.Zip(rows, (row, sum) => row with { Total = Kes(sum) })] };
        Assert.Equal(words, PhoneTexts.Of("en")
            .Payments(quote, new() { Type = LoanType.Declining, InterestRate = RateE4.Zero, PeriodEvery = every }));
    }
}
