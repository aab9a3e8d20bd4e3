using System.Text.Json;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>The people of an office find, count and put in order what they look for.</summary>
public sealed class OfficeListTests(LendingHouse house)
{
    [Fact]
    public async Task A_loan_and_its_payments_name_their_borrower_to_admins_and_the_assigned_agent_alone()
    {
        var (borrower, loan) = await LoanAsync("+254741000001", "Akinyi Odhiambo");
        var id = await IdAsync(borrower);
        var other = await house.MemberAsync("ORIGINATOR_AGENT", "+254741000002");
        const string named = "{ edges { node { borrower { id name } } } }";
        foreach (var staff in (ApiClient[])[house.Admin, house.Agent])
        {
            foreach (
                var node in (JsonElement[])
                    [
                        (await staff.DataAsync($$"""{ loan(key: "{{loan}}") { borrower { id name } } }""")).GetProperty(
                            "loan"
                        ),
                        (await staff.DataAsync($$"""{ loans(borrowerId: "{{id}}") {{named}} }"""))
                            .GetProperty("loans")
                            .Nodes()
                            .Single(),
                        (await staff.DataAsync($$"""{ payments(search: "Akinyi Odhiambo") {{named}} }"""))
                            .GetProperty("payments")
                            .Nodes()
                            .Single(),
                    ]
            )
                Assert.Equal(
                    (id, "Akinyi Odhiambo"),
                    (LendingHouse.TextOf(node, "borrower", "id"), LendingHouse.TextOf(node, "borrower", "name"))
                );
        }
        // She knows who she is; nobody else gets as far as the loan.
        Assert.Equal(
            JsonValueKind.Null,
            (await borrower.DataAsync($$"""{ loan(key: "{{loan}}") { borrower { name } } }"""))
                .GetProperty("loan")
                .GetProperty("borrower")
                .ValueKind
        );
        foreach (var stranger in (ApiClient[])[other, house.Investor, house.Stranger])
        {
            Assert.Equal(
                JsonValueKind.Null,
                (await stranger.DataAsync($$"""{ loan(key: "{{loan}}") { borrower { name } } }"""))
                    .GetProperty("loan")
                    .ValueKind
            );
            foreach (var list in (string[])["loans", "payments"])
                Assert.DoesNotContain(
                    "Akinyi",
                    (await stranger.DataAsync($$"""{ {{list}}(first: 100) {{named}} }""")).ToString(),
                    StringComparison.Ordinal
                );
        }
        foreach (var nobody in (ApiClient[])[house.Operator, house.Public])
            Assert.DoesNotContain(
                "Akinyi",
                (await nobody.AskAsync($$"""{ loans(first: 100) {{named}} }""")).ToString(),
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task Loans_are_found_by_name_phone_and_amount_however_they_are_typed()
    {
        var (_, loan) = await LoanAsync("+254741000011", "Muthoni Wanjirũ", "17250");
        foreach (
            var search in (string[])
                [
                    "wanjirũ",
                    "  MUTHONI wanj ",
                    "0741 000 011",
                    "+254 741 000 011",
                    "000011",
                    "17,250",
                    "17250.00",
                    "wanjiru 17250",
                    loan,
                ]
        )
            Assert.True(
                (await KeysAsync(house.Admin, "loans", "first: 100, search: $search", search)).Contains(loan),
                search
            );
        foreach (var search in (string[])["wanjiru 17251", "anjiru", "muthoni wanjiru kamau", "0741000012", "%"])
            Assert.False(
                (await KeysAsync(house.Admin, "loans", "first: 100, search: $search", search)).Contains(loan),
                search
            );
    }

    [Fact]
    public async Task Pages_in_any_order_show_each_loan_once_and_say_how_many_there_are()
    {
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254741000020");
        var (agentId, amounts) = (await IdAsync(agent), (string[])["9000", "21000", "15000"]);
        for (var i = 0; i < amounts.Length; i++)
        {
            var (borrower, person) = await house.BorrowerAsync(
                $"+25474100002{i + 1}",
                name: $"Person {(char)('C' - i)}"
            );
            await house.AppliedAsync(borrower, person, amounts[i]);
            await house.Admin.DataAsync(
                $$"""mutation { assignBorrower(commandId: "{{house.NewCommand()}}", borrowerId: "{{await IdAsync(borrower)}}", agentId: "{{agentId}}") { id } }"""
            );
        }
        Assert.Equal(["9000.00", "15000.00", "21000.00"], await InOrderAsync("AMOUNT", false));
        Assert.Equal(["21000.00", "15000.00", "9000.00"], await InOrderAsync("AMOUNT", true));
        Assert.Equal(["15000.00", "21000.00", "9000.00"], await InOrderAsync("BORROWER", false));
        Assert.Equal(3, (await InOrderAsync("KEY", false)).Distinct().Count());

        async Task<List<string>> InOrderAsync(string order, bool isDown)
        {
            var (seen, after) = (new List<string>(), "");
            for (var hasMore = true; hasMore;)
            {
                var page = (
                    await agent.DataAsync(
                        $$"""
                        { loans(first: 1, orderBy: {{order}}, descending: {{(
                            isDown ? "true" : "false"
                        )}}{{after}}) { totalCount totals { count contractAmount { amount } outstandingAmount { amount } }
                          edges { node { contractAmount { amount } } } pageInfo { hasNextPage endCursor } } }
                        """
                    )
                ).GetProperty("loans");
                Assert.Equal(
                    (3, 3, "45000.00"),
                    (
                        page.GetProperty("totalCount").GetInt32(),
                        page.GetProperty("totals")[0].GetProperty("count").GetInt32(),
                        LendingHouse.TextOf(page.GetProperty("totals")[0], "contractAmount", "amount")
                    )
                );
                seen.Add(LendingHouse.TextOf(page.Nodes().Single(), "contractAmount", "amount"));
                (hasMore, after) = (
                    page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean(),
                    $", after: \"{LendingHouse.TextOf(page, "pageInfo", "endCursor")}\""
                );
            }
            Assert.Equal(
                "VALIDATION",
                await agent.CodeAsync($$"""{ loans(orderBy: NEXT_DUE_ON{{after}}) { totalCount } }""")
            );
            return seen;
        }
    }

    [Fact]
    public async Task Payments_are_found_by_reference_name_and_day_and_summed()
    {
        var (borrower, loan) = await LoanAsync("+254741000031", "Otieno Ferdinand");
        await house.Admin.DataAsync(
            $$"""mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "731.50", currency: "KES" }, rail: MOBILE_MONEY, proof: "OFF 731 QX") { key } }"""
        );
        foreach (var search in (string[])["off731qx", "otieno 731.50", "ferdinand OFF731QX"])
            Assert.Single(await KeysAsync(house.Admin, "payments", "search: $search, direction: REPAYMENT", search));
        Assert.Empty(await KeysAsync(house.Admin, "payments", "search: $search, direction: DISBURSEMENT", "off731qx"));
        Assert.Empty(await KeysAsync(house.Admin, "payments", "search: $search, untilOn: \"2020-01-01\"", "off731qx"));
        var found = (
            await house.Agent.DataAsync(
                """{ payments(search: "Ferdinand") { totalCount totals { direction status count amount { amount } } } }"""
            )
        ).GetProperty("payments");
        Assert.Equal(
            (2, "DISBURSEMENT 1 20000.00", "REPAYMENT 1 731.50"),
            (found.GetProperty("totalCount").GetInt32(), SumOf(found, 0), SumOf(found, 1))
        );
        Assert.Equal(
            2,
            (await borrower.DataAsync($$"""{ findByLoan(loanKey: "{{loan}}", first: 1) { totalCount } }"""))
                .GetProperty("findByLoan")
                .GetProperty("totalCount")
                .GetInt32()
        );

        static string SumOf(JsonElement page, int at) =>
            page.GetProperty("totals")[at] is var one
                ? $"{LendingHouse.TextOf(one, "direction")} {one.GetProperty("count").GetInt32()} {LendingHouse.TextOf(one, "amount", "amount")}"
                : "";
    }

    [Fact]
    public async Task People_are_found_by_name_and_phone_also_after_they_changed()
    {
        var client = await house.MemberAsync("BORROWER", "+254741000041", "Zipporah Chebet");
        var id = await IdAsync(client);
        foreach (var search in (string[])["zipporah", "chebet zip", "0741000041"])
            Assert.Equal([id], await IdsAsync(house.Agent, search));
        await house.Admin.DataAsync(
            $$"""mutation { updateUser(commandId: "{{house.NewCommand()}}", userId: "{{id}}", changes: { name: "Zipporah Kiprop" }, expectedVersion: {{await VersionAsync(id)}}) { name } }"""
        );
        Assert.Equal([id], await IdsAsync(house.Admin, "zipporah kiprop"));
        Assert.Empty(await IdsAsync(house.Admin, "zipporah chebet"));
        Assert.Empty(await IdsAsync(house.Stranger, "zipporah"));
        await house.MemberAsync("BORROWER", "+254741000942");
        var all = (
            await house.Admin.DataAsync("{ members(first: 1, type: BORROWER) { totalCount edges { node { id } } } }")
        ).GetProperty("members");
        Assert.True(all.GetProperty("totalCount").GetInt32() > 1);

        async Task<string[]> IdsAsync(ApiClient by, string search) =>
            [
                .. (
                    await by.DataAsync(
                        "query($search: String) { members(search: $search, orderBy: NAME) { totalCount edges { node { id } } } }",
                        new { search }
                    )
                )
                    .GetProperty("members")
                    .Nodes()
                    .Select(one => one.GetProperty("id").GetString()!),
            ];

        async Task<int> VersionAsync(string user) =>
            (await house.Admin.DataAsync($$"""{ user(id: "{{user}}") { version } }"""))
                .GetProperty("user")
                .GetProperty("version")
                .GetInt32();
    }

    [Fact]
    public async Task A_declined_application_names_who_applied_to_admins()
    {
        var (borrower, person) = await house.BorrowerAsync("+254741000051", "SUSPENDED", "Declined Wekesa");
        await borrower.AskAsync(
            LendingHouse.Apply,
            new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, house.Project) }
        );
        var found = (
            await house.Admin.DataAsync(
                """{ declinedApplications(search: "wekesa") { totalCount edges { node { borrower { id name } } } } }"""
            )
        ).GetProperty("declinedApplications");
        Assert.Equal(
            (1, await IdAsync(borrower)),
            (found.GetProperty("totalCount").GetInt32(), LendingHouse.TextOf(found.Nodes().Single(), "borrower", "id"))
        );
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync("{ declinedApplications { totalCount } }"));
    }

    [Fact]
    public async Task Who_erased_her_record_is_named_no_more()
    {
        var (borrower, person) = await house.BorrowerAsync("+254741000061", name: "Gone Nafula");
        var loan = await house.AppliedAsync(borrower, person);
        Assert.Single(await KeysAsync(house.Admin, "loans", "search: $search", "nafula"));
        await borrower.DataAsync(
            $$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", reason: "Not needed") { status } }"""
        );
        await borrower.DataAsync($$"""mutation { eraseRecord(commandId: "{{house.NewCommand()}}") }""");
        Assert.Empty(await KeysAsync(house.Admin, "loans", "search: $search", "nafula"));
        Assert.Equal(
            JsonValueKind.Null,
            (await house.Admin.DataAsync($$"""{ loan(key: "{{loan}}") { borrower { name } } }"""))
                .GetProperty("loan")
                .GetProperty("borrower")
                .ValueKind
        );
    }

    private async Task<(ApiClient Borrower, string Loan)> LoanAsync(string phone, string name, string amount = "20000")
    {
        var (borrower, person) = await house.BorrowerAsync(phone, name: name);
        var loan = await house.AppliedAsync(borrower, person, amount);
        await house.PaidOutAsync(borrower, loan);
        return (borrower, loan);
    }

    private static async Task<string[]> KeysAsync(ApiClient client, string list, string arguments, string search) =>
        [
            .. (
                await client.DataAsync(
                    $$"""query($search: String) { {{list}}({{arguments}}) { edges { node { key } } } }""",
                    new { search }
                )
            )
                .GetProperty(list)
                .Nodes()
                .Select(node => node.GetProperty("key").GetString()!),
        ];

    private static async Task<string> IdAsync(ApiClient client) =>
        LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");
}
