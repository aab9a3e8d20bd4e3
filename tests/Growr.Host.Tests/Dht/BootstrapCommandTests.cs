using System.Net;
using System.Net.Sockets;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Dht;

/// <summary>A node of the DHT that others begin with, as a process.</summary>
public sealed class BootstrapCommandTests
{
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(30);

    // A dht-rpc request without id, token and target: type, flags (internal), number, whom to, command 0.
    private static readonly byte[] Ping = [0x03, 0x04, 0x34, 0x12, 127, 0, 0, 1, 0, 0, 0];

    [Theory]
    [InlineData("INT")]
    [InlineData("TERM")]
    public async Task It_says_on_one_line_where_it_is_and_how_to_use_it_and_ends_with_0(string signal)
    {
        await using var node = GrowrProcess.Start("dht", "bootstrap", "--listen", "127.0.0.1:0");
        var line = await node.LineAsync();
        Assert.Matches(@"^DHT node on (127\.0\.0\.1:\d+), until Ctrl-C\. Other nodes join with --bootstrap \1$", line);
        await node.SignalAsync(signal);
        var ended = await node.EndAsync();
        Assert.Equal((0, "Stopping."), (ended.ExitCode, Assert.Single(ended.Errors)));
        Assert.Empty(ended.Output);
    }

    [Fact]
    public async Task It_answers_where_it_says_it_is()
    {
        await using var node = GrowrProcess.Start("dht", "bootstrap", "--listen", "localhost:0", "--json");
        var address = IPEndPoint.Parse((await node.JsonAsync()).GetProperty("bootstrap").GetString()!);
        using var socket = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        await socket.SendAsync(Ping, address);
        var reply = await socket.ReceiveAsync().WaitAsync(AnswerTime);
        Assert.Equal(address, reply.RemoteEndPoint);
        Assert.Equal("133412", Convert.ToHexStringLower([reply.Buffer[0], .. reply.Buffer[2..4]]));
    }

    [Fact]
    public async Task A_relay_prints_its_key_and_has_the_same_after_a_restart()
    {
        using var folder = new TestFolder();
        var keys = new List<string>();
        for (var starts = 0; starts < 2; starts++)
        {
            await using var node = GrowrProcess.Start("dht", "bootstrap", "--listen", "127.0.0.1:0", "--relay", "--keys", folder.Path);
            await node.LineAsync();
            var line = await node.LineAsync();
            Assert.Matches("^Peers that cannot reach each other use this relay with --relay-through [0-9a-f]{64}$", line);
            keys.Add(line);
        }
        Assert.Equal(keys[0], keys[1]);
    }

    [Fact]
    public async Task The_address_others_see_is_the_one_it_names()
    {
        await using var node = GrowrProcess.Start("dht", "bootstrap", "--listen", "0.0.0.0:0", "--address", "127.0.0.1:7", "--json");
        Assert.Equal("127.0.0.1:7", (await node.JsonAsync()).GetProperty("bootstrap").GetString());
    }

    [Fact]
    public async Task A_port_that_is_taken()
    {
        using var taken = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var result = await InProcess.RunAsync("dht", "bootstrap", "--listen", taken.Client.LocalEndPoint!.ToString()!);
        var line = result.Error(UserError.Failure);
        Assert.Contains($"Cannot listen on {taken.Client.LocalEndPoint}", line, StringComparison.Ordinal);
        Assert.Contains("Choose another port", line, StringComparison.Ordinal);
    }
}
