using System.Net;
using System.Net.Sockets;
using Growr.Host.Tests.Demo;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Node.Running;

/// <summary><c>growr run --swarm</c>: what a person is told, and what others find.</summary>
[Collection(typeof(OnServedStory))]
[Slow]
public sealed class AnnouncingNodeTests(ServedStory story, ToldFolder told)
{
    [Fact]
    public async Task A_node_announces_its_public_books_and_prints_the_line_that_finds_one()
    {
        using var folder = told.Copy();
        await using var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--swarm", "--bootstrap", story.Bootstrap);
        string line;
        do line = await node.LineAsync();
        while (!line.StartsWith("  growr ", StringComparison.Ordinal));
        Assert.Equal($"  growr book follow {told.Key("loans", isPublic: true)} --bootstrap {story.Bootstrap}", line);
        var verified = (await InProcess.RunAsync([.. line.Replace("follow", "verify", StringComparison.Ordinal).Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..], "--json"])).Json;
        Assert.True(verified.GetProperty("verified").GetBoolean());
        await node.SignalAsync("TERM");
        var ended = await node.EndAsync();
        Assert.Equal(0, ended.ExitCode);
        foreach (var name in (string[])["projects", "loans", "funding", "payments"])
            Assert.Contains(ended.Errors, said => said.StartsWith($"Announced in the DHT: {name} of ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_node_in_a_network_that_is_not_there_serves_its_peers_and_says_what_is_amiss()
    {
        // Open, so that nobody else gets the port, and silent.
        using var socket = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var nobody = socket.Client.LocalEndPoint!.ToString()!;
        using var folder = told.Copy();
        await using var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--swarm", "--bootstrap", nobody, "--json");
        var ready = await node.JsonAsync();
        Assert.Equal([nobody], ready.GetProperty("swarm").GetProperty("bootstrap").EnumerateArray().Select(address => address.GetString()));
        var tcp = ready.GetProperty("tcp").GetString()!;
        Assert.Equal(0, (await InProcess.RunAsync("book", "verify", told.Key("loans", isPublic: true).ToId(), "--peer", tcp)).ExitCode);
        Assert.Contains("No node of the DHT has answered yet", (await node.JsonAsync()).GetProperty("warning").GetString(), StringComparison.Ordinal);
        await node.SignalAsync("INT");
        Assert.Equal(0, (await node.EndAsync()).ExitCode);
    }
}
