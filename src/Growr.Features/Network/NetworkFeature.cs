using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Upgrades;
using Growr.Features.Operating;
using Growr.Features.Upgrades;
using Growr.Node.Hosting;

namespace Growr.Features.Network;

/// <summary>How nodes find, trust, visit and call each other. What a visit is for is in the folders below.</summary>
internal sealed class NetworkFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<INodeIdentity, OwnNetwork>()
        .Service<OwnManifest>().Service<OwnOrganizations>().Service<NetworkMetrics>()
        .Service<KnownNodes>().Service<KnownOrganizations>().Service<NodeStandings>()
        .Service<ManifestIntake>().Service<DirectoryReading>().Service<OrganizationReading>().Service<HostChanges>()
        .Service<Visits>().Service<RegularVisit>().Service<Neighbourhood>()
        .Service<PeerCalls>().Hosted<PeerCalls>().Job<RoundJob>().Job<DomainChecks>()
        .StoredByName<NodeTrust>()
        .Travels(Fate.Stays, "network_listings")
        .Table<DirectoryRow>("network_directory", TableOwner.Nobody, directory =>
        {
            directory.HasKey(row => row.Network);
            directory.Property(row => row.LastNumber).IsConcurrencyToken();
        })
        .Table<NodeRow>("network_nodes", TableOwner.Nobody, nodes =>
        {
            nodes.HasKey(row => row.Did);
            nodes.HasIndex(row => row.Number);
            nodes.HasIndex(row => new { row.Trust, row.ExpiresAt });
        })
        .Table<SecondListingRow>("network_second_listings", TableOwner.Nobody,
            listings => listings.HasKey(row => new { row.Did, row.NodeDid }))
        .Table<IntroductionRow>("network_introductions", TableOwner.Nobody,
            introductions => introductions.HasKey(row => new { row.ByDid, row.Did }))
        .Table<KnownOrganizationRow>("network_organizations", TableOwner.Nobody, organizations =>
        {
            organizations.HasKey(row => row.Did);
            organizations.HasIndex(row => row.NodeDid);
            organizations.Property(row => row.ConflictVersion).IsConcurrencyToken();
        })
        .Table<ListingRow>("network_listings", TableOwner.Organization, listed => listed.HasKey(row => row.TenantId))
        .UpgradeStep("hosts-of-lenders", EarlierHosts.ConvertAsync)
        // The backup may lack a change of host.
        .AfterRestore("network_organizations",
            (tables, _) => tables.Run("""UPDATE network_organizations SET "IsHostUnchecked" = true"""))
        .AfterRestore("network_directory",
            (tables, _) => tables.Run("""UPDATE network_directory SET "Epoch" = @p1""", DirectoryRow.NewEpoch()));
}
