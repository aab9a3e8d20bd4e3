using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Web.Api.Federation;

namespace Growr.Host.Tests.Web.Api.Federation;

public sealed class EntityTests(LendingHouse house)
{
    private const string Ask = """
        query($named: [_Any!]!) { _entities(representations: $named) { __typename
          ... on Project { key offer { name } } ... on Loan { key status userDid } ... on Payment { key state: status } ... on FundingAccount { projectKey available { amount } }
          ... on Book { book: key name } ... on Organization { id legalName } } }
        """;

    [Fact]
    public async Task A_record_named_by_its_key_is_the_one_its_own_query_gives()
    {
        var (loan, payment, borrower) = await PaidOutAsync("+254738200001");
        var book = await FullBookAsync();
        var found = await EntitiesAsync(house.Admin, ("Loan", loan), ("Project", house.Project), ("Payment", payment), ("FundingAccount", house.Project), ("Book", book));
        Assert.Equal(["Loan", "Project", "Payment", "FundingAccount", "Book"], found.Select(one => one.GetProperty("__typename").GetString()));
        foreach (var (entity, query) in found.Zip((string[])
            [
                $$"""{ loan(key: "{{loan}}") { __typename key status userDid } }""", $$"""{ project(key: "{{house.Project}}") { __typename key offer { name } } }""",
                $$"""{ payment(key: "{{payment}}") { __typename key state: status } }""", $$"""{ funding(projectKey: "{{house.Project}}") { __typename projectKey available { amount } } }""",
            ]))
            Assert.Equal((await house.Admin.DataAsync(query)).EnumerateObject().Single().Value.GetRawText(), entity.GetRawText());
        Assert.Equal(loan, Assert.Single(await EntitiesAsync(borrower, ("Loan", loan))).GetProperty("key").GetString());
        Assert.Equal("Kisumu Cooperative", Assert.Single(await EntitiesAsync(house.Operator, ("Organization", house.Organization))).GetProperty("legalName").GetString());
    }

    [Fact]
    public async Task A_record_of_another_organization_or_person_is_as_one_that_does_not_exist()
    {
        var (loan, payment, _) = await PaidOutAsync("+254738200002");
        var (otherBorrower, _) = await house.BorrowerAsync("+254738200003");
        var book = await FullBookAsync();
        (string, string)[] named = [("Loan", loan), ("Payment", payment), ("FundingAccount", house.Project), ("Project", await house.DraftAsync("Nobody else's")), ("Book", book)];
        Assert.All(await EntitiesAsync(house.Stranger, named), one => Assert.Equal(JsonValueKind.Null, one.ValueKind));
        Assert.All(await EntitiesAsync(house.Investor, named), one => Assert.Equal(JsonValueKind.Null, one.ValueKind));
        Assert.All(await EntitiesAsync(otherBorrower, ("Loan", loan), ("Payment", payment), ("Book", book)), one => Assert.Equal(JsonValueKind.Null, one.ValueKind));
        Assert.All(await EntitiesAsync(house.Admin, ("Loan", "nothing"), ("Payment", "nothing"), ("Project", "nothing")), one => Assert.Equal(JsonValueKind.Null, one.ValueKind));
    }

    [Fact]
    public async Task What_a_role_may_not_ask_it_is_refused_for_that_record_alone()
    {
        var answer = await house.Agent.AskAsync(Ask, Named(("FundingAccount", house.Project), ("Project", house.Project)));
        Assert.Equal(Codes.Forbidden, ApiClient.CodeOf(answer));
        Assert.Equal("""["_entities",0]""", answer.GetProperty("errors")[0].GetProperty("path").GetRawText());
        var found = answer.GetProperty("data").GetProperty("_entities");
        Assert.Equal((JsonValueKind.Null, house.Project), (found[0].ValueKind, found[1].GetProperty("key").GetString()));
        Assert.Equal(Codes.Forbidden, await house.Operator.CodeAsync(Ask, Named(("Loan", "nothing"))));
        Assert.Equal(Codes.Unauthenticated, await house.Public.CodeAsync(Ask, Named(("Project", house.Project))));
    }

    [Fact]
    public async Task What_names_no_record_of_this_node_is_refused()
    {
        foreach (var named in (object[])["x", new { key = "x" }, new { __typename = "User", key = "x" }, new { __typename = "Loan" }, new { __typename = "Loan", key = 1 }, new { __typename = "Loan", key = "a/b" }])
            Assert.Equal((named, Codes.Validation), (named, await house.Admin.CodeAsync(Ask, new { named = new[] { named } })));
        var many = Enumerable.Range(0, FederationFields.EntitiesMax + 1).Select(i => ("Loan", $"l{i}")).ToArray();
        Assert.Equal(Codes.Validation, await house.Admin.CodeAsync(Ask, Named(many)));
        Assert.Equal(FederationFields.EntitiesMax, (await EntitiesAsync(house.Admin, many[1..])).Count);
    }

    [Fact]
    public async Task A_gateway_is_told_the_schema_with_the_keys_of_what_this_node_owns()
    {
        var text = LendingHouse.TextOf(await house.Public.DataAsync("{ _service { sdl } }"), "_service", "sdl");
        Assert.Equal(File.ReadAllText(Path.Combine(Sources.Root, "src/Growr.Web/Api/schema.graphql")),
            text.ReplaceLineEndings("\n"));
        foreach (var owned in (string[])["Book @key(fields: \"key\")", "FundingAccount @key(fields: \"projectKey\")", "Loan @key(fields: \"key\")", "Organization @key(fields: \"id\")"])
            Assert.Contains($"type {owned} {{", text, StringComparison.Ordinal);
    }

    private static object Named(params (string Type, string Key)[] named) => new
    {
        named = named.Select(one => new Dictionary<string, string>
        {
            ["__typename"] = one.Type, [one.Type switch { "FundingAccount" => "projectKey", "Organization" => "id", _ => "key" }] = one.Key,
        }),
    };

    private static async Task<List<JsonElement>> EntitiesAsync(ApiClient client, params (string Type, string Key)[] named) =>
        [.. (await client.DataAsync(Ask, Named(named))).GetProperty("_entities").EnumerateArray()];

    private async Task<string> FullBookAsync() => LendingHouse.TextOf(
        (await house.Admin.WholeListAsync("books", "key isPublic", "isOwn: true"))
        .First(one => !one.GetProperty("isPublic").GetBoolean()), "key");

    private async Task<(string Loan, string Payment, ApiClient Borrower)> PaidOutAsync(string phone)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        var payments = await house.Admin.DataAsync($$"""{ findByLoan(loanKey: "{{loan}}") { edges { node { key } } } }""");
        return (loan, LendingHouse.TextOf(payments.GetProperty("findByLoan").GetProperty("edges")[0], "node", "key"), borrower);
    }
}
