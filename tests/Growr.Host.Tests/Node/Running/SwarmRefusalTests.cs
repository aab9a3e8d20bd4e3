using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

/// <summary>No network is joined that nobody named.</summary>
public sealed class SwarmRefusalTests : IDisposable
{
    private const string Variable = "GROWR_BOOTSTRAP";
    private const string Key = "abababababababababababababababababababababababababababababababab";

    private readonly TestFolder _folder = new();

    [Theory]
    [InlineData("run --swarm --listen 127.0.0.1:0 --data")]
    [InlineData("demo --swarm --serve --data")]
    public async Task A_swarm_without_a_node_to_begin_with_does_not_start(string command)
    {
        var data = Path.Combine(_folder.Path, "data");
        var line = await ErrorAsync("", [.. command.Split(' '), data]);
        Assert.Contains("--swarm needs a node of the DHT to begin with, and none is built in.", line, StringComparison.Ordinal);
        Assert.Contains("--bootstrap HOST:PORT", line, StringComparison.Ordinal);
        Assert.False(Directory.Exists(data), "The node was begun.");
    }

    [Theory]
    [InlineData("read")]
    [InlineData("verify")]
    [InlineData("follow")]
    public async Task A_book_is_not_looked_for_where_nobody_said(string command) =>
        Assert.Contains("no node of the DHT is built in", await ErrorAsync("", "book", command, Key), StringComparison.Ordinal);

    [Theory]
    [InlineData("run --swarm")]
    [InlineData("book read " + Key)]
    [InlineData("dht bootstrap --listen 127.0.0.1:0")]
    public async Task The_environment_is_read_where_the_option_is_not_given(string command) =>
        Assert.Contains("\"nowhere\" is not a bootstrap node", await ErrorAsync("127.0.0.1:1, nowhere", command.Split(' ')), StringComparison.Ordinal);

    [Fact]
    public async Task What_is_typed_replaces_the_environment() =>
        Assert.Contains("\"typed\" is not a bootstrap node", await ErrorAsync("nowhere", "book", "read", Key, "--bootstrap", "typed"), StringComparison.Ordinal);

    [Fact]
    public async Task A_socket_that_is_taken_keeps_the_node_from_starting()
    {
        using var taken = new System.Net.Sockets.UdpClient(new System.Net.IPEndPoint(System.Net.IPAddress.Loopback, 0));
        var place = taken.Client.LocalEndPoint!.ToString()!;
        var result = await InProcess.RunAsync(
            "run", "--data", _folder.Path, "--listen", "127.0.0.1:0", "--swarm", "--bootstrap", "127.0.0.1:1", "--swarm-listen", place);
        Assert.Contains(place, result.Error(UserError.Failure), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static async Task<string> ErrorAsync(string variable, params string[] arguments)
    {
        await using var growr = GrowrProcess.StartWith(Variable, variable, arguments);
        return (await growr.EndAsync()).Error(UserError.Usage);
    }
}
