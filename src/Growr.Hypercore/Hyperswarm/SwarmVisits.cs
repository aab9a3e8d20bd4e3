using Growr.Hypercore.Crypto;
using Growr.Hypercore.HyperDht;

namespace Growr.Hypercore.Hyperswarm;

/// <summary>What a swarm does once: searches that dial nobody, and connections beside the one for each peer.</summary>
internal sealed class SwarmVisits
{
    public HashSet<DhtConnect> Dials { get; } = [];

    public HashSet<DhtConnection> Connections { get; } = [];

    public Dictionary<DhtQuery, HashSet<PublicKey>> Searches { get; } = [];

    /// <summary>Takes news that belongs here; false for all other.</summary>
    public bool TryHear(DhtEvent news, Queue<SwarmEvent> events)
    {
        switch (news)
        {
            case DhtEvent.Connected { Connection: { Attempt: { } attempt } connection } when Dials.Remove(attempt):
                Keep(connection, events);
                return true;
            case DhtEvent.ConnectFailed failed when Dials.Remove(failed.Attempt):
                events.Enqueue(new SwarmEvent.VisitFailed(failed.Attempt, failed.Failure));
                return true;
            case DhtEvent.PeerFound found when Searches.TryGetValue(found.Query, out var peers):
                if (peers.Count < ProtocolLimits.SwarmPeersKnownMax) peers.Add(found.Peer.PublicKey);
                return true;
            case DhtEvent.QueryFinished finished when Searches.Remove(finished.Query, out var peers):
                events.Enqueue(new SwarmEvent.Searched(finished.Query, [.. peers]));
                return true;
            default: return false;
        }
    }

    public void Keep(DhtConnection connection, Queue<SwarmEvent> events)
    {
        Connections.Add(connection);
        events.Enqueue(new SwarmEvent.Connected(connection));
    }

    /// <summary>Ends the connections to one peer, or with null to all.</summary>
    public void Drop(PublicKey? peer)
    {
        foreach (var connection in Connections.Where(one => peer is null || one.RemotePublicKey == peer).ToList())
            connection.Stream.Destroy();
    }
}
