using System.CommandLine;
using Growr.Actors.Swarm;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Whether and where a node announces its public books, so that they are found by their keys. Unless it is asked to, it announces nothing.</summary>
internal sealed class SwarmOptions
{
    private readonly Option<bool> _swarm = new("--swarm")
    {
        Description = "Announce the public books in the DHT, so that anybody can find them by their keys.",
    };

    private readonly Option<string?> _listen = new("--swarm-listen")
    {
        Description = "With --swarm: address for packets of the DHT. By default a free port, on loopback if every "
            + "bootstrap node is there, otherwise on all interfaces.",
        HelpName = "HOST:PORT",
    };

    private readonly BootstrapOption _bootstrap = new();
    private readonly RelayOption _relay = new();

    public void AddTo(Command command)
    {
        command.Options.Add(_swarm);
        _bootstrap.AddTo(command);
        command.Options.Add(_listen);
        _relay.AddTo(command);
    }

    /// <summary>Null without --swarm.</summary>
    /// <exception cref="UserError">There is nobody to begin with, or what was given is no address or makes no sense.</exception>
    public async Task<DiscoverySettings?> ReadAsync(ParseResult arguments, Action<string> tell, CancellationToken stop)
    {
        var listen = arguments.GetValue(_listen) is { } text ? Arguments.Datagrams(text) : null;
        var relay = _relay.Read(arguments);
        if (!arguments.GetValue(_swarm))
        {
            if (_bootstrap.IsTyped(arguments) || listen is not null || relay is not null)
                throw new UserError("--bootstrap, --swarm-listen and --relay-through work only with --swarm. Add "
                    + "--swarm, or leave them out.", UserError.Usage);
            return null;
        }
        var nodes = await _bootstrap.RequireAsync(arguments, "--swarm", tell, stop);
        return new DiscoverySettings { Bootstrap = nodes, Listen = listen ?? BootstrapOption.PlaceFor(nodes), RelayThrough = relay };
    }
}
