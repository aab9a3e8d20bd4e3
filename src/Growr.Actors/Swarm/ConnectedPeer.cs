using System.Net;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Swarm;

/// <summary>The other end of a connection.</summary>
/// <param name="Endpoint">Where it is, or the relay through which it is reached.</param>
/// <param name="Key">Its key, if the DHT led to it over UDX; null over TCP, where an address is dialled.</param>
/// <param name="Visit">The line of whoever has dialled it for one visit; null for other connections.</param>
internal sealed record ConnectedPeer(IPEndPoint Endpoint, PublicKey? Key = null, PeerLine? Visit = null);
