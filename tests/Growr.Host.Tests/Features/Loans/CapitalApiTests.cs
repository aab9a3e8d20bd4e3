using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CapitalApiTests(LendingHouse house)
{
    [Fact]
    public async Task An_investor_sees_what_was_paid_in_and_the_loans_it_pays_for_and_no_person()
    {
        var investor = await house.MemberAsync("INVESTOR", "sees@funds.example");
        var id = LendingHouse.TextOf(await investor.DataAsync("{ me { id } }"), "me", "id");
        var ((borrower, person), project) = (await house.BorrowerAsync("+254732000001"), await house.ProjectAsync("Pigs", "AUTO"));
        var applied = (await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, project) })).GetProperty("applyForLoan");
        var loans = $$"""{ fundedLoans(projectKey: "{{project}}") { edges { cursor node { loanRef status contractAmount { amount } paidOutIn bucket } } } }""";
        Assert.Empty((await investor.DataAsync(loans)).GetProperty("fundedLoans").GetProperty("edges").EnumerateArray());
        await house.FundAsync(project, "50000", id);
        var position = Assert.Single((await investor.DataAsync("{ portfolio { edges { node { organization projectKey sourceId paidIn { amount } returned { amount } yield { amount } } } } }")).GetProperty("portfolio").GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node")));
        Assert.Equal("50000.00", LendingHouse.TextOf(position, "paidIn", "amount"));
        var entry = Assert.Single((await investor.DataAsync($$"""{ fundingEntries(projectKey: "{{project}}") { edges { node { receipt row { investorRef } } } } }""")).GetProperty("fundingEntries").Nodes());
        Assert.Equal((3, id), (LendingHouse.TextOf(entry, "receipt").Split('.').Length, LendingHouse.TextOf(entry, "row", "investorRef")));
        var seen = (await investor.DataAsync(loans)).ToString();
        Assert.Contains(LendingHouse.TextOf(applied, "loanRef"), seen, StringComparison.Ordinal);
        Assert.DoesNotContain(LendingHouse.TextOf(applied, "key"), seen, StringComparison.Ordinal);
        Assert.DoesNotContain(LendingHouse.TextOf(applied, "userDid"), seen, StringComparison.Ordinal);
        Assert.Empty((await house.Investor.DataAsync("{ portfolio { edges { node { paidIn { amount } } } } }")).GetProperty("portfolio").GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node")));
    }

    [Fact]
    public async Task Money_of_an_intent_of_the_same_name_in_another_project_is_not_in_ones_portfolio()
    {
        var investor = await house.MemberAsync("INVESTOR", "intents@funds.example");
        var id = LendingHouse.TextOf(await investor.DataAsync("{ me { id } }"), "me", "id");
        var (own, other) = (await house.ProjectAsync("Own intent"), await house.ProjectAsync("Another's intent"));
        // Names that organizations gave deals of their own, before there were intents.
        foreach (var (project, from) in (ValueTuple<string, string?>[])[(own, id), (own, null), (other, null)])
        {
            var account = FundingGateway.IdOf(new TenantId(house.Organization), new ProjectKey(project));
            await house.Node.Funding.Fund(new FundingCommands.Fund(account, new CommandId(house.NewCommand()), ActorId.System, new FundingKey(house.NewCommand()), "own",
                Growr.Actors.Common.Money.Parse("1000", Currency.Parse("KES")), FundingKind.Principal, from, "deal-1", house.NewCommand(), new DateOnly(2026, 1, 12)));
            await house.Node.BooksOf(account.Tenant).ShowAsync(account, (await house.Node.Funding.Find(account.Tenant, new ProjectKey(project)))!.Version);
        }
        var position = Assert.Single((await investor.DataAsync("{ portfolio { edges { node { projectKey paidIn { amount } } } } }")).GetProperty("portfolio").GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node")));
        Assert.Equal((own, "2000.00"), (LendingHouse.TextOf(position, "projectKey"), LendingHouse.TextOf(position, "paidIn", "amount")));
    }

    [Fact]
    public async Task Movements_of_capital_come_page_by_page_and_a_cursor_outlives_what_leaves_the_list()
    {
        var project = await house.ProjectAsync("Rabbits");
        foreach (var _ in (int[])[1, 2, 3]) await house.Admin.DataAsync(Fund, new { id = house.NewCommand(), key = project, funding = Money(house.NewCommand(), source: null) });
        Assert.Equal(4, (await PageAsync("fundingEntries", 4, null)).Nodes().Count());
        var first = await PageAsync("listUnmatched", 1, null);
        Assert.True(first.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean());
        var (seen, cursor) = (LendingHouse.TextOf(first.Nodes().Single(), "row", "key"), LendingHouse.TextOf(first, "pageInfo", "endCursor"));
        await house.Admin.DataAsync($$"""mutation { assignUnmatched(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", fundingKey: "{{seen}}", sourceId: "own") { status } }""");
        var rest = await PageAsync("listUnmatched", 5, cursor);
        Assert.Equal((2, false), (rest.Nodes().Count(), rest.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean()));
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync($$"""{ fundingEntries(projectKey: "{{project}}", first: 101) { edges { cursor } } }"""));

        async Task<JsonElement> PageAsync(string list, int size, string? after) => (await house.Admin.DataAsync(
            $"query($after: String) {{ {list}(projectKey: \"{project}\", first: {size}, after: $after) {{ edges {{ node {{ row {{ key }} }} }} pageInfo {{ hasNextPage endCursor }} }} }}", new { after })).GetProperty(list);
    }

    [Fact]
    public async Task An_investor_handles_no_capital_and_an_admin_has_no_portfolio()
    {
        Assert.Equal("FORBIDDEN", await house.Investor.CodeAsync(Fund, new { id = "x", key = house.Project, funding = Money("X 1") }));
        Assert.Equal("FORBIDDEN", await house.Admin.CodeAsync("{ portfolio { edges { node { paidIn { amount } } } } }"));
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync($$"""{ funding(projectKey: "{{house.Project}}") { version } }"""));
    }

    [Fact]
    public async Task A_bank_reference_counts_once_and_money_that_fits_nowhere_waits_to_be_assigned()
    {
        var project = await house.ProjectAsync("Bees");
        var proof = house.NewCommand();
        await house.Admin.DataAsync(Fund, new { id = house.NewCommand(), key = project, funding = Money(proof) });
        Assert.Equal("DUPLICATE", await house.Admin.CodeAsync(Fund, new { id = house.NewCommand(), key = project, funding = Money(proof) }));
        var unmatched = (await house.Admin.DataAsync(Fund, new { id = house.NewCommand(), key = project, funding = Money(house.NewCommand(), source: null) })).GetProperty("fund");
        Assert.Equal("UNMATCHED", LendingHouse.TextOf(unmatched, "status"));
        var key = LendingHouse.TextOf(unmatched, "row", "key");
        Assert.Single((await house.Admin.DataAsync($$"""{ listUnmatched(projectKey: "{{project}}") { edges { node { status } } } }""")).GetProperty("listUnmatched").Nodes());
        var assigned = await house.Admin.DataAsync($$"""mutation { assignUnmatched(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", fundingKey: "{{key}}", sourceId: "own") { status } }""");
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(assigned, "assignUnmatched", "status"));
        var reverted = await house.Admin.DataAsync($$"""mutation { revertFunding(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", fundingKey: "{{key}}", reason: "Bank took it back", enteredWrongly: false) { row { reverts } } }""");
        Assert.Equal(key, LendingHouse.TextOf(reverted, "revertFunding", "row", "reverts"));
    }

    [Fact]
    public async Task Public_projects_are_found_on_the_whole_node_without_who_made_them()
    {
        var project = await house.ProjectAsync("Camels of Isiolo");
        foreach (var client in (ApiClient[])[house.Investor, house.Stranger, house.Public])
        {
            Assert.Equal("Camels of Isiolo", LendingHouse.TextOf(await client.DataAsync($$"""{ project(key: "{{project}}") { offer { name } } }"""), "project", "offer", "name"));
            var found = (await client.DataAsync("""{ findPublic(text: "camels", openForFunding: true) { edges { node { key offer { name } organization funding { status source { id tranche } } } } } }""")).GetProperty("findPublic").GetProperty("edges");
            Assert.Equal(project, LendingHouse.TextOf(Assert.Single(found.EnumerateArray()), "node", "key"));
        }
        Assert.Empty((await house.Investor.DataAsync("""{ findPublic(text: "camels", currency: "UGX") { edges { cursor } } }""")).GetProperty("findPublic").GetProperty("edges").EnumerateArray());
    }

    [Fact]
    public async Task Only_what_is_shown_of_a_project_can_be_searched()
    {
        var project = await house.ProjectAsync("Ostriches");
        await house.Admin.DataAsync($$"""mutation { updateProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", changes: { description: "Ask jane@ostrich.example about feathers" }) { version } }""");
        foreach (var client in (ApiClient[])[house.Investor, house.Stranger])
        {
            Assert.Equal([project], await FoundAsync(client, "feathers"));
            Assert.Empty(await FoundAsync(client, "jane@ostrich"));
        }

        static async Task<string[]> FoundAsync(ApiClient client, string text) => KeysOf((await client.DataAsync($$"""{ findPublic(text: "{{text}}") { edges { node { key } } } }""")).GetProperty("findPublic"));
    }

    [Fact]
    public async Task Others_see_of_a_project_what_it_offers_and_nothing_of_who_made_it_where_money_goes_or_what_passes()
    {
        const string ask = "query($key: ID!) { project(key: $key) { createdBy version openLoans reservedAmount { amount } offer { eligibilityCriteria loanTerms { interestRate } } funding { source { id fundingAddress bank { account } } } } }";
        var project = await house.ProjectAsync("Fish of Homa Bay");
        await house.Admin.DataAsync("mutation($id: ID!, $key: ID!, $source: FundingSourceInput!) { addProjectFunding(commandId: $id, key: $key, source: $source) { key } }", new
        {
            id = house.NewCommand(), key = project, source = new
            {
                id = "bank", type = "BANK", networkName = "BANK", tokenName = "KES", tranche = "SENIOR", fundingMinAmount = LendingHouse.Kes("100"), fundingMaxAmount = LendingHouse.Kes("1000"),
                leverageFactor = "2", interestRate = "6", terms = "Ask jane@kisumu.example", bank = new { name = "Kisumu", account = "KE-0711" },
            },
        });
        var own = (await house.Admin.DataAsync(ask, new { key = project })).GetProperty("project");
        Assert.Contains("KE-0711", own.ToString(), StringComparison.Ordinal);
        Assert.Contains("GOOD", LendingHouse.TextOf(own, "offer", "eligibilityCriteria"), StringComparison.Ordinal);
        foreach (var client in (ApiClient[])[house.Investor, house.Stranger, house.Operator, house.Public])
        {
            var seen = (await client.DataAsync(ask, new { key = project })).GetProperty("project");
            Assert.Equal("18", LendingHouse.TextOf(seen, "offer", "loanTerms", "interestRate"));
            Assert.Contains("kyc", LendingHouse.TextOf(seen, "offer", "eligibilityCriteria"), StringComparison.Ordinal);
            foreach (var secret in (string[])["KE-0711", "GOOD", "jane@"]) Assert.DoesNotContain(secret, seen.ToString(), StringComparison.Ordinal);
            Assert.All((string[])["createdBy", "version", "openLoans", "reservedAmount"], field => Assert.Equal(JsonValueKind.Null, seen.GetProperty(field).ValueKind));
        }
    }

    [Fact]
    public async Task The_public_sees_no_project_that_is_private_and_takes_capital_only_where_a_source_is_open()
    {
        var (hidden, shut) = (await house.ProjectAsync("Quiet zebus"), await house.ProjectAsync("Loud zebus"));
        await house.Admin.DataAsync($$"""mutation { updateProject(commandId: "{{house.NewCommand()}}", key: "{{hidden}}", changes: { isPublic: false }) { version } }""");
        await house.Admin.DataAsync($$"""mutation { setFundingStatus(commandId: "{{house.NewCommand()}}", key: "{{shut}}", sourceId: "own", status: INACTIVE) { version } }""");
        Assert.Equal(JsonValueKind.Null, (await house.Public.DataAsync($$"""{ project(key: "{{hidden}}") { key } }""")).GetProperty("project").ValueKind);
        foreach (var (asked, expected) in (ValueTuple<string, string[]>[])[("", [shut]), (", openForFunding: false", [shut]), (", openForFunding: true", [])])
            Assert.Equal(expected, KeysOf((await house.Public.DataAsync($$"""{ findPublic(text: "zebus"{{asked}}) { edges { node { key } } } }""")).GetProperty("findPublic")));
    }

    [Fact]
    public async Task Who_runs_the_node_sees_that_there_are_projects_and_nobody_else_does_so()
    {
        var draft = await house.DraftAsync("Draft yaks");
        var found = await house.Operator.WholeListAsync(
            "projectSummaries", "key name status organization startDate", $"organizationId: \"{house.Organization}\"");
        Assert.Contains(house.Project, found.Select(node => LendingHouse.TextOf(node, "key")));
        var yaks = found.Single(node => LendingHouse.TextOf(node, "key") == draft);
        Assert.Equal(("Draft yaks", "DRAFT", "Kisumu", "2026-01-01"), (LendingHouse.TextOf(yaks, "name"), LendingHouse.TextOf(yaks, "status"), LendingHouse.TextOf(yaks, "organization"), LendingHouse.TextOf(yaks, "startDate")));
        foreach (var client in (ApiClient[])[house.Admin, house.Investor])
            Assert.Equal("FORBIDDEN", await client.CodeAsync("{ projectSummaries { edges { cursor } } }"));
    }

    private static string[] KeysOf(JsonElement page) => [.. page.GetProperty("edges").EnumerateArray().Select(edge => LendingHouse.TextOf(edge, "node", "key"))];

    [Fact]
    public async Task A_project_is_changed_deactivated_and_closed_by_its_admins()
    {
        var project = await house.ProjectAsync("Ducks");
        var renamed = await house.Admin.DataAsync($$"""mutation { updateProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", changes: { name: "Ducks and geese" }) { version offer { name } } }""");
        Assert.Equal("Ducks and geese", LendingHouse.TextOf(renamed, "updateProject", "offer", "name"));
        Assert.Equal("CONFLICT", await house.Admin.CodeAsync($$"""mutation { updateProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", changes: { name: "Geese", expectedVersion: 1 }) { version } }"""));
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync($$"""mutation { modifyProjectParams(commandId: "{{house.NewCommand()}}", key: "{{project}}", changes: { loanMaxDuration: 24 }) { version } }"""));
        Assert.Equal("INACTIVE", LendingHouse.TextOf((await house.Admin.DataAsync($$"""mutation { setFundingStatus(commandId: "{{house.NewCommand()}}", key: "{{project}}", sourceId: "own", status: INACTIVE) { funding { status } } }"""))
            .GetProperty("setFundingStatus").GetProperty("funding")[0], "status"));
        Assert.Equal("DEACTIVATED", LendingHouse.TextOf(await house.Admin.DataAsync($$"""mutation { deactivateProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", reason: "Season is over") { status } }"""), "deactivateProject", "status"));
        var (borrower, _) = await house.BorrowerAsync("+254732000002");
        Assert.Equal("PROJECT_CLOSED_FOR_LOANS", await borrower.CodeAsync($$"""{ quoteLoan(projectKey: "{{project}}", amount: { amount: "9000", currency: "KES" }, duration: 3) { duration } }"""));
        Assert.Equal("CLOSED", LendingHouse.TextOf(await house.Admin.DataAsync($$"""mutation { closeProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", reason: "Done") { status } }"""), "closeProject", "status"));
    }

    private const string Fund = "mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) { fund(commandId: $id, projectKey: $key, funding: $funding) { status row { key } } }";

    private static object Money(string proof, string? source = "own") => new { sourceId = source, amount = LendingHouse.Kes("5000"), proof, valueDate = "2026-01-12" };
}
