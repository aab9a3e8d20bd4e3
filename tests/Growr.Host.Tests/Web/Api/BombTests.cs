using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Small requests that ask for much. Each is refused for what it would cost, by a node that goes on answering others.</summary>
public sealed class BombTests(ApiNode node)
{
    public static TheoryData<string, string> Documents => new()
    {
        { "fragments that double", $"{{ ...f0 }} {Lines(40, i => $"fragment f{i} on Query {{ ...f{i + 1} a{i}: __typename ...f{i + 1} }}")} fragment f40 on Query {{ __typename }}" },
        { "fields that double in fragments", $"{{ projects {{ edges {{ node {{ ...f0 }} }} }} }} {Lines(30, i => $"fragment f{i} on Project {{ x: offer {{ name }} ...f{i + 1} y: offer {{ name }} ...f{i + 1} }}")} fragment f30 on Project {{ key }}" },
        { "a circle of fragments", "{ ...a } fragment a on Query { ...b } fragment b on Query { ...a }" },
        { "one name for many fields", $"{{ {Lines(4_000, _ => "x:me{id}")} }}" },
        { "one name for many fields with arguments", $"{{ {Lines(600, i => $"x:project(key:\"{i}\"){{key}}")} }}" },
        { "many names for one field", $"{{ {Lines(3_000, i => $"a{i}:books{{key}}")} }}" },
        { "many searches of whole books", $"{{ {Lines(30, i => $"a{i}:findPublic{{pageInfo{{hasNextPage}}}}")} }}" },
        { "many questions to places elsewhere", $"{{ {Lines(30, i => $"a{i}:readVCRequest(request:\"openid4vp://?client_id=did:web:a{i}.example\"){{digest}}")} }}" },
        { "many statements beside the books", $"{{ {Lines(30, i => $"a{i}:reconcile(format:CSV,statement:\"date,amount,currency,reference\"){{missing{{amount{{amount}}}}}}")} }}" },
        { "a long text by many names", $"{{ _service {{ {Lines(1_900, i => $"a{i}:sdl")} }} }}" },
        { "a long name for many fields", $"{{ __schema {{ types {{ fields {{ {new string('a', 30_000)}:name }} }} }} }}" },
        { "a long name for what every type has", $"{{ __schema {{ types {{ {new string('a', 30_000)}:__typename }} }} }}" },
        { "names for what every type has", $"{{ __schema {{ types {{ fields {{ {Lines(190, i => $"{new string('a', 60)}{i}:__typename")} }} }} }} }}" },
        { "a page of less than nothing", $"{{ {Lines(4, i => $"a{i}:_service{{sdl}}")} portfolio(first:-1000000){{edges{{node{{projectKey}}}}}} }}" },
        { "the same by a variable", $"query q($n:Int=-1000000) {{ {Lines(4, i => $"a{i}:_service{{sdl}}")} portfolio(first:$n){{edges{{node{{projectKey}}}}}} }}" },
        { "many commands", $"mutation {{ {Lines(600, i => $"a{i}:approveLoan(commandId:\"c{i}\",key:\"k\"){{key}}")} }}" },
        { "a field with many directives", $"{{ me {string.Concat(Enumerable.Repeat("@skip(if:false)", 1_000))} {{ id }} }}" },
        { "many operations", $"{Lines(1_000, i => $"query q{i} {{ me {{ id }} }}")}" },
        { "many variables", $"query q({Lines(1_000, i => $"$v{i}:ID")}) {{ me {{ id }} }}" },
        { "a list in a list in a list", $"{{ project(key: {new string('[', 5_000)}{new string(']', 5_000)}) {{ key }} }}" },
        { "an object in an object", $"{{ project(key: {string.Concat(Enumerable.Repeat("{a:", 4_000))}1{new string('}', 4_000)}) {{ key }} }}" },
        { "a type of lists of lists", $"query q($v: {new string('[', 4_000)}ID{new string(']', 4_000)}) {{ me {{ id }} }}" },
        { "inline fragments", $"{{ {string.Concat(Enumerable.Repeat("... on Query {", 800))} __typename {new string('}', 800)} }}" },
        { "a long document", $"{{ __typename {new string(' ', 200_000)} }}" },
        { "a long text", $"{{ project(key: \"{new string('k', 200_000)}\") {{ key }} }}" },
    };

    [Theory]
    [MemberData(nameof(Documents))]
    public async Task A_document_that_is_a_bomb_is_refused_at_once(string what, string document)
    {
        // The worst of these once took minutes; on a busy machine a sound answer has taken twenty seconds.
        var clock = Stopwatch.StartNew();
        Assert.Equal((what, "VALIDATION"), (what, FirstCode(await node.Admin.AskAsync(document))));
        Assert.True(clock.Elapsed < TimeSpan.FromSeconds(60), $"{what} took {clock.Elapsed}");
    }

    [Theory]
    [InlineData(200, 0, false)]
    [InlineData(600, 0, true)]
    [InlineData(100, 20, true)]
    public void Repeats_are_counted_before_they_are_compared_in_pairs(int repeats, int fragments, bool isRefused)
    {
        var text = $"{{ {Lines(fragments, _ => "... {")} {Lines(repeats, _ => "a")} {new string('}', fragments)} }}";
        Assert.Equal(isRefused, Growr.Web.Api.DocumentSize.RefusalOf(GraphQLParser.Parser.Parse(text)) is not null);
    }

    [Fact]
    public async Task A_few_commands_go_into_one_document()
    {
        var answer = await node.Admin.AskAsync($"mutation {{ {Lines(15, i => $"a{i}:approveLoan(commandId:\"few-{i}\",key:\"k\"){{key status offerLess:loanRef}}")} }}");
        Assert.Equal("NOT_FOUND", FirstCode(answer));
    }

    [Fact]
    public async Task Json_that_is_a_bomb_is_no_request()
    {
        foreach (var variables in (string[])[Nested('[', ']', 50_000), Nested('[', ']', 100), $"{{\"a\":{Nested('[', ']', 100)}}}", "1e999999999", "\"\\ud800\"", "{\"a\":1,\"a\":2}"])
        {
            using var answer = await node.Admin.SendAsync(new StringContent($"{{\"query\":\"{{__typename}}\",\"variables\":{variables}}}", Encoding.UTF8, "application/json"));
            Assert.Equal((variables[..Math.Min(variables.Length, 20)], HttpStatusCode.BadRequest), (variables[..Math.Min(variables.Length, 20)], answer.StatusCode));
        }
        using var wide = await node.Admin.SendAsync(JsonContent.Create(new { query = "{ __typename }", variables = Enumerable.Range(0, 10_000).ToDictionary(i => i.ToString(CultureInfo.InvariantCulture), i => i) }));
        Assert.Equal(HttpStatusCode.OK, wide.StatusCode);
    }

    private static string FirstCode(System.Text.Json.JsonElement answer) => answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("code").GetString()!;

    private static string Lines(int count, Func<int, string> line) => string.Join('\n', Enumerable.Range(0, count).Select(line));

    private static string Nested(char open, char close, int depth) => new string(open, depth) + new string(close, depth);
}
