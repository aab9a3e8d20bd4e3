using System.Net;
using System.Net.Sockets;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

/// <summary>Commands that are understood and cannot be done: exit code 1, and one line that says what to mend.</summary>
public sealed class FailureTests : IDisposable
{
    private const string Key = "abababababababababababababababababababababababababababababababab";

    private readonly TestFolder _folder = new();

    [Theory]
    [InlineData("read")]
    [InlineData("verify")]
    [InlineData("follow")]
    public async Task A_peer_that_is_not_there(string command)
    {
        using var listener = Listen(out var endpoint);
        listener.Stop();
        var result = await InProcess.RunAsync("book", command, Key, "--peer", endpoint);
        Assert.Contains($"{endpoint} cannot be reached", result.Error(UserError.Failure), StringComparison.Ordinal);
    }

    [Theory, InlineData("--listen", "--http"), InlineData("--http", "--listen")]
    public async Task A_port_that_is_in_use(string taken, string free)
    {
        using var listener = Listen(out var endpoint);
        var result = await InProcess.RunAsync("run", "--data", _folder.Path, taken, endpoint, free, "127.0.0.1:0");
        var line = result.Error(UserError.Failure);
        Assert.Contains(endpoint, line, StringComparison.Ordinal);
        Assert.Contains($"Choose another port with {taken}", line, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task A_folder_that_another_process_uses()
    {
        await using var first = GrowrProcess.Start("run", "--data", _folder.Path, "--listen", "127.0.0.1:0", "--json");
        await first.JsonAsync();
        var second = await GrowrProcess.RunAsync("run", "--data", _folder.Path, "--listen", "127.0.0.1:0");
        Assert.Contains("Another growr process is using", second.Error(UserError.Failure), StringComparison.Ordinal);
        await first.SignalAsync("INT");
        Assert.Equal(0, (await first.EndAsync()).ExitCode);
    }

    [Theory]
    [InlineData("a-file")]
    [InlineData("a-file/below")]
    public async Task A_folder_that_cannot_be_one(string name)
    {
        _folder.Write("a-file", "");
        var result = await InProcess.RunAsync("demo", "--data", Path.Combine(_folder.Path, name));
        var line = result.Errors[^1];
        Assert.Equal(UserError.Failure, result.ExitCode);
        Assert.Contains("cannot be used as data folder", line, StringComparison.Ordinal);
        Assert.Contains("--data", line, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[{")]
    [InlineData("{}")]
    [InlineData("[{\"name\":1}]")]
    [InlineData("[null]")]
    public async Task Organizations_that_are_damaged(string text)
    {
        _folder.Write("organizations.json", text);
        var result = await InProcess.RunAsync("run", "--data", _folder.Path, "--listen", "127.0.0.1:0");
        var line = result.Error(UserError.Failure);
        Assert.Contains("organizations.json is damaged", line, StringComparison.Ordinal);
        Assert.DoesNotContain("Growr.Actors", line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_demo_in_the_folder_of_a_real_organization()
    {
        _folder.Write("organizations.json", """
            [{"id": "one", "name": "Kisumu Savers", "legalName": "Kisumu Savers Ltd", "kind": "COOPERATIVE", "country": "KE", "timeZone": "Africa/Nairobi",
              "locale": "en", "currency": "KES", "status": "ACTIVE", "version": 1, "done": []}]
            """);
        var result = await InProcess.RunAsync("demo", "--data", _folder.Path);
        Assert.Contains("contains the data of Kisumu Savers", result.Error(UserError.Usage), StringComparison.Ordinal);
        Assert.Equal(["organizations.json"], Directory.EnumerateFileSystemEntries(_folder.Path).Select(Path.GetFileName));
    }

    [Fact]
    public async Task A_demo_in_the_folder_of_a_node_without_organizations()
    {
        new NodeFolder(_folder.Path).Dispose();
        var result = await InProcess.RunAsync("demo", "--data", _folder.Path);
        Assert.Contains("contains the data of a node", result.Error(UserError.Usage), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--graphiql")]
    [InlineData("--http-rate 5")]
    [InlineData("--documents list.json")]
    public async Task An_option_of_the_API_without_the_API(string option)
    {
        var result = await InProcess.RunAsync(["run", "--data", _folder.Path, .. option.Split(' ')]);
        Assert.Contains("Add --http HOST:PORT", result.Error(UserError.Usage), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static TcpListener Listen(out string endpoint)
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        endpoint = listener.LocalEndpoint.ToString()!;
        return listener;
    }
}
