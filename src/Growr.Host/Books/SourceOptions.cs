using System.CommandLine;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>Where a command about a book of others gets it: from a peer that is named, or from whoever the DHT knows to have it.</summary>
internal sealed class SourceOptions
{
    private const ulong PeerSeconds = 10;
    private const ulong SearchSeconds = 30;
    private const ulong SecondsMax = 24 * 60 * 60;

    private readonly Option<string?> _peer = new("--peer")
    {
        Description = "A node that offers the book. Without it, peers are found in the DHT by the key alone.",
        HelpName = "HOST:PORT",
    };

    private readonly Option<ulong?> _patience = new("--patience")
    {
        Description = $"Give up after this many seconds without anything new. By default {PeerSeconds}, or "
            + $"{SearchSeconds} if peers must be found.",
        HelpName = "SECONDS", CustomParser = Arguments.Count,
    };

    private readonly BootstrapOption _bootstrap = new();
    private readonly RelayOption _relay = new();

    public void AddTo(Command command)
    {
        command.Options.Add(_peer);
        _bootstrap.AddTo(command);
        command.Options.Add(_patience);
        _relay.AddTo(command);
    }

    /// <exception cref="UserError">Neither is given, or both, or what is given is no address.</exception>
    public async Task<BookSource> ReadAsync(ParseResult arguments, Action<string> tell, CancellationToken stop)
    {
        var (peer, patience) = (arguments.GetValue(_peer), arguments.GetValue(_patience));
        if (peer is not null && _bootstrap.IsTyped(arguments))
            throw new UserError("Give either --peer, which asks one node, or --bootstrap, which finds peers.",
                UserError.Usage);
        var relay = _relay.Read(arguments);
        if (peer is not null && relay is not null)
            throw new UserError("--relay-through works only for peers that are found in the DHT. Leave out "
                + "--relay-through or --peer.", UserError.Usage);
        if (peer is not null) return new BookSource.Peer(Arguments.Peer(peer), Seconds(patience ?? PeerSeconds));
        if (await _bootstrap.ReadAsync(arguments, tell, stop) is { Count: > 0 } nodes)
            return new BookSource.Dht(nodes, relay, Seconds(patience ?? SearchSeconds));
        throw new UserError(
            "Say where to get the book: --peer HOST:PORT names a node that offers it, and --bootstrap HOST:PORT finds "
                + $"one by the key. You can also set {BootstrapOption.Variable}; no node of the DHT is built in.",
            UserError.Usage);
    }

    private static TimeSpan Seconds(ulong seconds) => TimeSpan.FromSeconds(Math.Clamp(seconds, 1, SecondsMax));
}
