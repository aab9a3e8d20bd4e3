using System.Net;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Web.Http;

public sealed class HealthTests(ApiNode node)
{
    [Fact]
    public async Task A_node_with_organizations_is_alive_and_ready()
    {
        using var client = new HttpClient { BaseAddress = node.Public.Endpoint };
        Assert.Equal((HttpStatusCode.OK, "alive\n"), await AskAsync(client, "/health/live"));
        Assert.Equal((HttpStatusCode.OK, "ready\n"), await AskAsync(client, "/health/ready"));
        Assert.Equal((HttpStatusCode.OK, "ok\n"), await AskAsync(client, "/health"));
        Assert.Equal(HttpStatusCode.NotFound, (await AskAsync(client, "/health/else")).Status);
    }

    [Theory]
    [InlineData("/IMPACT.JSON")]
    [InlineData("/ussd/africastalking/wrong")]
    [InlineData("/sms/wrong")]
    [InlineData("/rails/coop/wrong/payments/confirmation")]
    [InlineData("/openid4vci/coop/else")]
    [InlineData("/.well-known/openid-credential-issuer/else")]
    public async Task What_only_looks_like_an_address_of_the_node_is_not_found(string path)
    {
        using var client = new HttpClient { BaseAddress = node.Public.Endpoint };
        var (status, text) = await AskAsync(client, path);
        Assert.Equal(HttpStatusCode.NotFound, status);
        Assert.Contains("There is nothing at this address.", text, StringComparison.Ordinal);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_node_whose_database_is_away_is_alive_and_says_what_it_waits_for()
    {
        using var folder = new TestFolder();
        await using var server = new PostgresServer();
        await using var growr = GrowrProcess.StartWith(
            "GROWR_DATABASE",
            await server.NewDatabaseAsync(),
            "run",
            "--data",
            folder.Path,
            "--listen",
            "127.0.0.1:0",
            "--http",
            "127.0.0.1:0",
            "--json"
        );
        var at = (await growr.JsonAsync()).GetProperty("http").GetString()!;
        using var client = new HttpClient { BaseAddress = new Uri(at) };
        await UntilAsync(client, (HttpStatusCode.OK, "ready\n")); // a busy machine may take a moment
        await server.StopAsync();
        await UntilAsync(client, (HttpStatusCode.ServiceUnavailable, "not ready: no answer from the database\n"));
        Assert.Equal(HttpStatusCode.OK, (await AskAsync(client, "/health/live")).Status);
        await growr.SaysAsync("not ready: no answer from the database");
        await server.ContinueAsync();
        await UntilAsync(client, (HttpStatusCode.OK, "ready\n"));
    }

    [Fact]
    public async Task Who_asks_often_is_still_answered()
    {
        using var addresses = new AddressLimit(1);
        var health = new HealthEndpoint(new Readiness([]), NullLogger<HealthEndpoint>.Instance);
        var front = Routed.To(health, addresses);
        for (var i = 0; i < 20; i++)
        {
            var path = i % 2 == 0 ? "/health/live" : "/health/ready";
            var asked = new DefaultHttpContext { Request = { Method = "GET", Path = path } };
            await front(asked);
            Assert.Equal(StatusCodes.Status200OK, asked.Response.StatusCode);
        }
    }

    private static Task UntilAsync(HttpClient client, (HttpStatusCode, string) wanted) =>
        Wait.ForAsync(() => AskAsync(client, "/health/ready"), answer => answer == wanted);

    private static async Task<(HttpStatusCode Status, string Text)> AskAsync(HttpClient client, string path)
    {
        var stop = TestContext.Current.CancellationToken;
        using var answer = await client.GetAsync(new Uri(path, UriKind.Relative), stop);
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync(stop));
    }
}
