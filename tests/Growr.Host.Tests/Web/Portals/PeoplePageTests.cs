using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Web.Portals.ImportedOffice;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The table of people, a person's page, and the search.</summary>
public sealed class PeoplePageTests(LendingHouse house, PostgresServer server)
{
    private const string People = "office/people";

    [Fact]
    public async Task A_member_who_has_not_registered_has_loans_a_number_and_an_agent()
    {
        var (office, agent, id) = await LendingAsync("Unregistered", "+254714900001");
        var peter = await office.IdOfAsync("M-002");
        var page = $"{People}/{peter}";
        Assert.All(["M-002", "68 days late", "Cash needs a code"], (await office.Admin.GetAsync(page)).Says);
        var debts = $$"""{ borrowerDebts(borrowerIds: ["{{peter}}"]) { daysPastDue } }""";
        foreach (var other in (ApiClient[])[agent, house.Stranger])
            Assert.Equal(0, (await other.DataAsync(debts)).GetProperty("borrowerDebts").GetArrayLength());

        (await office.Admin.DoAsync(page, "assign", $"agentId={id}")).Says("Wanjiru now visits Peter Kamau.");
        var left = decimal.Parse(
            LendingHouse.TextOf(
                (await agent.DataAsync("{ loans { edges { node { outstandingAmount { amount } } } } }"))
                .GetProperty("loans").Nodes().Single(), "outstandingAmount", "amount"),
            System.Globalization.CultureInfo.InvariantCulture);
        Assert.Contains(RowsOf(await office.Admin.GetAsync(People)), row =>
            row.Contains("Not registered 68 days late|", StringComparison.Ordinal)
            && row.EndsWith($"|M-002|+254722123402|Wanjiru|{left:N2}", StringComparison.Ordinal));
        (await PageClient.Of(agent).GetAsync(page)).Says("68 days late");
        Assert.Matches(@"^\d{6}$", (await PageClient.Of(agent).PostAsync(page, "resend")).Code);
    }

    [Fact]
    public async Task Many_borrowers_go_to_an_agent_with_their_loans()
    {
        var (office, agent, id) = await LendingAsync("Many", "+254714900002");
        var (admin, round) = (office.Admin, PageClient.Of(agent));
        await admin.PostAsync(People, "invite", "type=OriginatorAgent", "name=Otieno", "phone=0714900003", "locale=en");
        var (other, peter) = (await office.IdOfAsync("Otieno"), await office.IdOfAsync("Peter"));
        (await admin.PostAsync(People, "give", $"agentId={id}")).Says("Tick the borrowers");
        (await admin.DoAsync(People, "give", $"pick-3={peter}", $"agentId={other}")).Says("now visits 1 borrower.");
        var all = await admin.FillAsync(People, "move", "fromAgentId=", $"agentId={id}");
        await admin.PostAsync(People, all);
        (await round.GetAsync("office/loans")).Says("2 loans");
        (await admin.DoAsync(People, "move", $"fromAgentId={other}", $"agentId={id}")).Says("visits 4 borrowers.");
        (await round.GetAsync("office/loans")).Says("3 loans");

        // A form that comes again does not take whoever has lost the agent since.
        await admin.PostAsync($"{People}/{peter}", "assign", "agentId=");
        await admin.PostAsync(People, all);
        await admin.PostAsync(
            People, "invite", "type=Borrower", "name=Rehema", "phone=0714900004", "locale=en", $"agentId={id}");
        Assert.Equal(["Name", "Grac", "Hali", "John", "Rehe", "Tota"],
            RowsOf(await round.GetAsync(People)).Select(row => row[..4]));
    }

    [Fact]
    public async Task Nobody_is_assigned_across_organizations_or_by_an_agent()
    {
        var (office, agent, id) = await LendingAsync("Across", "+254714900005");
        var (own, foreign) = (await office.IdOfAsync("Peter"), await Deals.IdAsync(house.Agent));
        var theirs = await Deals.IdAsync(await house.MemberAsync("BORROWER", "+254714900006"));
        (await office.Admin.PostAsync(People, "give", $"pick-0={own}", $"pick-1={theirs}", $"agentId={id}"))
            .Says("No such borrower.");
        (await office.Admin.PostAsync(People, "move", $"agentId={foreign}")).Says("No such agent.");
        (await office.Admin.DoAsync(People, "move", $"fromAgentId={foreign}", $"agentId={id}")).Says("0 borrowers.");
        Assert.Equal("FORBIDDEN",
            await agent.CodeAsync($$"""mutation { assignBorrowers(commandId: "all", agentId: "{{id}}") }"""));
    }

    [Fact]
    public async Task A_member_number_is_corrected_and_belongs_to_one_member()
    {
        var office = await OpenAsync(house, "Numbers");
        var id = await office.IdOfAsync("Peter");
        var page = $"{People}/{id}/correct";
        (await office.Admin.PostAsync(page, "membership", "number=m 001")).Says("Another member has this number.");
        Assert.Equal(422, (await office.Admin.PostAsync(page, "membership", "since=2090-01-01")).Status);
        var done = await office.Admin.DoAsync(page, "membership", "number=M-020", "since=2018-02-03");
        Assert.All(["M-020", "3 Feb 2018", "peter@example.org"], done.Says);
        Assert.Equal(id, await office.IdOfAsync("M-020"));
        (await office.CheckAsync(List("loans-right").Replace("M-001", "M-020"))).Says("Peter Kamau");
    }

