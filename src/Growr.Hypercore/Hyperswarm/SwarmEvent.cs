using Growr.Hypercore.Crypto;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;

namespace Growr.Hypercore.Hyperswarm;

/// <summary>News of a swarm for its owner.</summary>
public abstract record SwarmEvent
{
    private SwarmEvent() { }

    /// <summary>
    /// A connection to keep. The owner uses it, and tells its end with <see cref="SwarmNode.Closed"/>. The swarm itself destroys its stream
    /// when another takes its place, when the peer is banned, and when the swarm is suspended or closed.
    /// </summary>
    public sealed record Connected(DhtConnection Connection) : SwarmEvent;

    /// <summary>A peer was found under a topic that was not known there before. Nothing proves yet that it exists.</summary>
    public sealed record PeerFound(Bytes32 Topic, PublicKey Peer) : SwarmEvent;

    /// <summary>A dial came to nothing; it is repeated while the peer is wanted.</summary>
    public sealed record DialFailed(PublicKey Peer, ConnectFailure Failure) : SwarmEvent;

    /// <summary>A round for a topic is through.</summary>
    /// <param name="Topic">Which.</param>
    /// <param name="Work">What was done.</param>
    /// <param name="IsDone">False when no node of the DHT took part: it is tried again soon.</param>
    /// <param name="Nodes">Nodes nearest to the topic that answered.</param>
    public sealed record TopicDone(Bytes32 Topic, TopicWork Work, bool IsDone, int Nodes) : SwarmEvent;

    /// <summary>Our key can be found in the DHT.</summary>
    public sealed record Listening : SwarmEvent;

    /// <summary>Something about the node as a whole.</summary>
    public sealed record NodeChanged(RpcNodeEvent News) : SwarmEvent;

    /// <summary>After <see cref="SwarmNode.Close"/>: everything announced was taken back, as far as nodes answered.</summary>
    public sealed record Closed : SwarmEvent;

    /// <summary>A <see cref="SwarmNode.Visit"/> came to nothing. It is not repeated.</summary>
    public sealed record VisitFailed(DhtConnect Attempt, ConnectFailure Failure) : SwarmEvent;

    /// <summary>A <see cref="SwarmNode.Search"/> is over. Nothing proves that these peers exist.</summary>
    public sealed record Searched(DhtQuery Query, IReadOnlyList<PublicKey> Peers) : SwarmEvent;
}
