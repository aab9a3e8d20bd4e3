using System.Net;
using System.Net.Sockets;
using System.Text;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Http;

/// <summary>Clients that hold connections open by sending next to nothing.</summary>
public sealed class SlowClientTests
{
    private static readonly IPEndPoint At = new(IPAddress.Loopback, 0);

    [Theory]
    [InlineData("POST /graphql HTTP/1.1\r\nHost: localhost\r\n", "X-More: 1\r\n")]
    [InlineData("POST /graphql HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 100000\r\n\r\n{", " ")]
    public async Task A_client_that_drips_is_dropped_while_others_are_answered(string begun, string drop)
    {
        using var folder = new TestFolder();
        await using var node = await OwnNode.StartAsync(new NodeSettings
        {
            DataFolder = Path.Combine(folder.Path, "data"), Http = At,
        }.With(HttpSettings.Plain with { HeadWithin = TimeSpan.FromSeconds(1), SlowFor = TimeSpan.FromSeconds(1.5) }));
        await using var api = await ApiServer.StartAsync(node, At);
        using var slow = new TcpClient();
        await slow.ConnectAsync(IPAddress.Loopback, api.Endpoint.Port, TestContext.Current.CancellationToken);
        var stream = slow.GetStream();
        await stream.WriteAsync(Encoding.ASCII.GetBytes(begun), TestContext.Current.CancellationToken);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var dripping = DripAsync(stream, drop, stop.Token);
        Assert.Equal("Query", (await new ApiClient(api.Endpoint).DataAsync("{ __typename }")).GetProperty("__typename").GetString());
        var told = await ToldAsync(stream).WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);        // Kestrel's own limit for a head is 30
        Assert.True(told.Length == 0 || told.StartsWith("HTTP/1.1 408", StringComparison.Ordinal), told);
        await stop.CancelAsync();
        await dripping;
    }

    /// <summary>Everything until the connection ends.</summary>
    private static async Task<string> ToldAsync(NetworkStream stream)
    {
        var told = new MemoryStream();
        try { await stream.CopyToAsync(told, TestContext.Current.CancellationToken); }
        catch (IOException) { }        // it was reset
        return Encoding.ASCII.GetString(told.ToArray());
    }

    private static async Task DripAsync(NetworkStream stream, string drop, CancellationToken stop)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        try
        {
            while (await pace.WaitForNextTickAsync(stop)) await stream.WriteAsync(Encoding.ASCII.GetBytes(drop), stop);
        }
        catch (Exception over) when (over is IOException or OperationCanceledException) { }
    }
}
