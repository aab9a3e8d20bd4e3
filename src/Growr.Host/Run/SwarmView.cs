using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>How a node is found in the DHT, for programs.</summary>
/// <param name="NodeKey">The key it proves to its peers, in hex.</param>
/// <param name="Udp">Where it takes datagrams.</param>
/// <param name="Bootstrap">Nodes of the DHT it began with; whoever begins with them finds its books.</param>
internal sealed record SwarmView(string NodeKey, string Udp, IReadOnlyList<string> Bootstrap)
{
    /// <summary>Null for a node that announces nothing.</summary>
    public static SwarmView? Of(GrowrNode node) => node.Discovery is not { } discovery
        ? null
        : new SwarmView(
            discovery.NodeKey.ToHex(), discovery.Endpoint.ToString(), [.. node.Settings.Discovery!.Bootstrap.Select(address => address.ToString())]);
}
