using System.Net;
using System.Net.Http.Json;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Http;

public sealed class LimitTests : IDisposable
{
    private static readonly IPEndPoint At = new(IPAddress.Loopback, 0);
    private static readonly HttpClient Http = new();

    private readonly TestFolder _folder = new();

    [Fact]
    public async Task Behind_a_proxy_that_is_known_each_client_has_a_limit_of_his_own()
    {
        await using var node = await StartAsync(HttpSettings.Plain with { RequestsPerSecond = 1, Proxies = [KnownProxies.Parse("127.0.0.1")] });
        await using var api = await ApiServer.StartAsync(node, At);
        Assert.Contains(HttpStatusCode.TooManyRequests, await FromAsync(api, "192.0.2.1", 40));
        Assert.Equal(HttpStatusCode.OK, Assert.Single(await FromAsync(api, "192.0.2.2", 1)));
    }

    [Fact]
    public async Task Clients_behind_two_proxies_are_told_apart_when_both_are_known()
    {
        await using var node = await StartAsync(HttpSettings.Plain with { RequestsPerSecond = 1, Proxies = [KnownProxies.Parse("127.0.0.1"), KnownProxies.Parse("198.51.100.7")] });
        await using var api = await ApiServer.StartAsync(node, At);
        Assert.Contains(HttpStatusCode.TooManyRequests, await FromAsync(api, "192.0.2.1, 198.51.100.7", 40));
        Assert.Equal(HttpStatusCode.OK, Assert.Single(await FromAsync(api, "192.0.2.2, 198.51.100.7", 1)));
    }

    [Fact]
    public async Task One_address_keeps_nobody_else_from_signing_in()
    {
        await using var node = await StartAsync(HttpSettings.Plain with { RequestsPerSecond = 20, Proxies = [KnownProxies.Parse("127.0.0.1")] });
        await using var api = await ApiServer.StartAsync(node, At);
        var answers = await Task.WhenAll(Enumerable.Range(0, 20).Select(i => LoginAsync(api, "192.0.2.1", i)));
        Assert.Contains("RATE_LIMITED", answers);
        Assert.Equal("UNAUTHENTICATED", await LoginAsync(api, "192.0.2.2", 20));
    }

    [Fact]
    public async Task What_anybody_else_says_of_addresses_counts_for_nothing()
    {
        await using var node = await StartAsync(HttpSettings.Plain with { RequestsPerSecond = 1, Proxies = [KnownProxies.Parse("192.0.2.99")] });
        await using var api = await ApiServer.StartAsync(node, At);
        var answers = await Task.WhenAll(Enumerable.Range(0, 40).Select(i => FromAsync(api, $"198.51.100.{i}", 1)));
        Assert.Contains(HttpStatusCode.TooManyRequests, answers.SelectMany(one => one));
    }

    [Fact]
    public async Task A_user_has_a_limit_wherever_he_sends_from()
    {
        await using var node = await StartAsync(HttpSettings.Plain with { RequestsPerSecondOfUser = 1 });
        await using var api = await ApiServer.StartAsync(node, At);
        var anybody = new ApiClient(api.Endpoint);
        var user = await anybody.SignedInAsync("registerOperator", $"""setupCode: "{api.SetupCode}", name: "Operator", email: "operator@node.example", password: "{ApiClient.Password}" """);
        Assert.Contains(HttpStatusCode.TooManyRequests, await AsAsync(user));
        Assert.All(await AsAsync(anybody), answer => Assert.Equal(HttpStatusCode.OK, answer));
    }

    [Fact]
    public async Task What_is_no_address_of_a_proxy_is_told()
    {
        var told = await InProcess.RunAsync("run", "--data", Path.Combine(_folder.Path, "none"), "--http", "127.0.0.1:0", "--http-proxy", "proxy.example");
        Assert.Contains("is not the address of a proxy", told.Error(UserError.Usage), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private Task<GrowrNode> StartAsync(HttpSettings offered) => OwnNode.StartAsync(new NodeSettings { DataFolder = Path.Combine(_folder.Path, "data"), Http = At }.With(offered));

    private static Task<HttpStatusCode[]> AsAsync(ApiClient client) => Task.WhenAll(Enumerable.Range(0, 40).Select(async _ =>
    {
        using var answer = await client.SendAsync(JsonContent.Create(new { query = "{ __typename }" }));
        return answer.StatusCode;
    }));

    private static async Task<string> LoginAsync(ApiServer api, string client, int number)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, api.Endpoint)
        {
            Content = JsonContent.Create(new { query = $$"""mutation { loginByEmail(commandId: "l", email: "nobody{{number}}@node.example", password: "x") { accessToken } }""" }),
        };
        request.Headers.Add("X-Forwarded-For", client);
        using var answer = await Http.SendAsync(request);
        return ApiClient.CodeOf(System.Text.Json.JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement);
    }

    private static Task<HttpStatusCode[]> FromAsync(ApiServer api, string client, int times) => Task.WhenAll(Enumerable.Range(0, times).Select(async _ =>
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(api.Endpoint, "/health"));
        request.Headers.Add("X-Forwarded-For", client);
        using var answer = await Http.SendAsync(request);
        return answer.StatusCode;
    }));
}
