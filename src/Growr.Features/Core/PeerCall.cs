using Growr.Actors.Swarm;

namespace Growr.Features.Core;

/// <summary>A method that other nodes can call, and they can call no others. It is not a field of the API.</summary>
[Anyone, ForPeers]
internal abstract record PeerCall<TAnswer> : Query<TAnswer>;

/// <inheritdoc cref="PeerCall{TAnswer}"/>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ForPeersAttribute : Attribute;

/// <summary>The other end of a connection on which calls arrive.</summary>
/// <param name="line">The connection.</param>
/// <param name="host">Its address, for limits; null for this machine.</param>
internal sealed class CallingPeer(IPeerLine line, string? host)
{
    public IPeerLine Line => line;

    public string? Host => host;

    /// <summary>The DID of the node that it has proven to be by <c>hello</c>; null before that.</summary>
    public string? Node { get; set; }
}
