using System.Collections.Immutable;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Network.Gossip;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>The state of this node in its network of nodes; null if it takes part in none.</summary>
[Named("networkStatus"), Needs(Act.ManageNode)]
internal sealed record GetNetworkStatus : Query<NetworkStatus?>
{
    private const int SecondListingsMax = 100;

    protected override async Task<NetworkStatus?> RunAsync(Call call)
    {
        if (!call.Get<OwnNetwork>().IsOn) return null;
        var (own, metrics, now) = (await call.Get<OwnManifest>().CurrentAsync(), call.Get<NetworkMetrics>(), call.Now);
        var neighbours = await call.Get<KnownNodes>().NeighboursAsync();
        var (known, watched) = await call.Get<AccountsStore>().DoAsync(async db => (
            await db.Nodes.CountAsync(row => row.ExpiresAt > now && row.Trust != NodeTrust.Blocked),
            await db.Nodes.CountAsync(row => row.IsWatched)));
        var (listings, witnessed) = await call.Get<HostChanges>().ListAsync();
        return new NetworkStatus(
            own.Network, own.Did, own.Name, own.Peers.Any(peer => peer.Tcp is not null || peer.Dht),
            own.Organizations.Count, known, watched, neighbours.Count,
            NeedsIntroduction: neighbours.Count > 0 && neighbours.TrueForAll(one => one.Row.ListsUs == false),
            metrics.Skips, metrics.Refusals.Values.Sum(),
            [.. call.Get<Neighbourhood>().JoinFaults.Select(one => new JoinFault(one.Key, one.Value))],
            [.. listings.OrderBy(one => one.IsFormerHost || one.IsBarred).Take(SecondListingsMax)],
            [.. witnessed.OrderBy(one => !one.HasOtherHost).Take(SecondListingsMax)]);
    }
}

/// <summary>This node in its network.</summary>
/// <param name="Network">Name of the network.</param>
/// <param name="Did">The DID by which other nodes know and trust this node.</param>
/// <param name="Name">The name that they show.</param>
/// <param name="HasAddress">True if its manifest tells them how to dial it.</param>
/// <param name="ListedOrganizations">Number of its organizations that they are told of.</param>
/// <param name="KnownNodes">Number of other nodes with a manifest in force.</param>
/// <param name="WatchedNodes">Number of nodes whose projects and figures are shown here.</param>
/// <param name="Neighbours">Number of nodes whose directories are read in every round, at most four.</param>
/// <param name="NeedsIntroduction">True if no neighbour has taken this node into its directory.</param>
/// <param name="Skipped">Manifests of unknown nodes that were over a limit, since this process started.</param>
/// <param name="Refused">Forged, malformed or excessive messages, since this process started.</param>
/// <param name="JoinFaults">The addresses of --join that did not lead to a node when they were last tried.</param>
/// <param name="SecondListings">Up to 100 organizations that a second node lists.</param>
/// <param name="WitnessedHosts">Up to 100 words of witnesses on those, and on organizations with OTHER_HOST.</param>
public sealed record NetworkStatus(
    string Network, string Did, string Name, bool HasAddress, int ListedOrganizations, int KnownNodes, int WatchedNodes,
    int Neighbours, bool NeedsIntroduction, long Skipped, long Refused, ImmutableArray<JoinFault> JoinFaults,
    ImmutableArray<SecondListing> SecondListings, ImmutableArray<WitnessedHost> WitnessedHosts);

/// <summary>An address of --join that does not lead to a node.</summary>
/// <param name="Address">The address, as HOST:PORT.</param>
/// <param name="Reason">What went wrong, in English.</param>
public sealed record JoinFault(string Address, string Reason);
