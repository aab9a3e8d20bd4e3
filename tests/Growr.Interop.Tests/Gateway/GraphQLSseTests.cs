using System.Text.Json;
using Growr.Host.Tests.Web.Api;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Gateway;

/// <summary>The client of the npm package graphql-sse subscribes, in both modes of its protocol.</summary>
public sealed class GraphQLSseTests(ServedNode node) : IClassFixture<ServedNode>
{
    private const string Project = "subscription($key: ID!) { projectChanged(key: $key) { status offer { name } funding { status } } }";
    private const string Book = "subscription($key: ID!) { bookGrew(key: $key) { lengthBlocks } }";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_hears_of_projects_and_books_until_it_stops_or_the_session_ends(bool isSingle)
    {
        await using var client = new JsClient();
        var admin = await node.AdminAsync(isSingle ? "single" : "distinct");
        var key = await CreateAsync(admin, "p1");
        var books = (await admin.DataAsync("{ books { edges { node { key name isPublic } } } }")).GetProperty("books").GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node"));
        var book = books.Single(book => book.GetProperty("name").GetString() == "projects" && !book.GetProperty("isPublic").GetBoolean()).GetProperty("key").GetString();
        await client.SubscribeAsync("project", node.Endpoint, admin.Token, isSingle, Project, new { key });
        await client.SubscribeAsync("book", node.Endpoint, admin.Token, isSingle, Book, new { key = book });
        Assert.Equal("DRAFT", (await DataAsync(client, "project")).GetProperty("projectChanged").GetProperty("status").GetString());
        var before = (await DataAsync(client, "book")).GetProperty("bookGrew").GetProperty("lengthBlocks").GetInt64();
        await FundAsync(admin, key);
        Assert.NotEmpty((await DataAsync(client, "project")).GetProperty("projectChanged").GetProperty("funding").EnumerateArray());
        Assert.InRange((await DataAsync(client, "book")).GetProperty("bookGrew").GetProperty("lengthBlocks").GetInt64(), before + 1, long.MaxValue);
        await client.StopAsync("book");
        await admin.DataAsync("mutation { logout(commandId: \"out\") }");
        await EndsAsync(client, isSingle);
        InteropCase.Tell($"GraphQL over server-sent events, {(isSingle ? "one connection" : "a connection each")}: told, stopped, ended with the session");
    }

    /// <summary>With a connection each it is told why; a connection for all is closed, and opens no more.</summary>
    private static async Task EndsAsync(JsClient client, bool isSingle)
    {
        try
        {
            while (await client.NextAsync("project") is { } result)
                if (result.TryGetProperty("errors", out _))
                {
                    Assert.Equal("UNAUTHENTICATED", ApiClient.CodeOf(result));
                    Assert.Null(await client.NextAsync("project"));
                    return;
                }
            Assert.Fail("It ended without a word.");
        }
        catch (InvalidOperationException closed) when (isSingle) { Assert.NotEqual("", closed.Message); }
    }

    private static async Task<JsonElement> DataAsync(JsClient client, string name)
    {
        var result = Assert.NotNull(await client.NextAsync(name));
        Assert.False(result.TryGetProperty("errors", out _), result.ToString());
        return result.GetProperty("data");
    }

    internal static async Task<string> CreateAsync(ApiClient admin, string command) => (await admin.DataAsync(
        "mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key } }", new
        {
            id = command,
            offer = new
            {
                name = "Goats", startDate = "2026-01-01", endDate = "2099-12-31", amount = Kes("500000"),
                eligibilityCriteria = """{"version":1,"credentials":[{"id":"kyc","categories":["kyc"]}],"rule":{"==":[{"var":"kyc.aml_clear"},true]}}""",
                loanMinDuration = 3, loanMaxDuration = 12, loanMinAmount = Kes("5000"), loanMaxAmount = Kes("50000.00"),
                loanTerms = new { type = "DECLINING", interestRate = "18", dayCount = "ACTUAL365" },
            },
        })).GetProperty("createProject").GetProperty("key").GetString()!;

    private static Task<JsonElement> FundAsync(ApiClient admin, string key) => admin.DataAsync(
        "mutation($key: ID!, $source: FundingSourceInput!) { addProjectFunding(commandId: \"fund\", key: $key, source: $source) { key } }", new
        {
            key,
            source = new { id = "own", type = "BANK", networkName = "BANK", tokenName = "KES", tranche = "JUNIOR", fundingMinAmount = Kes("100"), fundingMaxAmount = Kes("100000") },
        });

    private static object Kes(string amount) => new { amount, currency = "KES" };
}
