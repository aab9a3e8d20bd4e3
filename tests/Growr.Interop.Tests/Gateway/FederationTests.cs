using System.Text.Json;
using Growr.Host.Tests.Web.Api;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Gateway;

/// <summary>Apollo's composition and gateway put a node into one graph with another service; see tests/peers/federation.mjs.</summary>
public sealed class FederationTests(ServedNode node) : IClassFixture<ServedNode>
{
    private const string Ask = "query($keys: [ID!]!) { projectsNoted(keys: $keys) { note offer { name amount { amount } } } }";

    [Fact]
    public async Task A_node_composes_with_another_service_and_answers_for_what_it_owns_as_who_asks()
    {
        await using var graph = JsProcess.Start("federation.mjs");
        Assert.Equal("[]", (await DoAsync(graph, new { @do = "compose", url = node.Endpoint })).GetProperty("errors").ToString());
        var (owner, stranger) = (await node.AdminAsync("owner"), await node.AdminAsync("stranger"));
        var keys = new[] { await GraphQLSseTests.CreateAsync(owner, "f1"), await GraphQLSseTests.CreateAsync(owner, "f2") };
        var told = (await AskAsync(graph, owner, keys)).GetProperty("data").GetProperty("projectsNoted");
        Assert.Equal(keys.Select(key => $"about {key}"), told.EnumerateArray().Select(one => one.GetProperty("note").GetString()));
        Assert.All(told.EnumerateArray(), one => Assert.Equal("500000.00", one.GetProperty("offer").GetProperty("amount").GetProperty("amount").GetString()));
        foreach (var other in (ApiClient[])[stranger, new ApiClient(node.Endpoint)])
        {
            var refused = (await AskAsync(graph, other, keys)).ToString();
            Assert.DoesNotContain("Goats", refused, StringComparison.Ordinal);
            Assert.DoesNotContain("500000", refused, StringComparison.Ordinal);
        }
        // Its own fields go through as well.
        var own = await DoAsync(graph, new { @do = "ask", query = "{ projects { edges { node { key note } } pageInfo { hasNextPage } } }", token = owner.Token });
        Assert.Equal(keys.Order(StringComparer.Ordinal), own.GetProperty("data").GetProperty("projects").GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node").GetProperty("key").GetString()!));
        InteropCase.Tell("Apollo Federation 2: composed, two projects found by key for their admin, none for others");
    }

    private static Task<JsonElement> AskAsync(JsProcess graph, ApiClient client, string[] keys) => DoAsync(graph, new { @do = "ask", query = Ask, variables = new { keys }, token = client.TokenOrNull });

    private static async Task<JsonElement> DoAsync(JsProcess graph, object command)
    {
        await graph.WriteAsync(command);
        var answer = await graph.ReadAsync(JsonSerializer.Serialize(command), "an answer");
        return answer.TryGetProperty("error", out var error) ? throw new InvalidOperationException($"{error}") : answer;
    }
}
