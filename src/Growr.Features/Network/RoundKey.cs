using System.Net;

namespace Growr.Features.Network;

/// <summary>The parts of a round of the network. They run beside each other, so a slow node delays no other.</summary>
internal abstract record RoundKey
{
    /// <summary>Decides which of the other parts are due.</summary>
    public sealed record Plan : RoundKey;

    public sealed record Visit(string Did) : RoundKey;

    /// <summary>Checks whether one of our organizations has its first public project.</summary>
    public sealed record Listing(TenantId Organization) : RoundKey;

    /// <summary>Reads the directory of a neighbour.</summary>
    public sealed record Directory(string Did) : RoundKey;

    public sealed record Join(DnsEndPoint Address) : RoundKey;

    /// <summary>Looks for nodes in the DHT.</summary>
    public sealed record Search : RoundKey;
}
