using System.Text.Json;

namespace Growr.Host.Tests.Web.Api;

public sealed class ProjectApiTests(ApiNode node)
{
    internal const string Create = "mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key status version offer { name amount { amount currency } } } }";

    [Fact]
    public async Task A_project_is_made_funded_activated_and_read_back()
    {
        var key = await CreateAsync("p1", Offer("Dairy goats"));
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync(Activate("a0", key)));     // no way to capital yet
        await FundAsync(key);
        var activated = (await node.Admin.DataAsync(Activate("a1", key))).GetProperty("activateProject");
        Assert.Equal("ACTIVATED", activated.GetProperty("status").GetString());
        var read = (await node.Admin.DataAsync($$"""
            { project(key: "{{key}}") { status createdBy openLoans reservedAmount { amount currency }
              offer { name startDate loanMinAmount { amount } loanTerms { type interestRate dayCount periodUnit penalty { cap } } }
              funding { status source { id tranche fundingMaxAmount { amount } } } } }
            """)).GetProperty("project");
        Assert.Equal("""{"type":"DECLINING","interestRate":"18","dayCount":"ACTUAL365","periodUnit":"MONTH","penalty":{"cap":"10"}}""", read.GetProperty("offer").GetProperty("loanTerms").GetRawText());
        Assert.Equal("""{"amount":"0.00","currency":"KES"}""", read.GetProperty("reservedAmount").GetRawText());
        Assert.Equal("ACTIVE", Assert.Single(read.GetProperty("funding").EnumerateArray()).GetProperty("status").GetString());
    }

    [Theory]
    [InlineData(null, 100)]
    [InlineData(1, 1)]
    public async Task Instalments_are_what_people_can_pay_in_cash_unless_the_offer_says_otherwise(int? multiple, int expected)
    {
        var offer = JsonSerializer.SerializeToNode(Offer("Coins"))!;
        if (multiple is not null) offer["loanTerms"]!["currencyMultiple"] = multiple;
        var made = await node.Admin.DataAsync(Create.Replace("{ key", "{ offer { loanTerms { currencyMultiple } } key", StringComparison.Ordinal),
            new { id = $"coins-{multiple}", offer });
        Assert.Equal(expected, made.GetProperty("createProject").GetProperty("offer").GetProperty("loanTerms").GetProperty("currencyMultiple").GetInt32());
    }

    [Fact]
    public async Task The_same_command_twice_makes_one_project_and_other_content_under_its_id_is_a_conflict()
    {
        var key = await CreateAsync("twice", Offer("Beans"));
        Assert.Equal(key, await CreateAsync("twice", Offer("Beans")));
        Assert.Equal("CONFLICT", await node.Admin.CodeAsync(Create, new { id = "twice", offer = Offer("Maize") }));
        // Somebody else's command of the same id is another command.
        Assert.NotEqual(key, (await node.Stranger.DataAsync(Create, new { id = "twice", offer = Offer("Beans") })).GetProperty("createProject").GetProperty("key").GetString());
    }

    [Fact]
    public async Task A_client_cannot_take_the_id_of_a_command_of_the_nodes_own()
    {
        var key = await CreateAsync("own-ids", Offer("Own ids"));
        await FundAsync(key);
        // Under this id the project hears that its first source is registered: were it taken, activating would never end.
        await node.Admin.DataAsync(Activate($"{key}:source:1:settled", key));
        var read = await node.Admin.DataAsync($$"""{ project(key: "{{key}}") { funding { status } } }""");
        Assert.Equal("ACTIVE", Assert.Single(read.GetProperty("project").GetProperty("funding").EnumerateArray()).GetProperty("status").GetString());
    }

    [Fact]
    public async Task All_faults_of_an_offer_are_told_at_once()
    {
        var answer = await node.Admin.AskAsync(Create, new { id = "faults", offer = Offer("", loanMinAmount: "900000") });
        Assert.Equal("VALIDATION", ApiClient.CodeOf(answer));
        var reasons = answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("reasons").EnumerateArray().Select(reason => reason.GetString()!.Split(':')[0]);
        Assert.Equal(["loanMaxAmount", "name"], reasons.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Criteria_nobody_can_meet_are_not_saved_and_what_is_wrong_is_said()
    {
        var offer = JsonSerializer.SerializeToNode(Offer("Shoes"))!;
        offer["eligibilityCriteria"] = offer["eligibilityCriteria"]!.GetValue<string>().Replace("aml_clear", "shoe_size", StringComparison.Ordinal);
        var answer = await node.Admin.AskAsync(Create, new { id = "shoes", offer });
        Assert.Equal("VALIDATION", ApiClient.CodeOf(answer));
        Assert.Equal("eligibilityCriteria: kyc: this kind of credential has no claim "
            + "\"shoe_size\"", Assert.Single(answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("reasons").EnumerateArray()).GetString());
    }

    [Theory]
    [InlineData("12.345")]
    [InlineData("1e3")]
    [InlineData("")]
    public async Task An_amount_that_is_none_is_not_taken(string amount)
    {
        var answer = await node.Admin.AskAsync(Create, new { id = "amount", offer = Offer("Goats", loanMinAmount: amount) });
        Assert.Equal("VALIDATION", ApiClient.CodeOf(answer));
        Assert.Equal("offer.loanMinAmount", answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("field").GetString());
    }

    [Fact]
    public async Task A_list_is_read_page_by_page_without_gaps_or_repeats()
    {
        var made = new List<string>();
        for (var i = 0; i < 5; i++) made.Add((await node.Stranger.DataAsync(Create, new { id = $"page-{i}", offer = Offer($"Page {i}") })).GetProperty("createProject").GetProperty("key").GetString()!);
        var (seen, after) = (new List<string>(), "");
        do
        {
            var page = (await node.Stranger.DataAsync($$"""{ projects(first: 2{{(after.Length == 0 ? "" : $", after: \"{after}\"")}}) { edges { cursor node { key } } pageInfo { hasNextPage hasPreviousPage startCursor endCursor } } }""")).GetProperty("projects");
            var (info, edges) = (page.GetProperty("pageInfo"), page.GetProperty("edges"));
            Assert.Equal((after.Length > 0, edges[0].GetProperty("cursor").GetString()), (info.GetProperty("hasPreviousPage").GetBoolean(), info.GetProperty("startCursor").GetString()));
            var keys = page.GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node").GetProperty("key").GetString()!).ToList();
            Assert.InRange(keys.Count, 1, 2);
            seen.AddRange(keys);
            after = page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean() ? page.GetProperty("pageInfo").GetProperty("endCursor").GetString()! : "";
        } while (after.Length > 0);
        Assert.Equal(seen.Distinct(), seen);
        Assert.Subset(seen.ToHashSet(), made.ToHashSet());
    }

    [Theory]
    [InlineData("first: 0")]
    [InlineData("first: 101")]
    [InlineData("after: \"???\"")]
    [InlineData("after: \"cC8uLi8\"")]
    public async Task A_page_that_is_none_is_refused(string arguments) =>
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync($"{{ projects({arguments}) {{ edges {{ cursor }} }} }}"));

    [Fact]
    public async Task Another_organizations_project_does_not_exist()
    {
        var key = await CreateAsync("mine", Offer("Mine"));
        Assert.Equal(JsonValueKind.Null, (await node.Stranger.DataAsync($$"""{ project(key: "{{key}}") { key } }""")).GetProperty("project").ValueKind);
        Assert.Equal("NOT_FOUND", await node.Stranger.CodeAsync(Activate("a9", key)));
        Assert.DoesNotContain(key, await node.Stranger.ColumnAsync("projects", "key"));
    }

    [Fact]
    public async Task Agents_and_borrowers_see_what_is_lent_but_not_its_capital_and_change_nothing()
    {
        var key = await CreateAsync("sight", Offer("Seen"));
        await FundAsync(key);
        var (agent, borrower) = (await node.MemberAsync("ORIGINATOR_AGENT", "+254720000001"), await node.MemberAsync("BORROWER", "+254720000002"));
        var ask = $$"""{ project(key: "{{key}}") { key funding { status } } }""";
        Assert.Empty((await agent.DataAsync(ask)).GetProperty("project").GetProperty("funding").EnumerateArray());
        Assert.Equal(JsonValueKind.Null, (await borrower.DataAsync(ask)).GetProperty("project").ValueKind);      // still a draft
        await node.Admin.DataAsync(Activate("sight-a", key));
        Assert.Empty((await borrower.DataAsync(ask)).GetProperty("project").GetProperty("funding").EnumerateArray());
        foreach (var client in (ApiClient[])[agent, borrower, node.Operator])
            Assert.Equal("FORBIDDEN", await client.CodeAsync(Create, new { id = "no", offer = Offer("No") }));
        Assert.Equal("UNAUTHENTICATED", await node.Public.CodeAsync(Create, new { id = "no", offer = Offer("No") }));
    }

    [Fact]
    public async Task An_address_for_capital_is_one_projects_of_the_whole_node()
    {
        var (first, second) = (await CreateAsync("address-1", Offer("One")), await CreateAsync("address-2", Offer("Two")));
        var elsewhere = (await node.Stranger.DataAsync(Create, new { id = "address-3", offer = Offer("Three") })).GetProperty("createProject").GetProperty("key").GetString()!;
        await node.Admin.DataAsync(AddSource, new { id = "a1", key = first, source = Chain("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4") });
        await node.Admin.DataAsync(AddSource, new { id = "a1", key = first, source = Chain("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4") });
        Assert.Equal("DUPLICATE", await node.Admin.CodeAsync(AddSource, new { id = "a2", key = second, source = Chain(" BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4 ") }));
        Assert.Equal("DUPLICATE", await node.Stranger.CodeAsync(AddSource, new { id = "a3", key = elsewhere, source = Chain("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4") }));
        await node.Admin.DataAsync($$"""mutation { closeProject(commandId: "a4", key: "{{first}}", reason: "Given up") { status } }""");
        await node.Admin.DataAsync(AddSource, new { id = "a5", key = second, source = Chain("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4") });
    }

    [Fact]
    public async Task An_address_that_cannot_exist_is_refused_and_nothing_is_added()
    {
        var key = await CreateAsync("address-4", Offer("Four"));
        var answer = await node.Admin.AskAsync(AddSource, new { id = "b1", key, source = Chain("bc1qgrowr") });
        Assert.Contains("source.fundingAddress: This is not a Bitcoin address", answer.GetProperty("errors").ToString(), StringComparison.Ordinal);
        await node.Admin.DataAsync(AddSource, new { id = "b2", key, source = Chain("tb1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3q0sl5k7") });
    }

    private const string AddSource = "mutation($id: ID!, $key: ID!, $source: FundingSourceInput!) { addProjectFunding(commandId: $id, key: $key, source: $source) { key } }";

    private static object Chain(string address) => new
    {
        id = "chain", type = "ONCHAIN", networkName = "BITCOIN", tokenName = "BTC", tranche = "JUNIOR", fundingAddress = address, fundingMinAmount = Kes("100"), fundingMaxAmount = Kes("100000"),
    };

    private async Task<string> CreateAsync(string command, object offer) =>
        (await node.Admin.DataAsync(Create, new { id = command, offer })).GetProperty("createProject").GetProperty("key").GetString()!;

    /// <summary>Funds and activates a project of the first organization; again without harm.</summary>
    internal static async Task OpenAsync(ApiNode node, string key)
    {
        await FundAsync(node, key);
        await node.Admin.DataAsync(Activate($"open-{key}", key));
    }

    private Task<JsonElement> FundAsync(string key) => FundAsync(node, key);

    private static Task<JsonElement> FundAsync(ApiNode node, string key) => node.Admin.DataAsync(
        "mutation($key: ID!, $source: FundingSourceInput!) "
        + "{ addProjectFunding(commandId: $key, key: $key, source: $source) { key } }", new
        {
            key,
            source = new { id = "own", type = "BANK", networkName = "BANK", tokenName = "KES", tranche = "JUNIOR", fundingMinAmount = Kes("100"), fundingMaxAmount = Kes("100000") },
        });

    private static string Activate(string command, string key) => $$"""mutation { activateProject(commandId: "{{command}}", key: "{{key}}") { status } }""";

    internal static object Offer(string name, string loanMinAmount = "5000") => new
    {
        name, startDate = "2026-01-01", endDate = "2099-12-31", amount = Kes("500000"),
        eligibilityCriteria = """{"version":1,"credentials":[{"id":"kyc","categories":["kyc"]}],"rule":{"==":[{"var":"kyc.aml_clear"},true]}}""",
        loanMinDuration = 3, loanMaxDuration = 12, loanMinAmount = Kes(loanMinAmount), loanMaxAmount = Kes("50000.00"),
        approvalMode = "AUTO", loanTerms = new { type = "DECLINING", interestRate = "18", dayCount = "ACTUAL365" },
    };

    internal static object Kes(string amount) => new { amount, currency = "KES" };
}
