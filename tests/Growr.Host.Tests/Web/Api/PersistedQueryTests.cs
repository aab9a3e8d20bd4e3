using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Api;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Api;

public sealed class PersistedQueryTests(ApiNode node)
{
    [Fact]
    public async Task A_document_is_sent_once_and_then_named_by_its_hash()
    {
        const string Document = "{ once: __typename }";
        Assert.Equal(PersistedQueries.NotFound, ApiClient.CodeOf(await AskAsync(HashOf(Document))));
        foreach (var query in (string?[])[Document, null])
            Assert.Equal("Query", (await AskAsync(HashOf(Document), query)).GetProperty("data").GetProperty("once").GetString());
    }

    [Fact]
    public async Task A_hash_names_no_other_document_than_its_own()
    {
        Assert.Equal("VALIDATION", ApiClient.CodeOf(await AskAsync(HashOf("{ mine: __typename }"), "{ other: __typename }")));
        Assert.Equal(PersistedQueries.NotFound, ApiClient.CodeOf(await AskAsync(HashOf("{ mine: __typename }"))));
        Assert.Equal("VALIDATION", ApiClient.CodeOf(await AskAsync(HashOf("{ mine: __typename }"), version: 2)));
        using var none = await node.Public.SendAsync(JsonContent.Create(new { extensions = new { other = 1 } }));
        Assert.Equal(HttpStatusCode.BadRequest, none.StatusCode);
    }

    [Fact]
    public void What_was_not_used_for_longest_is_forgotten_first()
    {
        var known = new PersistedQueries();
        for (var i = 0; i < PersistedQueries.DocumentsMax; i++) known.DocumentOf(Request(HashOf($"{{a{i}}}"), $"{{a{i}}}"));
        Assert.Equal("{a0}", known.DocumentOf(Request(HashOf("{a0}"), "")));
        known.DocumentOf(Request(HashOf("{new}"), "{new}"));
        Assert.Equal("{a0}", known.DocumentOf(Request(HashOf("{a0}"), "")));
        Assert.Equal(PersistedQueries.NotFound, Assert.Throws<RefusedError>(() => known.DocumentOf(Request(HashOf("{a1}"), ""))).Refusal.Code);
    }

    [Fact]
    public void Where_documents_are_listed_no_others_are_run()
    {
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "documents.json");
        File.WriteAllText(file, JsonSerializer.Serialize(new Dictionary<string, string> { [HashOf("{ listed: __typename }")] = "{ listed: __typename }" }));
        var only = new PersistedQueries(KnownDocuments.Read(file));
        Assert.Equal("{ listed: __typename }", only.DocumentOf(Request(HashOf("{ listed: __typename }"), "")));
        Assert.Equal("{ listed: __typename }", only.DocumentOf(new GraphQLRequest("{ listed: __typename }", null, null, null)));
        foreach (var other in (GraphQLRequest[])[new("{ other: __typename }", null, null, null), Request(HashOf("{ other: __typename }"), "{ other: __typename }"), Request(HashOf("{ other: __typename }"), "")])
            Assert.Equal("FORBIDDEN", Assert.Throws<RefusedError>(() => only.DocumentOf(other)).Refusal.Code);
    }

    /// <summary>The text and both names of relay-compiler 21.</summary>
    [Theory]
    [InlineData("ab9533af5a81d7de1e171a8c84b56b6b")]
    [InlineData("SHA1")]
    public void The_list_that_Relays_compiler_writes_is_taken(string name)
    {
        const string Document = "query aQuery {\n  me {\n    id\n  }\n}\n";
        var hash = name == "SHA1" ? Convert.ToHexStringLower(SHA1.HashData(Encoding.UTF8.GetBytes(Document))) : name;
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "persisted.json");
        File.WriteAllText(file, JsonSerializer.Serialize(new Dictionary<string, string> { [hash] = Document }));
        var only = new PersistedQueries(KnownDocuments.Read(file));
        Assert.Equal(Document, only.DocumentOf(new GraphQLRequest("", null, null, null) { DocumentId = hash }));
        Assert.Equal(Document, only.DocumentOf(Request(hash, "")));
        Assert.Equal(Document, only.DocumentOf(new GraphQLRequest(Document, null, null, null)));
    }

    [Fact]
    public async Task A_document_is_named_as_GraphQL_over_HTTP_and_Relays_guide_do()
    {
        const string Document = "{ named: __typename }";
        await AskAsync(HashOf(Document), Document);
        foreach (var body in (object[])[new { documentId = $"sha256:{HashOf(Document)}" }, new { documentId = HashOf(Document) }, new { doc_id = HashOf(Document), query = (string?)null }])
            Assert.Equal("Query", (await SaidAsync(body)).GetProperty("data").GetProperty("named").GetString());
        Assert.Equal(PersistedQueries.NotFound, ApiClient.CodeOf(await SaidAsync(new { documentId = HashOf("{ never: __typename }") })));
        using var wrong = await node.Public.SendAsync(JsonContent.Create(new { documentId = 1 }));
        Assert.Equal(HttpStatusCode.BadRequest, wrong.StatusCode);
    }

    [Theory]
    [InlineData("[]", "is not a list of documents")]
    [InlineData("{ \"00\": \"{ a }\" }", "00 is not the SHA-256, SHA-1 or MD5 of its document")]
    [InlineData("{ \"00\": null }", "00 has no document")]
    [InlineData("null", "is not a list of documents")]
    [InlineData(null, "There is no file")]
    public void A_file_that_lists_no_documents_is_refused(string? content, string says)
    {
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "documents.json");
        if (content is not null) File.WriteAllText(file, content);
        Assert.Contains(says, Assert.Throws<UserError>(() => KnownDocuments.Read(file)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Where_the_schema_is_not_told_it_cannot_be_asked_for()
    {
        using var folder = new TestFolder();
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        await using var quiet = await OwnNode.StartAsync(new NodeSettings
        {
            DataFolder = Path.Combine(folder.Path, "data"), Http = at,
        }.With(HttpSettings.Plain with { IsSchemaTold = false }));
        await using var api = await ApiServer.StartAsync(quiet, at);
        var client = new ApiClient(api.Endpoint);
        foreach (var asks in (string[])["{ __schema { queryType { name } } }", "{ __type(name: \"Query\") { name } }"]) Assert.Equal("VALIDATION", await client.CodeAsync(asks));
        Assert.Equal("FORBIDDEN", await client.CodeAsync("{ _service { sdl } }"));
        Assert.Equal("Query", (await client.DataAsync("{ __typename }")).GetProperty("__typename").GetString());
    }

    private Task<JsonElement> AskAsync(string hash, string? query = null, int version = 1) => SaidAsync(new { query, extensions = new { persistedQuery = new { version, sha256Hash = hash } } });

    private async Task<JsonElement> SaidAsync(object body)
    {
        using var answer = await node.Public.SendAsync(JsonContent.Create(body));
        return JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
    }

    private static GraphQLRequest Request(string hash, string query) =>
        new(query, null, null, JsonSerializer.SerializeToElement(new { persistedQuery = new { version = 1, sha256Hash = hash } }));

    private static string HashOf(string document) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(document)));
}
