using Growr.Hypercore.Crypto;

namespace Growr.Hypercore.Hyperswarm;

/// <summary>What a swarm must be told.</summary>
public sealed record SwarmNodeOptions
{
    /// <summary>The key it proves to its peers and is found under; stays the caller's, and must live as long as the swarm.</summary>
    public required KeyPair Keys { get; init; }

    /// <summary>How many connections it keeps.</summary>
    public SwarmLimits Limits { get; init; } = new();

    /// <summary>Whether to let a peer in that has proven this key. Null lets everybody in who is not banned.</summary>
    public Func<PublicKey, bool>? Accepts { get; init; }

    /// <summary>
    /// A peer that relays (<see cref="HyperDht.DhtNode.ServeRelay"/>); null: none. It is named to peers only where it may be needed: when our NAT shows
    /// everybody another port, and to a peer that was not reached without it.
    /// </summary>
    public PublicKey? RelayThrough { get; init; }

    /// <summary>
    /// Keeps a peer's further connections beside its first, as <see cref="SwarmNode.Visit"/> needs; up to
    /// <see cref="SwarmLimits.PeersMax"/> of them in all. By default, one of two connections to a peer is ended.
    /// </summary>
    public bool TakesVisits { get; init; }
}
