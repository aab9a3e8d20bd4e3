using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Growr.Host.Cli;
using Growr.Host.Tests.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Books;

/// <summary>A served story's books found by their keys alone: bootstrap node, story and reader are strangers to each other.</summary>
[Collection(typeof(OnServedStory))]
[Slow]
public sealed class FoundByKeyTests(ServedStory story)
{
    private const string NobodysKey = "abababababababababababababababababababababababababababababababab";

    [Fact]
    public async Task Follow_finds_the_book_and_prints_what_is_there_and_what_comes()
    {
        var there = (await story.FindAsync("read", "loans", "--json")).Json;
        var length = there.GetProperty("length").GetUInt64();
        var limit = there.GetProperty("entries").GetArrayLength() + 1;        // one more than there is: it must wait for a new one
        var result = await story.FindAsync("follow", "loans", "--limit", $"{limit}", "--json");
        Assert.Equal(0, result.ExitCode);
        Assert.Equal(limit, result.Output.Length);
        Assert.True(JsonDocument.Parse(result.Output[^1]).RootElement.GetProperty("seq").GetUInt64() >= length);
    }

    [Fact]
    public async Task Verify_says_the_same_as_of_the_node_itself()
    {
        var found = (await story.FindAsync("verify", "projects", "--json")).Json;
        var asked = (await story.ReadAsync("verify", "projects", "--json")).Json;
        Assert.Equal(asked.GetProperty("treeHash").GetString(), found.GetProperty("treeHash").GetString());
    }

    [Fact]
    public async Task Read_says_whom_it_found_and_fetches_no_more_than_it_prints()
    {
        var result = await story.FindAsync("read", "loans", "--limit", "2");
        Assert.Equal((0, 2), (result.ExitCode, result.Output.Length));
        var node = story.Report.GetProperty("swarm").GetProperty("nodeKey").GetString()!;
        Assert.Contains(result.Errors, line => line.StartsWith($"Connected to {node[..8]} at 127.0.0.1:", StringComparison.Ordinal));
        Assert.Matches(@"2 entries of book .*; \d+ of its \d+ blocks were fetched", result.Errors[^1]);
    }

    [Fact]
    public async Task The_environment_says_where_the_network_begins()
    {
        await using var read = GrowrProcess.StartWith(
            BootstrapOption.Variable, story.Bootstrap, "book", "read", story.Book("projects", isPublic: true).GetProperty("keyHex").GetString()!, "--json");
        Assert.NotEmpty((await read.EndAsync()).Json.GetProperty("entries").EnumerateArray());
    }

    [Fact]
    public async Task A_full_book_is_announced_to_nobody() =>
        Assert.Contains("none knows a peer that has the book", await FailureAsync(story.Book("loans", isPublic: false).GetProperty("key").GetString()!, story.Bootstrap, LongPatience),
            StringComparison.Ordinal);

    [Fact]
    public async Task A_key_that_nobody_announced_ends_with_what_was_tried()
    {
        var line = await FailureAsync(NobodysKey, story.Bootstrap, LongPatience);
        Assert.Contains($"of the DHT answered, beginning with {story.Bootstrap}, and none knows a peer that has the book", line, StringComparison.Ordinal);
        Assert.Contains("Check the key", line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_network_that_is_not_there_ends_with_what_was_tried()
    {
        // Open, so that nobody else gets the port, and silent.
        using var socket = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var nobody = socket.Client.LocalEndPoint!.ToString()!;
        var line = await FailureAsync(NobodysKey, nobody);
        Assert.Contains($"No node of the DHT answered; tried {nobody}.", line, StringComparison.Ordinal);
        Assert.Contains("growr dht bootstrap", line, StringComparison.Ordinal);
    }

    // What is to be answered, and then found to be nothing: the whole time is waited for.
    private const string LongPatience = "20";

    private static async Task<string> FailureAsync(string key, string bootstrap, string patience = "3")
    {
        var result = await InProcess.RunAsync("book", "read", key, "--bootstrap", bootstrap, "--patience", patience, "--json");
        return result.Error(UserError.Failure);
    }
}
