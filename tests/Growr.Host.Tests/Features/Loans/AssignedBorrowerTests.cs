using System.Globalization;
using System.Text.Json;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Loans;

public sealed class AssignedBorrowerTests(LendingHouse house)
{
    [Fact]
    public async Task An_agent_lists_and_handles_loans_of_the_borrowers_who_are_assigned_and_no_others()
    {
        var (agent, other) = (await house.MemberAsync("ORIGINATOR_AGENT", "+254725000001"), await house.MemberAsync("ORIGINATOR_AGENT", "+254725000002"));
        var (borrower, person) = await house.BorrowerAsync("+254725000003");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        var (agentId, otherId, borrowerId) = (await IdAsync(agent), await IdAsync(other), await IdAsync(borrower));

        await AssignAsync("a1", borrowerId, agentId);
        Assert.Equal([loan], await LoansAsync(agent, ""));
        Assert.Equal([loan], await LoansAsync(agent, $"(projectKey: \"{house.Project}\")"));
        Assert.Equal([loan], await LoansAsync(agent, "(status: DISBURSED)"));
        Assert.Empty(await LoansAsync(agent, "(status: DRAFT)"));
        Assert.Empty(await LoansAsync(other, ""));
        Assert.Empty(await LoansAsync(other, "(status: DISBURSED)"));
        Assert.DoesNotContain(loan, await LoansAsync(house.Agent, ""));      // whose she was before
        foreach (var (who, sees) in (ValueTuple<ApiClient, bool>[])[(agent, true), (other, false)])
        {
            Assert.Equal(sees, (await who.DataAsync($$"""{ loan(key: "{{loan}}") { key } }""")).GetProperty("loan").ValueKind == JsonValueKind.Object);
            Assert.Equal(sees, (await who.DataAsync($$"""{ findByLoan(loanKey: "{{loan}}") { edges { cursor } } }""")).GetProperty("findByLoan").GetProperty("edges").GetArrayLength() > 0);
        }
        Assert.Equal("NOT_FOUND", await other.CodeAsync(AskForCode("p1", loan)));
        Assert.Equal("NOT_FOUND", await other.CodeAsync($$"""mutation { requestServiceOtp(commandId: "p2", key: "{{loan}}", service: "Goat", quantity: 1) { key } }"""));
        var payment = LendingHouse.TextOf(await agent.DataAsync(AskForCode("p3", loan)), "requestPaymentCode", "key");
        Assert.Equal("NOT_FOUND", await other.CodeAsync(Confirm("p4", payment, await LendingHouse.CodeAsync(borrower, payment))));

        await AssignAsync("a2", borrowerId, otherId);
        Assert.Equal("NOT_FOUND", await agent.CodeAsync(AskForCode("p5", loan)));
        Assert.Equal("FORBIDDEN", await other.CodeAsync(Confirm("p6", payment, await LendingHouse.CodeAsync(borrower, payment))));      // the cash would be the first one's
        payment = LendingHouse.TextOf(await other.DataAsync(AskForCode("p7", loan)), "requestPaymentCode", "key");
        await other.DataAsync(Confirm("p8", payment, await LendingHouse.CodeAsync(borrower, payment)));
        await AssignAsync("a3", borrowerId, null);
        Assert.Empty(await LoansAsync(other, ""));
    }

    [Fact]
    public async Task An_agent_finds_no_borrower_of_another_agent_by_list_search_link_or_request()
    {
        var (agent, other) = (await house.MemberAsync("ORIGINATOR_AGENT", "+254725000051"), await house.MemberAsync("ORIGINATOR_AGENT", "+254725000052"));
        var id = await IdAsync(await house.MemberAsync("BORROWER", "+254725000053", "Zawadi Kamau", agent));
        var request = $$"""mutation { createPresentationRequest(commandId: "r", projectKey: "{{house.Project}}", borrowerId: "{{id}}") { id } }""";
        foreach (var (who, count) in (ValueTuple<ApiClient, int>[])[(agent, 1), (other, 0)])
        {
            foreach (var filter in (string[])["first: 5", "search: \"Zawadi\"", "contact: \"+254725000053\"", $"agentId: \"{await IdAsync(agent)}\""])
                Assert.Equal(count, (await who.DataAsync($$"""{ members({{filter}}) { totalCount } }""")).GetProperty("members").GetProperty("totalCount").GetInt32());
            Assert.Equal(count == 1, (await who.DataAsync($$"""{ user(id: "{{id}}") { name } }""")).GetProperty("user").ValueKind == JsonValueKind.Object);
            Assert.Equal(count == 1 ? 200 : 404, (await PageClient.Of(who).GetAsync($"office/people/{id}")).Status);
        }
        await agent.DataAsync(request);
        Assert.Equal("NOT_FOUND", await other.CodeAsync(request));
    }

