using System.Net;
using Growr.Actors.Marketplace.Following;

namespace Growr.Actors.Marketplace;

/// <summary>How a node takes part in a network of nodes. A node without these settings takes no part.</summary>
/// <param name="Name">The name of the network.</param>
public sealed record NetworkSettings(string Name)
{
    /// <summary>Nodes to begin with. The operator names them, so they may have private addresses.</summary>
    public IReadOnlyList<DnsEndPoint> Join { get; init; } = [];

    /// <summary>Where others reach this process; null for the address on which it listens.</summary>
    public DnsEndPoint? Address { get; init; }

    public string NodeName { get; init; } = "Growr node";

    /// <summary>True keeps the manifest out of directories.</summary>
    public bool IsUnlisted { get; init; }

    /// <summary>The DIDs of trusted nodes.</summary>
    public IReadOnlyList<string> Trusted { get; init; } = [];

    public WatchedNodes Watch { get; init; }

    /// <summary>True to keep, serve and countersign the books of watched nodes.</summary>
    public bool IsMirror { get; init; }

    public long MirrorBytesMax { get; init; } = 10L << 30;

    public FollowedSpace Followed { get; init; } = new();

    /// <summary>The DIDs of mirrors that are asked to keep our books.</summary>
    public IReadOnlyList<string> Witnesses { get; init; } = [];

    /// <summary>The length of a round.</summary>
    public TimeSpan VisitEvery { get; init; } = TimeSpan.FromMinutes(5);

    public static bool IsName(string text) => text.Length is >= 1 and <= 32
        && text.All(one => char.IsAsciiLetterLower(one) || char.IsAsciiDigit(one) || one == '-');

    /// <summary>The address for the manifest; null if the listener has none that others could dial.</summary>
    public string? AddressOf(IPEndPoint listener) =>
        Address is not null ? HostAddress.Format(Address)
        : listener.Address.Equals(IPAddress.Any) || listener.Address.Equals(IPAddress.IPv6Any) ? null
        : listener.ToString();
}

/// <summary>Whose projects and figures a node copies and shows.</summary>
public enum WatchedNodes
{
    /// <summary>Trusted nodes, and those that they introduce.</summary>
    Trusted,

    /// <summary>Also nodes with a checked domain.</summary>
    Named,

    /// <summary>All that are not blocked.</summary>
    All,
}
