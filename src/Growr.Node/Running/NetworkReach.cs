using Growr.Actors.Marketplace;

namespace Growr.Node.Running;

/// <summary>How other nodes of the network reach one process.</summary>
/// <param name="Tcp">Its address as HOST:PORT; null if it has none that others could dial.</param>
/// <param name="IsInDht">True if it can be dialled by its key.</param>
internal sealed record NetworkReach(string? Tcp, bool IsInDht)
{
    /// <returns>Null for a process that answers no calls.</returns>
    public static NetworkReach? Of(GrowrNode node) =>
        node.PeerAddress is not null && node.Settings.Find<NetworkSettings>() is { } network
            ? new(network.AddressOf(node.Endpoint), node.Discovery is not null)
            : null;
}