    [Fact]
    public async Task Admins_and_the_agent_of_a_borrower_find_whose_loan_is_whose_and_nobody_else_does()
    {
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254725000031");
        var agentId = await IdAsync(agent);
        var people = new List<(string Id, string Loan, ApiClient Client)>();
        foreach (var phone in (string[])["+254725000032", "+254725000033"])
        {
            var (borrower, person) = await house.BorrowerAsync(phone);
            people.Add((await IdAsync(borrower), await house.AppliedAsync(borrower, person), borrower));
            await AssignAsync(house.NewCommand(), people[^1].Id, agentId);
        }
        foreach (var (id, loan, borrower) in people)
        {
            foreach (var who in (ApiClient[])[agent, house.Admin])
            {
                Assert.Equal([loan], await LoansAsync(who, $"(borrowerId: \"{id}\")"));
                Assert.Equal([loan], await LoansAsync(who, $"(borrowerId: \"{id}\", status: DRAFT, projectKey: \"{house.Project}\")"));
                Assert.Empty(await LoansAsync(who, $"(borrowerId: \"{id}\", status: REPAID)"));
            }
            foreach (var who in (ApiClient[])[house.Agent, house.Stranger]) Assert.Equal("NOT_FOUND", await who.CodeAsync($$"""{ loans(borrowerId: "{{id}}") { edges { cursor } } }"""));
            Assert.Equal("FORBIDDEN", await borrower.CodeAsync($$"""{ loans(borrowerId: "{{id}}") { edges { cursor } } }"""));
        }
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync($$"""{ loans(borrowerId: "{{agentId}}") { edges { cursor } } }"""));
    }

    [Fact]
    public async Task An_admin_lists_what_the_borrowers_of_an_agent_owe_until_a_day()
    {
        var (agent, (borrower, person)) = (await house.MemberAsync("ORIGINATOR_AGENT", "+254725000041"), await house.BorrowerAsync("+254725000042"));
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        await AssignAsync(house.NewCommand(), await IdAsync(borrower), await IdAsync(agent));
        var due = DateOnly.Parse((await borrower.DataAsync($$"""{ getSchedule(key: "{{loan}}") { due } }""")).GetProperty("getSchedule")[0].GetProperty("due").GetString()!, CultureInfo.InvariantCulture);
        Assert.Equal([loan], await LoansAsync(house.Admin, $"(agentId: \"{await IdAsync(agent)}\", dueUntil: \"{due:yyyy-MM-dd}\")"));
        Assert.Empty(await LoansAsync(house.Admin, $"(agentId: \"{await IdAsync(agent)}\", dueUntil: \"{due.AddDays(-1):yyyy-MM-dd}\")"));
        Assert.DoesNotContain(loan, await LoansAsync(house.Admin, $"(agentId: \"{await IdAsync(house.Agent)}\")"));
        Assert.Equal("FORBIDDEN", await agent.CodeAsync($$"""{ loans(agentId: "{{await IdAsync(agent)}}") { edges { cursor } } }"""));
    }

    [Fact]
    public async Task Who_invites_a_borrower_as_an_agent_has_her_and_an_admin_lists_whose_they_are()
    {
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254725000011");
        var (agentId, mine) = (await IdAsync(agent), await IdAsync(await house.MemberAsync("BORROWER", "+254725000012", by: agent)));
        var nobodys = await IdAsync(await house.MemberAsync("BORROWER", "+254725000013", by: house.Admin));
        Assert.Equal([mine], await OfAsync(agentId));
        await AssignAsync("i1", nobodys, agentId);
        Assert.Equal([.. new[] { mine, nobodys }.Order(StringComparer.Ordinal)], (await OfAsync(agentId)).Order(StringComparer.Ordinal));
        await AssignAsync("i2", nobodys, null);
        await AssignAsync("i1", nobodys, agentId);        // a repeat is no new command
        Assert.Equal([mine], await OfAsync(agentId));
        Assert.Equal("CONFLICT", await house.Admin.CodeAsync(Assign("i1", mine, null)));
        await house.Admin.DataAsync($$"""mutation { removeMember(commandId: "i3", userId: "{{agentId}}") { status } }""");
        Assert.Empty(await OfAsync(agentId));
    }

    [Fact]
    public async Task Only_an_admin_gives_borrowers_and_only_those_and_to_those_of_the_own_organization()
    {
        var (borrower, agent) = (await IdAsync(await house.MemberAsync("BORROWER", "+254725000021")), await IdAsync(house.Agent));
        var strange = await IdAsync(await house.MemberAsync("ORIGINATOR_AGENT", "+254725000022", by: house.Stranger));
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync(Assign("o1", borrower, agent)));
        Assert.Equal("NOT_FOUND", await house.Stranger.CodeAsync(Assign("o2", borrower, strange)));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(Assign("o3", borrower, strange)));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(Assign("o4", borrower, await IdAsync(house.SecondAdmin))));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(Assign("o5", agent, agent)));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(Assign("o6", borrower, "nobody")));
    }

    private Task<JsonElement> AssignAsync(string command, string borrower, string? agent) => house.Admin.DataAsync(Assign(command, borrower, agent));

    private async Task<string[]> OfAsync(string agent) => [.. (await house.Admin.DataAsync($$"""{ members(agentId: "{{agent}}") { edges { node { id agentId } } } }""")).GetProperty("members").GetProperty("edges")
        .EnumerateArray().Select(edge => edge.GetProperty("node").GetProperty("id").GetString()!)];

    private static async Task<string[]> LoansAsync(ApiClient client, string arguments) =>
        [.. (await client.DataAsync($$"""{ loans{{arguments}} { edges { node { key } } } }""")).GetProperty("loans").GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node").GetProperty("key").GetString()!)];

    private static string Assign(string command, string borrower, string? agent) =>
        $$"""mutation { assignBorrower(commandId: "{{command}}", borrowerId: "{{borrower}}"{{(agent is null ? "" : $", agentId: \"{agent}\"")}}) { id agentId } }""";

    private static string AskForCode(string command, string loan) => $$"""mutation { requestPaymentCode(commandId: "{{command}}", loanKey: "{{loan}}", amount: { amount: "500", currency: "KES" }) { key } }""";

    private static string Confirm(string command, string payment, string code) => $$"""mutation { confirmRepayment(commandId: "{{command}}", key: "{{payment}}", code: "{{code}}") { status } }""";

    private static async Task<string> IdAsync(ApiClient client) => LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");
}
