using System.CommandLine;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Growr.Node.Running;

namespace Growr.Host.Cli;

/// <summary>
/// The nodes of the DHT to begin with. None is built in: whoever runs a node says which network it is part of, by the option or for
/// all commands at once by the environment. What is typed replaces the environment.
/// </summary>
internal sealed class BootstrapOption
{
    public const string Variable = "GROWR_BOOTSTRAP";

    private readonly Option<string[]> _typed = new("--bootstrap")
    {
        Description = $"A DHT bootstrap node; can be repeated. By default those in {Variable}, separated by "
            + "commas. No network is built in.",
        HelpName = "HOST:PORT",
    };

    public void AddTo(Command command) => command.Options.Add(_typed);

    /// <summary>Whether the option was typed; the environment does not count.</summary>
    public bool IsTyped(ParseResult arguments) => arguments.GetValue(_typed) is { Length: > 0 };

    /// <summary>The nodes, names resolved; empty when neither the option nor the environment gives any.</summary>
    /// <exception cref="UserError">What was given is no address, or no name of it can be resolved.</exception>
    public Task<IReadOnlyList<IPEndPoint>> ReadAsync(ParseResult arguments, Action<string> tell, CancellationToken stop)
    {
        var typed = arguments.GetValue(_typed) is { Length: > 0 } some ? some : Split(Environment.GetEnvironmentVariable(Variable));
        return ResolveAsync(typed, Dns.GetHostAddressesAsync, tell, stop);
    }

    /// <summary>As <see cref="ReadAsync"/>, and at least one.</summary>
    /// <exception cref="UserError">None is given, or what is given is of no use.</exception>
    public async Task<IReadOnlyList<IPEndPoint>> RequireAsync(ParseResult arguments, string what, Action<string> tell, CancellationToken stop) =>
        await ReadAsync(arguments, tell, stop) is { Count: > 0 } some
            ? some
            : throw new UserError(
                $"{what} needs a node of the DHT to begin with, and none is built in. Give --bootstrap HOST:PORT or "
                    + $"set {Variable}; growr dht bootstrap starts one.",
                UserError.Usage);

    /// <summary>Where to take datagrams when nobody says it: a network on this machine alone needs no other interface.</summary>
    public static IPEndPoint PlaceFor(IEnumerable<IPEndPoint> nodes) => new(nodes.All(node => IPAddress.IsLoopback(node.Address)) ? IPAddress.Loopback : IPAddress.Any, 0);

    internal static string[] Split(string? list) =>
        list?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <param name="typed">HOST:PORT each.</param>
    /// <param name="resolve">Asks for the IPv4 addresses of a name.</param>
    /// <param name="tell">Hears which name cannot be resolved, as long as something else is left.</param>
    /// <param name="stop">Ends the look-ups.</param>
    internal static async Task<IReadOnlyList<IPEndPoint>> ResolveAsync(
        IReadOnlyList<string> typed, Func<string, AddressFamily, CancellationToken, Task<IPAddress[]>> resolve, Action<string> tell, CancellationToken stop)
    {
        var names = typed.Select(Split).ToList();       // all are read before the first is asked for
        var (found, unknown) = (new List<IPEndPoint>(), new List<string>());
        foreach (var (host, port) in names)
        {
            try
            {
                IPAddress[] addresses = IPAddress.TryParse(host, out var address) ? [address] : await resolve(host, AddressFamily.InterNetwork, stop);
                found.AddRange(addresses.Select(one => new IPEndPoint(one, port)).Where(one => !found.Contains(one)));
            }
            catch (SocketException fault) { unknown.Add($"{host} cannot be resolved: {fault.Message}"); }
        }
        if (found.Count == 0 && unknown.Count > 0)
            throw new UserError($"No node of the DHT was found to begin with. {string.Join("; ", unknown)}. Check the "
                + "name, or give an IP address.");
        foreach (var one in unknown) tell($"The bootstrap node {one}; continuing without it.");
        return found;

        static (string Host, int Port) Split(string text)
        {
            var colon = text.LastIndexOf(':');
            if (colon > 0 && Uri.CheckHostName(text[..colon]) is UriHostNameType.Dns or UriHostNameType.IPv4
                && int.TryParse(text[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port is > 0 and <= IPEndPoint.MaxPort)
                return (text[..colon], port);
            throw new UserError(
                $"\"{text}\" is not a bootstrap node. Write HOST:PORT with a name or an IPv4 address, such as "
                    + "127.0.0.1:49737; the DHT does not use IPv6.", UserError.Usage);
        }
    }
}
