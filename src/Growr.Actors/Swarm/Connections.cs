using System.Diagnostics.CodeAnalysis;
using System.Net;
using Akka.Actor;

namespace Growr.Actors.Swarm;

/// <summary>The connections of a swarm, each an actor. Belongs to the swarm's actor.</summary>
internal sealed class Connections(SwarmMetrics metrics)
{
    private readonly Dictionary<IActorRef, ConnectedPeer> _peers = [];

    public int Count => _peers.Count;

    public IReadOnlyList<IPEndPoint> Endpoints => [.. _peers.Values.Select(peer => peer.Endpoint)];

    public bool Has(IActorRef connection) => _peers.ContainsKey(connection);

    public void Add(IActorRef connection, ConnectedPeer peer)
    {
        _peers.Add(connection, peer);
        metrics.PeersChanged(peer, 1);
    }

    public bool TryGet(IActorRef connection, [NotNullWhen(true)] out ConnectedPeer? peer) => _peers.TryGetValue(connection, out peer);

    public bool Remove(IActorRef connection, [NotNullWhen(true)] out ConnectedPeer? peer)
    {
        if (!_peers.Remove(connection, out peer)) return false;
        metrics.PeersChanged(peer, -1);
        return true;
    }

    public void Tell(object message, IActorRef? except = null)
    {
        foreach (var connection in _peers.Keys)
            if (!connection.Equals(except)) connection.Tell(message);
    }

    /// <summary>Opens a followed core on all connections but visits.</summary>
    public void Open(PeerStageCommands.Open open)
    {
        foreach (var (connection, peer) in _peers)
            if (peer.Visit is null) connection.Tell(open);
    }

    public void HangUp(Func<ConnectedPeer, bool> isMeant)
    {
        foreach (var (connection, peer) in _peers)
            if (isMeant(peer)) connection.Tell(new PeerStageCommands.HangUp());
    }
}
