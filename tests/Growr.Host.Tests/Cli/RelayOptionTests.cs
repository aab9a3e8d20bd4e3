using System.CommandLine;
using Growr.Host.Books;
using Growr.Host.Run;

namespace Growr.Host.Tests.Cli;

/// <summary>A relay that is named on the command line is the one the node's swarm, or the reader's, goes through.</summary>
public sealed class RelayOptionTests
{
    private const string Relay = "abababababababababababababababababababababababababababababababab";

    [Fact]
    public async Task A_node_that_announces_books_goes_through_it()
    {
        var (options, command) = (new SwarmOptions(), new Command("run"));
        options.AddTo(command);
        var settings = await options.ReadAsync(
            command.Parse(["--swarm", "--bootstrap", "127.0.0.1:1", "--relay-through", Relay]), _ => { }, CancellationToken.None);
        Assert.Equal(Relay, settings!.RelayThrough?.ToHex());
    }

    [Fact]
    public async Task Who_looks_for_a_book_goes_through_it()
    {
        var (options, command) = (new SourceOptions(), new Command("read"));
        options.AddTo(command);
        var source = await options.ReadAsync(command.Parse(["--bootstrap", "127.0.0.1:1", "--relay-through", Relay]), _ => { }, CancellationToken.None);
        Assert.Equal(Relay, Assert.IsType<BookSource.Dht>(source).RelayThrough?.ToHex());
    }
}
