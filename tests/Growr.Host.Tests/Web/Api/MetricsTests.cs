using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Web.Api;

public sealed class MetricsTests
{
    [Fact, Slow]
    public async Task Figures_are_told_where_the_operator_wants_them_and_nowhere_else()
    {
        using var folder = new TestFolder();
        await using var growr = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--metrics", "127.0.0.1:0", "--json");
        var ready = await growr.JsonAsync();
        var (api, metrics) = (new ApiClient(new Uri(ready.GetProperty("http").GetString()!)), new Uri(ready.GetProperty("metrics").GetString()!));
        using var http = new HttpClient();
        await api.DataAsync("{ __typename }");
        Assert.Equal("UNAUTHENTICATED", await api.CodeAsync("{ me { id } }"));
        using var wrong = await http.GetAsync(api.Endpoint);
        using var told = await http.GetAsync(metrics);
        var text = await told.Content.ReadAsStringAsync();
        Assert.Equal("text/plain", told.Content.Headers.ContentType?.MediaType);
        foreach (var (name, label, value) in (ValueTuple<string, string, string>[])
            [("growr_api_requests_total", "operation=\"query\"", "2"), ("growr_api_errors_total", "code=\"UNAUTHENTICATED\"", "1"), ("growr_api_errors_total", "code=\"VALIDATION\"", "1")])
            Assert.Contains(text.Split('\n'), line => line.StartsWith($"{name}{{", StringComparison.Ordinal) && line.Contains(label, StringComparison.Ordinal) && line.Split(' ')[1] == value);
        // Answers take milliseconds: one bucket up to five seconds would tell nothing.
        Assert.Contains(text.Split('\n'), line => line.StartsWith("growr_api_duration_seconds_bucket{", StringComparison.Ordinal) && line.Contains("le=\"0.05\"", StringComparison.Ordinal));
        using var elsewhere = await http.GetAsync(new Uri(api.Endpoint, "/metrics"));
        Assert.Equal(System.Net.HttpStatusCode.NotFound, elsewhere.StatusCode);
        await growr.SignalAsync("TERM");
        Assert.Equal(0, (await growr.EndAsync()).ExitCode);
    }

    [Fact]
    public async Task Figures_are_not_told_to_a_network()
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync("run", "--data", Path.Combine(folder.Path, "data"), "--metrics", "0.0.0.0:9100");
        Assert.Contains("loopback only", refused.Error(UserError.Usage), StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(folder.Path, "data")));
    }
}