    [Fact]
    public async Task One_search_finds_a_name_a_phone_a_loan_and_a_receipt_but_only_of_own_borrowers()
    {
        var (office, agent, _) = await LendingAsync("Sought", "+254714900007");
        var loan = LendingHouse.TextOf(
            (await office.Api.DataAsync("""{ loans(search: "L-103") { edges { node { key } } } }"""))
            .GetProperty("loans").Nodes().Single(), "key");
        var payment = LendingHouse.TextOf(await office.Api.DataAsync($$"""
            mutation { addRepayment(commandId: "paid", loanKey: "{{loan}}", rail: BANK, proof: "TK7 55XQ",
              amount: { amount: "700", currency: "KES" }) { key } }
            """), "addRepayment", "key");
        foreach (var text in (string[])["hali", "0722 123 403", "M-003", "L-103", loan[..8], "tk755xq", payment[..8]])
        {
            var found = await office.Admin.GetAsync($"office/search?q={text}");
            found.Says("Halima Yusuf");
            Assert.DoesNotContain("Peter", found.Text, StringComparison.Ordinal);
            (await PageClient.Of(agent).GetAsync($"office/search?q={text}")).Says("Nothing fits.");
        }
        Assert.Matches($"payments/{payment}", (await office.Admin.GetAsync("office/search?q=tk755xq")).Html);
        // An imported loan and an imported member keep their numbers.
        Assert.Contains("L-103", (await ShownTable.ReadAsync(office.Admin, "office/loans")).Column("Number"));
        Assert.Matches(@"(?s)number\s*M-003.*number\s*L-103",
            (await office.Admin.GetAsync($"receipts/{payment}")).Text);
        Assert.Matches("(?s)<header>.*action=\"sign-out\".*action=\"office/search\".*</header>",
            (await office.Admin.GetAsync("office")).Html);
    }

    [Theory]
    [InlineData("office")]
    [InlineData("node")]
    public async Task An_admin_gets_another_address_and_loses_the_authenticator(string portal)
    {
        var (_, first) = await house.OrganizationAsync($"Helped{portal}");
        var lost = await house.MemberAsync("ORIGINATOR_ADMIN", $"old@{portal}.example", "Baraka", first);
        var helper = PageClient.Of(portal == "node" ? house.Operator : first);
        var page = $"{portal}/people/{await Deals.IdAsync(lost)}";
        Assert.Equal(422, (await helper.PostAsync(page, "authenticator")).Status);
        (await helper.DoAsync(page, "authenticator", "spoken=yes")).Says("Baraka can sign in with the password");
        Assert.False(await lost.IsInAsync());
        var asked = await helper.PostAsync($"{page}/correct", "ask", $"contact=new@{portal}.example");
        await helper.PostAsync($"{page}/correct", asked.Form("change", $"otp={asked.Code}"));
        (await helper.GetAsync(page)).Says($"Baraka now signs in with new@{portal}.example.");
    }

    [Fact]
    public async Task Staff_are_removed_and_erased_but_a_borrower_with_a_loan_is_not()
    {
        var (office, agent, id) = await LendingAsync("Leaving", "+254714900008");
        Assert.Equal(422, (await office.Admin.PostAsync($"{People}/{id}", "remove")).Status);
        await office.Admin.DoAsync($"{People}/{id}", "remove", "sure=yes");
        Assert.False(await agent.IsInAsync());
        (await office.Admin.DoAsync($"{People}/{id}", "erase", "sure=yes")).Says("Name erased");
        Assert.DoesNotContain(id, (await office.Admin.GetAsync(People)).Html, StringComparison.Ordinal);
        var page = $"{People}/{await office.IdOfAsync("Peter")}";
        Assert.All(["has an open loan", "gets no new loan"],
            (await office.Admin.PostAsync(page, "erase", "sure=yes")).Says);
        Assert.DoesNotContain("no new loan", (await office.Admin.DoAsync(page, "stay")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_invites_an_investor_finds_them_and_withdraws_the_invitation()
    {
        const string page = "node/people", email = "email=sought@funds.example";
        var helper = PageClient.Of(house.Operator);
        await helper.PostAsync(page, "invite", "type=Investor", "name=Found Fund", email);
        var place = (await helper.PostAsync(page, "find", email)).Location!;
        (await helper.GetAsync(place)).Says("Found Fund has not registered yet");
        await helper.DoAsync($"{place}/correct", "withdraw");
        (await helper.PostAsync(page, "find", email)).Says("Nobody fits.");
        Assert.Equal(404, (await helper.GetAsync($"{page}/{await Deals.IdAsync(house.Agent)}")).Status);
    }

    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task Assigning_and_searching_work_on_PostgreSql()
    {
        await using var other = new LendingHouse { Database = await server.NewDatabaseAsync() };
        var tests = new PeoplePageTests(other, server);
        await tests.Many_borrowers_go_to_an_agent_with_their_loans();
        await tests.One_search_finds_a_name_a_phone_a_loan_and_a_receipt_but_only_of_own_borrowers();
    }

    private async Task<(ImportedOffice Office, ApiClient Agent, string AgentId)> LendingAsync(string name, string phone)
    {
        var office = await OpenAsync(house, name);
        await office.TakeAsync(Loans, await office.CheckAsync(List("loans-total-row")));
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", phone, "Wanjiru", office.Api);
        return (office, agent, await Deals.IdAsync(agent));
    }
}
