using Growr.Actors.Common;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Loans;

public sealed class LaterRepeatTests
{
    [Fact]
    public async Task What_is_sent_again_on_a_later_business_day_is_answered_as_before()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (borrower, person) = await house.BorrowerAsync("+254796000001");
        var said = new List<(ApiClient Who, string Document, object? Variables, string Answer)>();
        async Task<string> SayAsync(ApiClient who, string document, object? variables = null)
        {
            said.Add((who, document, variables, $"{await who.DataAsync(document, variables)}"));
            return said[^1].Answer.Split('"')[^2];
        }

        await SayAsync(house.Admin, $$"""mutation { activateProject(commandId: "later-1", key: "{{await house.DraftAsync("Later")}}") { key } }""");
        var loan = await SayAsync(borrower, LendingHouse.Apply.Replace("key status loanRef userDid payoutAmount { amount }", "key", StringComparison.Ordinal),
            new { id = "later-2", application = await house.ApplicationAsync(borrower, person, house.Project) });
        await SayAsync(house.Admin, $$"""mutation { approveLoan(commandId: "later-3", key: "{{loan}}") { key } }""");
        await house.AgreedAsync(borrower, loan);
        var payout = await SayAsync(house.Admin, $$"""mutation { addDisbursement(commandId: "later-4", loanKey: "{{loan}}") { key } }""");
        await SayAsync(house.Agent, $$"""mutation { confirmDisbursement(commandId: "later-5", key: "{{payout}}", code: "{{await LendingHouse.CodeAsync(borrower, payout)}}") { key } }""");
        var cash = await SayAsync(house.Agent, $$"""mutation { requestPaymentCode(commandId: "later-6", loanKey: "{{loan}}", amount: { amount: "500", currency: "KES" }) { key } }""");
        await SayAsync(house.Agent, $$"""mutation { confirmRepayment(commandId: "later-7", key: "{{cash}}", code: "{{await LendingHouse.CodeAsync(borrower, cash)}}") { key } }""");
        await SayAsync(house.Admin, $$"""mutation { addRepayment(commandId: "later-8", loanKey: "{{loan}}", rail: BANK, amount: { amount: "700", currency: "KES" }, proof: "LATER-8") { key } }""");
        await SayAsync(house.Agent, """mutation { depositCash(commandId: "later-9", amount: { amount: "300", currency: "KES" }, reference: "LATER-9") { agentId } }""");

        await new EndOfDay(house.Node, new TenantId(house.Organization)).CloseAsync(house.Clock.Today);
        foreach (var (who, document, variables, answer) in said) Assert.Equal(answer, $"{await who.DataAsync(document, variables)}");
    }

    [Fact]
    public async Task What_is_sent_again_when_its_project_has_changed_and_ended_is_answered_as_before()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (investor, borrower, project) = (await house.MemberAsync("INVESTOR", "late@funds.example"), await house.KeptBorrowerAsync("+254796000002", "Amina"), await house.ProjectAsync("Ended"));
        var said = new List<(ApiClient Who, string Document, object? Variables, string Answer)>();
        async Task<string> SayAsync(ApiClient who, string document, object? variables = null)
        {
            said.Add((who, document, variables, $"{await who.DataAsync(document, variables)}"));
            return said[^1].Answer.Split('"')[^2];
        }

        var intent = await SayAsync(investor, $$"""mutation { requestInvitation(commandId: "ended-1", projectKey: "{{project}}", message: "We know goats.") { id } }""");
        await house.Admin.DataAsync($$"""mutation { approveInvestor(commandId: "ended-2", intentId: "{{intent}}") { status } }""");
        await SayAsync(investor, Deals.Accept, new { id = "ended-3", intent, commitment = Deals.Commitment() });
        await SayAsync(borrower, $$"""mutation { createPresentationRequest(commandId: "ended-4", projectKey: "{{project}}") { dcqlQuery nonce expiresAt id } }""");
        await SayAsync(house.Agent, $$"""
            mutation { requestApplicationOtp(commandId: "ended-5", borrowerId: "{{await Deals.IdAsync(borrower)}}", projectKey: "{{project}}", loan: { amount: { amount: "20000", currency: "KES" }, duration: 6 }) { expiresAt key } }
            """);

        var criteria = Cast.Criteria.Replace("\"version\": 1", "\"version\": 2", StringComparison.Ordinal).Replace("GOOD", "BEST", StringComparison.Ordinal);
        await house.Admin.DataAsync("mutation($key: ID!, $criteria: String!) { modifyProjectParams(commandId: \"ended-6\", key: $key, changes: { eligibilityCriteria: $criteria }) { version } }", new { key = project, criteria });
        await house.Admin.DataAsync($$"""mutation { deactivateProject(commandId: "ended-7", key: "{{project}}", reason: "Enough") { status } }""");
        await new EndOfDay(house.Node, new TenantId(house.Organization)).CloseAsync(house.Clock.Today);
        foreach (var (who, document, variables, answer) in said) Assert.Equal(answer, $"{await who.DataAsync(document, variables)}");

        // What is new is refused, and what was meant otherwise, too.
        Assert.Equal("FORBIDDEN", await investor.CodeAsync(said[0].Document.Replace("ended-1", "ended-8", StringComparison.Ordinal)));
        Assert.Equal("ILLEGAL_STATE", await investor.CodeAsync(Deals.Accept, new { id = "ended-9", intent, commitment = Deals.Commitment() }));
        Assert.Equal("CONFLICT", await investor.CodeAsync(Deals.Accept, new { id = "ended-3", intent, commitment = Deals.Commitment("6000") }));
    }
}
