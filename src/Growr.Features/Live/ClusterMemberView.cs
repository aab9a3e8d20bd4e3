using System.Collections.Immutable;

namespace Growr.Features.Live;

/// <summary>One process of a cluster.</summary>
/// <param name="Name">Name that it was started with.</param>
/// <param name="State">Whether it takes part in the cluster.</param>
/// <param name="Roles">What it does: tenants, gateway, swarm.</param>
/// <param name="Release">Release of its program.</param>
/// <param name="Build">ID of the build of its program.</param>
/// <param name="Address">Where other members reach it.</param>
/// <param name="Url">Where clients reach it; null without the role gateway or a public URL.</param>
/// <param name="PeerAddress">Where it listens for peers; null without the role swarm.</param>
/// <param name="SwarmKey">Public key by which peers know it, in hex.</param>
/// <param name="Since">When it joined; null once it was removed from the cluster.</param>
/// <param name="Homes">Slots that it was the last to take over. Each organization belongs to one of 64 slots.</param>
/// <param name="OrganizationCount">Number of organizations in these slots.</param>
/// <param name="Unreachable">Names of the members that it does not reach.</param>
internal sealed record ClusterMemberView(
    string Name,
    ClusterMemberState State,
    ImmutableArray<string> Roles,
    string Release,
    string Build,
    string Address,
    string? Url,
    string? PeerAddress,
    string SwarmKey,
    DateTimeOffset? Since,
    ImmutableArray<int> Homes,
    int OrganizationCount,
    ImmutableArray<string> Unreachable
);

/// <summary>Whether a process takes part in its cluster.</summary>
internal enum ClusterMemberState
{
    /// <summary>All other members reach it.</summary>
    Running,

    /// <summary>At least one member does not reach it.</summary>
    Unreachable,

    /// <summary>It hands its organizations over.</summary>
    Leaving,

    /// <summary>It has ended, or the others have gone on without it.</summary>
    Gone,
}
