using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Host.Cli;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Dht;

/// <summary><c>growr dht bootstrap</c>: a node of the DHT that others begin with.</summary>
public static class DhtCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var listen = new Option<string>("--listen")
        {
            Description = "IPv4 address of this machine and port where others reach the node; port 0 takes a free "
                + "port.",
            HelpName = "HOST:PORT", DefaultValueFactory = _ => "127.0.0.1:49737",
        };
        var address = new Option<string?>("--address")
        {
            Description = "Where others reach the node if that is not --listen, for example behind a router that "
                + "forwards the port. Needed with --listen 0.0.0.0:PORT.",
            HelpName = "HOST:PORT",
        };
        var bootstrap = new BootstrapOption();
        var relay = new Option<bool>("--relay")
        {
            Description = "Also relay between peers that cannot reach each other directly, and print the relay's key. "
                + "This uses bandwidth; the relay cannot read what it passes on.",
        };
        var keys = new Option<string?>("--keys")
        {
            Description = "With --relay: folder for the relay's key, so that it is the same at the next start.",
            HelpName = "DIR",
        };
        var json = new Option<bool>("--json") { Description = "Print one JSON object when the node is ready, for "
            + "programs." };
        var command = new Command("bootstrap", "Run a DHT bootstrap node until stopped. With --bootstrap it "
            + "joins a DHT; otherwise it starts a new one.")
        {
            listen, address, relay, keys, json,
        };
        bootstrap.AddTo(command);
        command.SetAction(StopSignal.Ends(async (arguments, stop) =>
        {
            var print = new Output(output, errors, arguments.GetValue(json));
            var at = Arguments.Datagrams(arguments.GetValue(listen)!);
            var reached = arguments.GetValue(address) is { } text ? Arguments.Reached(text) : null;
            if (reached is null && at.Address.Equals(IPAddress.Any)) throw new UserError(
                $"With --listen {at} others do not know where to reach the node. Listen on one address of this "
                    + "machine, or give the address that others see with --address HOST:PORT.",
                UserError.Usage);
            var folder = arguments.GetValue(keys);
            if (folder is not null && !arguments.GetValue(relay))
                throw new UserError("--keys works only with --relay. Add --relay, or leave out --keys.",
                    UserError.Usage);
            var others = await bootstrap.ReadAsync(arguments, print.Progress, stop);
            using var store = OpenKeys(folder);
            return await RunAsync(at, reached, others, arguments.GetValue(relay) ? store.Writer("relay").KeyPair : null, print, stop);
        }));
        return new Command("dht",
            "Run nodes of the DHT, in which nodes find each other's books.") { command };
    }

    private static async Task<int> RunAsync(
        IPEndPoint listen, IPEndPoint? address, IReadOnlyList<IPEndPoint> others, KeyPair? relay, Output print, CancellationToken stop)
    {
        using var node = await StartAsync(listen, address, others, relay);
        if (print.IsJson) print.Json(new { bootstrap = node.Address.ToString(), relay = relay?.PublicKey.ToHex() });
        print.Say($"DHT node on {node.Address}, until Ctrl-C. Other nodes join with --bootstrap {node.Address}");
        if (relay is not null)
            print.Say($"Peers that cannot reach each other use this relay with --relay-through {relay.PublicKey}");
        var stopped = new TaskCompletionSource();
        await using (stop.Register(stopped.SetResult)) await await Task.WhenAny(stopped.Task, node.Completion);
        print.Progress("Stopping.");
        return 0;
    }

    private static KeyStore OpenKeys(string? folder)
    {
        if (folder is null) return KeyStore.Ephemeral();
        try
        {
            Directory.CreateDirectory(folder);
            return KeyStore.Open(folder, mayCreate: true);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"The relay's key cannot be kept in {folder}: {fault.Message} Choose a folder that you "
                + "can write to with --keys.");
        }
    }

    private static async Task<DhtBootstrapNode> StartAsync(IPEndPoint listen, IPEndPoint? address, IReadOnlyList<IPEndPoint> others, KeyPair? relay)
    {
        try { return await DhtBootstrapNode.StartAsync(listen, address, others, TimeProvider.System, relay); }
        catch (SocketException fault)
        {
            throw new UserError($"Cannot listen on {listen} (UDP): {fault.Message}. Choose another port or another "
                + "address of this machine with --listen.");
        }
    }
}
