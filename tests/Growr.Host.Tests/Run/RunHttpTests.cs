using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Run;

public sealed class RunHttpTests
{
    [Fact]
    public async Task The_api_is_not_offered_to_a_network_without_tls()
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync("run", "--data", Path.Combine(folder.Path, "data"), "--http", "0.0.0.0:8080");
        Assert.Contains("HTTP without TLS is allowed on loopback only", refused.Error(UserError.Usage), StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(folder.Path, "data")));
    }

    [Fact]
    public async Task A_node_says_where_its_api_is_answers_there_and_ends_when_told()
    {
        using var folder = new TestFolder();
        await using var growr = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json");
        var ready = await growr.JsonAsync();
        var client = new ApiClient(new Uri(ready.GetProperty("http").GetString()!));
        var setUp = await client.SignedInAsync("registerOperator",
            $"""setupCode: "{ready.GetProperty("setupCode").GetString()}", name: "Operator", email: "operator@node.example", password: "{ApiClient.Password}" """);
        Assert.True(await setUp.IsInAsync());
        await growr.SignalAsync("TERM");
        Assert.Equal(0, (await growr.EndAsync()).ExitCode);
    }
}
