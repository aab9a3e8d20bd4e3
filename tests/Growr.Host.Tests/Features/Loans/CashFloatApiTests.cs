using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CashFloatApiTests(LendingHouse house)
{
    private const string Floats = "{ cashFloats { edges { node { agentId collected { amount } deposited { amount } held { amount } } } } }";

    [Fact]
    public async Task An_agent_brings_cash_to_the_bank_and_no_more_than_was_taken()
    {
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254738000001");
        var id = await IdAsync(agent);
        Assert.Empty((await agent.DataAsync(Floats)).GetProperty("cashFloats").Nodes());
        await CollectAsync(agent, "+254738000002", "700");
        foreach (var one in (ApiClient[])[agent, house.Agent]) Assert.Equal("VALIDATION", await one.CodeAsync(Deposit("f0", "999999999", "SLIP 0")));       // nobody's slip yet
        var first = LendingHouse.TextOf((await agent.DataAsync(Deposit("f1", "500", "SLIP 1"))).GetProperty("depositCash"), "held", "amount");
        var again = LendingHouse.TextOf((await agent.DataAsync(Deposit("f1", "500", "SLIP 1"))).GetProperty("depositCash"), "held", "amount");
        Assert.Equal(("200.00", "200.00"), (first, again));
        Assert.Equal("CONFLICT", await agent.CodeAsync(Deposit("f1", "100", "SLIP 1")));
        Assert.Equal("DUPLICATE", await agent.CodeAsync(Deposit("f2", "100", "SLIP 1")));
        Assert.Equal("VALIDATION", await agent.CodeAsync(Deposit("f3", "200.01", "SLIP 3")));
        Assert.Equal("DUPLICATE", await house.Agent.CodeAsync(Deposit("f1", "500", "SLIP 1")));
        // Taken since: a repeat is still the command it was.
        await CollectAsync(agent, "+254738000003", "300");
        Assert.Equal("500.00", LendingHouse.TextOf((await agent.DataAsync(Deposit("f1", "500", "SLIP 1"))).GetProperty("depositCash"), "held", "amount"));
        var own = Assert.Single((await agent.DataAsync(Floats)).GetProperty("cashFloats").Nodes());
        Assert.Equal((id, "1000.00", "500.00"), (LendingHouse.TextOf(own, "agentId"), LendingHouse.TextOf(own, "collected", "amount"), LendingHouse.TextOf(own, "deposited", "amount")));
        Assert.Contains((await house.Admin.DataAsync(Floats)).GetProperty("cashFloats").Nodes(), one => one.GetRawText() == own.GetRawText());

        await agent.DataAsync(Deposit("f4", "100", "SLIP 4"));
        var page = (await agent.DataAsync("{ cashDeposits(first: 1) { edges { cursor node { reference } } pageInfo { hasNextPage } } }")).GetProperty("cashDeposits");
        Assert.Equal(("SLIP 1", true), (LendingHouse.TextOf(Assert.Single(page.Nodes()), "reference"), page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean()));
        var rest = $$"""{ cashDeposits(agentId: "{{id}}", after: "{{LendingHouse.TextOf(page.GetProperty("edges")[0], "cursor")}}") { edges { node { reference } } } }""";
        Assert.Equal("SLIP 4", LendingHouse.TextOf(Assert.Single((await house.Admin.DataAsync(rest)).GetProperty("cashDeposits").Nodes()), "reference"));
        foreach (var other in (ApiClient[])[house.Agent, house.Stranger]) Assert.Empty((await other.DataAsync(rest)).GetProperty("cashDeposits").Nodes());
    }

    [Fact]
    public async Task An_admin_brings_the_cash_to_the_bank_of_an_agent_who_is_gone()
    {
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254738000011");
        var id = await IdAsync(agent);
        await CollectAsync(agent, "+254738000012", "300");
        Assert.Equal("ILLEGAL_STATE", await agent.CodeAsync($$"""mutation { eraseUser(commandId: "with-cash", secret: "{{ApiClient.Pin}}") { userId } }"""));
        await house.Admin.DataAsync($$"""mutation { removeMember(commandId: "gone-with-cash", userId: "{{id}}") { status } }""");
        var deposit = Deposit("g1", "300", "SLIP 11").Replace("reference:", $"agentId: \"{id}\", reference:", StringComparison.Ordinal);
        Assert.Equal("NOT_FOUND", await house.Agent.CodeAsync(deposit));
        Assert.Equal("0.00", LendingHouse.TextOf((await house.Admin.DataAsync(deposit)).GetProperty("depositCash"), "held", "amount"));
    }

    [Fact]
    public async Task Others_see_no_cash_and_deposit_none()
    {
        var (borrower, _) = await house.BorrowerAsync("+254738000004");
        foreach (var client in (ApiClient[])[borrower, house.Investor, house.Operator])
            foreach (var document in (string[])[Floats, Deposit("x1", "1", "S")]) Assert.Equal("FORBIDDEN", await client.CodeAsync(document));
        Assert.Empty((await house.Stranger.DataAsync(Floats)).GetProperty("cashFloats").Nodes());
        Assert.Equal("VALIDATION", await house.Stranger.CodeAsync(Deposit("x2", "1", "S")));
    }

    private static string Deposit(string command, string amount, string reference) =>
        $$"""mutation { depositCash(commandId: "{{command}}", amount: { amount: "{{amount}}", currency: "KES" }, reference: "{{reference}}") { held { amount } } }""";

    private static async Task<string> IdAsync(ApiClient client) => LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");

    private async Task CollectAsync(ApiClient agent, string phone, string amount)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        await house.Admin.DataAsync($$"""mutation { assignBorrower(commandId: "{{house.NewCommand()}}", borrowerId: "{{await IdAsync(borrower)}}", agentId: "{{await IdAsync(agent)}}") { id } }""");
        var key = LendingHouse.TextOf(await agent.DataAsync($$"""mutation { requestPaymentCode(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "{{amount}}", currency: "KES" }) { key } }"""), "requestPaymentCode", "key");
        await agent.DataAsync($$"""mutation { confirmRepayment(commandId: "{{house.NewCommand()}}", key: "{{key}}", code: "{{await LendingHouse.CodeAsync(borrower, key)}}") { status } }""");
    }
}
