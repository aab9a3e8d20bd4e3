using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Ussd;

/// <summary>A whole loan in cash, between a borrower and an agent who have only the menu.</summary>
public sealed class CashStoryTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task A_borrower_registers_borrows_and_repays_in_cash()
    {
        var (lender, agent) = (house.Lender, house.Lender.Agent);
        var (member, invitation) = await lender.InviteAsync("Halima Njeri");
        Assert.StartsWith("CON Done, Halima N.", await house.Phone(member).TypeAsync(invitation, Pin, Pin, "1"));
        await lender.IssueAsync(member);
        await SeesAsync("END Approved: KES 6,000.00", member, "3", "1", "6000", "3", "1", "1", Pin);
        await SeesAsync("END Signed.", member, "1", Pin);
        var loan = Assert.Single((await lender.AskAsync(new ListLoans())).Items()).Key;
        await lender.DoAsync(new AddDisbursement(loan));
        await house.DialAsync(agent, "2", member.Phone, await CodeAsync("RECEIVED 6000.00 KES"));
        Assert.Equal(LoanStatus.Disbursed, (await lender.LoanAsync(loan)).Status);

        await SeesAsync("CON Code sent to Halima N", agent, "1", member.Phone, "6000", "1");
        await SeesAsync("END Received KES 6,000.00. Your loan is repaid.", member, await CodeAsync("PAID 6000.00 KES"));
        await SeesAsync("CON You have no open loan.", member, "1");
        Assert.Equal(LoanStatus.Repaid, (await lender.LoanAsync(loan)).Status);
        Assert.Equal("", house.Portal.Log.Errors);

        async Task<string> CodeAsync(string words) => TextInbox.CodeIn(await house.TextAsync(member, words));
    }

    private async Task SeesAsync(string screen, Member caller, params string[] answers) =>
        Assert.StartsWith(screen, (await house.DialAsync(caller, answers)).Screen);
}
