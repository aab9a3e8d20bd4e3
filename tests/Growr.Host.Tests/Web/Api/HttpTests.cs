using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using CsCheck;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

public sealed class HttpTests(ApiNode node)
{
    private const string ResponseJson = "application/graphql-response+json";

    [Theory]
    [InlineData(null, "application/json")]
    [InlineData("*/*", "application/json")]
    [InlineData("application/json", "application/json")]
    [InlineData(ResponseJson, ResponseJson)]
    [InlineData("application/graphql-response+json, application/json;q=0.9", ResponseJson)]
    [InlineData("application/json, application/graphql-response+json;q=0.9", "application/json")]
    public async Task The_answer_has_the_form_the_client_takes(string? accept, string mediaType)
    {
        using var answer = await node.Public.SendAsync(Json("""{"query":"{ __typename }"}"""), accept);
        Assert.Equal((HttpStatusCode.OK, mediaType), (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
        Assert.Equal("""{"data":{"__typename":"Query"}}""", await answer.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{ nothing }")]
    [InlineData("{ __typename } { __typename }")]
    public async Task A_document_that_cannot_be_run_is_400_where_the_client_takes_graphql_and_200_where_it_takes_json(string document)
    {
        foreach (var (accept, status) in (ValueTuple<string, HttpStatusCode>[])[(ResponseJson, HttpStatusCode.BadRequest), ("application/json", HttpStatusCode.OK)])
        {
            using var answer = await node.Public.SendAsync(JsonContent.Create(new { query = document }), accept);
            var body = JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
            Assert.Equal((status, "VALIDATION"), (answer.StatusCode, ApiClient.CodeOf(body)));
            Assert.False(body.TryGetProperty("data", out _));
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("""[{"query":"{__typename}"}]""")]
    [InlineData("""{"query":null}""")]
    [InlineData("""{"query":{}}""")]
    [InlineData("""{"query":"{__typename}","query":"{me{id}}"}""")]
    [InlineData("""{"query":"{__typename}","variables":"x"}""")]
    [InlineData("""{"query":"{__typename}","operationName":1}""")]
    [InlineData("""{"query":"{__typename}","extensions":[]}""")]
    public async Task A_body_that_is_no_request_is_a_problem(string body) => await ProblemAsync(HttpStatusCode.BadRequest, await node.Public.SendAsync(Json(body)));

    [Fact]
    public async Task Other_forms_methods_and_places_are_problems_of_their_own()
    {
        await ProblemAsync(HttpStatusCode.UnsupportedMediaType, await node.Public.SendAsync(new StringContent("{}", Encoding.UTF8, "text/plain")));
        await ProblemAsync(HttpStatusCode.UnsupportedMediaType, await node.Public.SendAsync(new StringContent("{}", Encoding.UTF32, "application/json")));
        await ProblemAsync(HttpStatusCode.NotAcceptable, await node.Public.SendAsync(Json("""{"query":"{__typename}"}"""), "text/html"));
        await ProblemAsync(HttpStatusCode.MethodNotAllowed, await node.Public.SendAsync(Json("{}"), method: HttpMethod.Patch));
        await ProblemAsync(HttpStatusCode.NotFound, await node.Public.SendAsync(Json("{}"), to: new Uri(node.Public.Endpoint, "/elsewhere")));
        await ProblemAsync(HttpStatusCode.RequestEntityTooLarge, await node.Public.SendAsync(Json(new string(' ', GraphQLRequest.BodyBytesMax + 1))));
        await ProblemAsync(HttpStatusCode.Unauthorized, await node.Public.With("x").SendAsync(Json("""{"query":"{__typename}"}""")));
    }

    [Fact]
    public async Task Every_answer_protects_browsers_and_has_an_id()
    {
        foreach (var place in (string[])["/graphql", "/health", "/elsewhere"])
        {
            using var answer = await node.Public.SendAsync(Json("""{"query":"{__typename}"}"""), to: new Uri(node.Public.Endpoint, place));
            Assert.Equal(["no-store", "default-src 'none'; frame-ancestors 'none'", "nosniff", "DENY", "no-referrer"], ((string[])
                ["Cache-Control", "Content-Security-Policy", "X-Content-Type-Options", "X-Frame-Options", "Referrer-Policy"]).Select(name => answer.Headers.GetValues(name).Single()));
            Assert.True(Guid.TryParse(answer.Headers.GetValues("X-Request-Id").Single(), out _));
            Assert.False(answer.Headers.Contains("Server"));
        }
    }

    [Fact]
    public async Task Tools_can_ask_for_the_schema() =>
        Assert.Equal(JsonValueKind.Object, (await node.Public.DataAsync(Introspection)).GetProperty("__schema").ValueKind);

    [Fact]
    public async Task A_page_of_null_items_is_one_of_the_usual_size() =>
        await node.Admin.DataAsync("{ projects(first: null) { edges { cursor } } auditLog(first: null) { edges { cursor } } }");

    [Fact]
    public async Task A_full_page_with_everything_in_it_is_answered() => await node.Admin.DataAsync("""
        { projects(first: 100) { edges { cursor node { key status createdBy criteriaVersion reservedAmount { amount currency } openLoans version
          funding { status warning { code message field reasons retryable } source { id type networkName tokenName tranche interestRate leverageFactor terms
            fundingAddress repaymentAddress bank { name account creditorReference } fundingMinAmount { amount currency } fundingMaxAmount { amount currency } } }
          offer { name description isPublic profileUrl bannerUrl startDate endDate amount { amount currency } eligibilityCriteria loanMinDuration loanMaxDuration
            loanMinAmount { amount currency } loanMaxAmount { amount currency } isInviteOnly debtSharing approvalMode disbursementTargets openLoansPerBorrowerMax
            leveragePolicy { minJuniorPct utilizationThreshold } impact { sdg sector borrowersTarget region }
            loanTerms { type repaymentModel interestRate dayCount periodUnit periodEvery gracePeriod graceMode penalty { lateFee { amount currency } afterDays interestRate cap } } } } }
          pageInfo { hasNextPage endCursor } } }
        """);

    [Fact]
    public async Task Documents_that_cost_too_much_are_refused_before_anything_is_done()
    {
        var guesses = string.Join(' ', Enumerable.Range(0, 4).Select(i => $$"""a{{i}}: loginByPhone(phone: "+254799999999", pin: "48{{i}}1") { accessToken }"""));
        Assert.Equal("VALIDATION", await node.Public.CodeAsync($"mutation {{ {guesses} }}"));
        var bomb = string.Join(' ', Enumerable.Range(0, 300).Select(i => $"a{i}: projects(first: 100) {{ edges {{ node {{ ...all }} }} }}"));
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync($"{{ {bomb} }} fragment all on Project {{ key status version openLoans }}"));
        var wide = "{ __schema { types { fields { type { fields { type { fields { name type { name } args { name } } } } } } } } }";
        Assert.Equal("VALIDATION", await node.Public.CodeAsync(wide));
        var deep = "{ __schema { types " + string.Concat(Enumerable.Repeat("{ fields { type ", 12)) + "{ name }" + new string('}', 26);
        Assert.Equal("VALIDATION", await node.Public.CodeAsync(deep));
    }

    [Fact]
    public async Task A_document_that_was_cheap_once_is_refused_with_variables_that_make_it_costly()
    {
        var lists = Enumerable.Range(0, 20).Select(i => $"a{i}: projects(first: $n) {{ edges {{ node {{ ...all }} }} }}");
        var document = $"query($n: Int) {{ {string.Join(' ', lists)} }} "
            + $"fragment all on Project {{ {string.Join(' ', Enumerable.Range(0, 60).Select(i => $"k{i}: key"))} }}";
        await node.Admin.DataAsync(document, new { n = 1 });
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync(document, new { n = 100 }));
    }

    [Fact]
    public async Task A_document_of_nothing_but_brackets_is_refused() =>
        Assert.Equal("VALIDATION", await node.Public.CodeAsync(string.Concat(Enumerable.Repeat("{a", 20_000)) + new string('}', 20_000)));

    [Fact]
    public async Task Whatever_the_body_the_node_answers_and_has_no_fault_of_its_own() => await Gen.String.Array[0, 3].ForAllAsync(async parts =>
    {
        using var answer = await node.Public.SendAsync(JsonContent.Create(new { query = "{" + string.Join(" ", parts) + "}", variables = new { x = parts } }));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.DoesNotContain("INTERNAL", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }, count: 50);

    private static async Task ProblemAsync(HttpStatusCode status, HttpResponseMessage answer)
    {
        using var _ = answer;
        var problem = JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
        Assert.Equal((status, "application/problem+json", (int)status), (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType, problem.GetProperty("status").GetInt32()));
        Assert.Equal(answer.Headers.GetValues("X-Request-Id").Single(), problem.GetProperty("traceId").GetString());
        Assert.Equal((problem.GetProperty("message").GetString(), false), (problem.GetProperty("detail").GetString(), problem.GetProperty("retryable").GetBoolean()));
    }

    private static StringContent Json(string body) => new(body, Encoding.UTF8, "application/json");

    // What GraphiQL and code generators ask first.
    private const string Introspection = """
        query { __schema { queryType { name } mutationType { name } subscriptionType { name } types { ...T } directives { name args { ...I } } } }
        fragment T on __Type { kind name fields(includeDeprecated: true) { name args { ...I } type { ...R } } inputFields { ...I } interfaces { ...R } enumValues(includeDeprecated: true) { name } possibleTypes { ...R } }
        fragment I on __InputValue { name type { ...R } defaultValue }
        fragment R on __Type { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name } } } } } } } }
        """;
}
