using System.Net;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Api;

public sealed partial class GraphiQLTests(ApiNode node)
{
    private const string Browser = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

    [Fact]
    public async Task A_browser_gets_the_page_and_all_of_it_from_the_node_itself()
    {
        using var folder = new TestFolder();
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        await using var own = await OwnNode.StartAsync(new NodeSettings { DataFolder = Path.Combine(folder.Path, "data"), Http = at }.With(HttpSettings.Plain with { HasPage = true }));
        await using var api = await ApiServer.StartAsync(own, at);
        var client = new ApiClient(api.Endpoint);
        using var page = await client.SendAsync(null, Browser, HttpMethod.Get);
        Assert.Equal((HttpStatusCode.OK, "text/html"), (page.StatusCode, page.Content.Headers.ContentType?.MediaType));
        var policy = page.Headers.GetValues("Content-Security-Policy").Single();
        Assert.Contains("script-src 'self';", policy, StringComparison.Ordinal);
        Assert.Contains("connect-src 'self';", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("unsafe", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("http", policy, StringComparison.Ordinal);
        var html = await page.Content.ReadAsStringAsync();
        Assert.DoesNotContain("//", html, StringComparison.Ordinal);
        var files = References().Matches(html).Select(match => match.Groups[1].Value).Where(file => file != "data:,").ToList();
        Assert.Equal(6, files.Count);
        // A proxy may have put all of it below a path.
        Assert.DoesNotContain(files, file => file.StartsWith('/'));
        foreach (var file in files)
        {
            using var answer = await client.SendAsync(null, "*/*", HttpMethod.Get, new Uri(api.Endpoint, file));
            Assert.Equal((file, HttpStatusCode.OK, file.EndsWith(".css", StringComparison.Ordinal) ? "text/css" : "text/javascript"), (file, answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
        }
        foreach (var (accept, path) in (ValueTuple<string, string>[])[("application/json", "/graphql"), ("*/*", "/graphql"), ("*/*", "/graphiql/NOTICE.md"), ("*/*", "/graphiql/"), ("*/*", "/graphiql/../graphql")])
        {
            using var other = await client.SendAsync(null, accept, HttpMethod.Get, new Uri(api.Endpoint, path));
            Assert.Equal("application/problem+json", other.Content.Headers.ContentType?.MediaType);
        }
        Assert.Equal("Query", (await client.DataAsync("{ __typename }")).GetProperty("__typename").GetString());
    }

    [Fact]
    public async Task Where_it_was_not_asked_for_there_is_no_page()
    {
        using var page = await node.Public.SendAsync(null, Browser, HttpMethod.Get);
        using var script = await node.Public.SendAsync(null, "*/*", HttpMethod.Get, new Uri(node.Public.Endpoint, "/graphiql/page.js"));
        Assert.All((HttpResponseMessage[])[page, script], answer => Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType));
    }

    [Fact]
    public async Task A_page_that_could_not_work_is_not_offered()
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync("run", "--data", Path.Combine(folder.Path, "data"), "--http", "127.0.0.1:0", "--graphiql", "--no-introspection");
        Assert.Contains("Leave out --no-introspection", refused.Error(UserError.Usage), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_file_of_others_is_the_one_its_notice_says()
    {
        var folder = Path.Combine(Sources.Root, "src/Growr.Web/Api/GraphiQL/Assets");
        var noticed = File.ReadLines(Path.Combine(folder, "NOTICE.md")).Where(line => line.StartsWith("| ", StringComparison.Ordinal) && line.Contains(".min.", StringComparison.Ordinal)).Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .ToDictionary(cells => cells[1], cells => (Licence: cells[4].Split(", ")[1], Hash: cells[5]));
        Assert.Equal(noticed.Keys.Order(StringComparer.Ordinal), Directory.GetFiles(folder, "*.min.*").Select(path => Path.GetFileName(path)!).Order(StringComparer.Ordinal));
        foreach (var (file, (licence, hash)) in noticed)
        {
            Assert.Equal((file, hash), (file, Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Path.Combine(folder, file))))));
            Assert.Contains("MIT License", File.ReadAllText(Path.Combine(folder, licence)), StringComparison.Ordinal);
        }
    }

    [GeneratedRegex("(?:src|href)=\"([^\"]+)\"")]
    private static partial Regex References();
}
