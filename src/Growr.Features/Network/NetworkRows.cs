using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Marketplace.Hosts;
using Growr.Features.Core.Store;
using Growr.Features.Network.Gossip;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>
/// The head of this node's directory; there is one row. Whoever numbers an entry changes it, so entries are committed
/// in the order of their numbers, and no cursor passes over one.
/// </summary>
internal sealed class DirectoryRow
{
    public required string Network { get; init; }
    public string Epoch { get; set; } = NewEpoch();
    public long LastNumber { get; set; }

    /// <summary>Our own manifest, and its number in the directory.</summary>
    public string? Manifest { get; set; }
    public long OwnNumber { get; set; }

    public static string NewEpoch() => RandomNumberGenerator.GetHexString(8, lowercase: true);
}

/// <summary>Another node. One that is trusted, blocked or introduced has a row before we have its manifest.</summary>
internal sealed class NodeRow
{
    public required string Did { get; init; }
    public string? Manifest { get; set; }
    public long? Seq { get; set; }
    public DateTimeOffset StoredAt { get; set; }
    public DateTimeOffset ExpiresAt { get; set; }
    public string? Web { get; set; }
    public bool IsUnlisted { get; set; }
    public bool IsDialable { get; set; }
    public int OrganizationCount { get; set; }

    /// <summary>Its place in our directory.</summary>
    public long Number { get; set; }

    /// <summary>What the operator has set. <see cref="Trust"/> also follows options and introductions.</summary>
    public NodeTrust Choice { get; set; }
    public NodeTrust Trust { get; set; }
    public bool HasOurMoney { get; set; }
    public bool IsWatched { get; set; }

    public string? Domain { get; set; }
    public DateTimeOffset? DomainCheckedAt { get; set; }
    public DateTimeOffset? DomainProvenAt { get; set; }

    public DateTimeOffset? SeenAt { get; set; }
    public DateTimeOffset? NeighbourSince { get; set; }

    /// <summary>The address of <c>--join</c> at which it was found.</summary>
    public string? JoinAddress { get; set; }

    /// <summary>What it answered to our last greeting.</summary>
    public bool? ListsUs { get; set; }

    /// <summary>How far we have read its directory, and whether we have ever reached the end.</summary>
    public string? Cursor { get; set; }
    public bool IsRead { get; set; }

    /// <summary>The digest of its organizations as we have stored them.</summary>
    public string? OrganizationsDigest { get; set; }

    public HeldNode Held(NetworkSettings settings) =>
        new(Trust, Seq, StoredAt, HasOurMoney || JoinAddress is not null || settings.Witnesses.Contains(Did));

    public void Store(NodeManifest manifest, DateTimeOffset now)
    {
        if (manifest.Web != Web) (Domain, DomainCheckedAt, DomainProvenAt) = (null, null, null);
        (Manifest, Seq, StoredAt, ExpiresAt) = (manifest.Text, manifest.Seq, now, manifest.ExpiresAt);
        (Web, IsUnlisted, OrganizationCount) = (manifest.Web, manifest.Unlisted, manifest.Organizations.Count);
        IsDialable = manifest.Peers.Any(peer => peer.Tcp is not null || peer.Dht);
    }
}

/// <summary>A trusted node has marked another as trusted, in one epoch of its directory.</summary>
internal sealed class IntroductionRow
{
    public required string ByDid { get; init; }
    public required string Did { get; init; }
    public required string Epoch { get; set; }
}

/// <summary>An organization of a node that is or was watched.</summary>
internal sealed class KnownOrganizationRow
{
    public required string Did { get; init; }
    public required string NodeDid { get; set; }
    public required string Manifest { get; set; }

    /// <summary>False once its node has left it out of the digest.</summary>
    public bool IsListed { get; set; }
    public bool IsInConflict { get; set; }

    /// <summary>When the operator last accepted its new books.</summary>
    public DateTimeOffset? AcceptedAt { get; set; }

    /// <summary>When the operator last did so without keeping its witnessed months.</summary>
    public DateTimeOffset? MonthsFrom { get; set; }

    /// <summary>A <see cref="LenderHosts"/> as JSON; null until the upgrade has written it.</summary>
    public string? Hosts { get; private set; }

    /// <summary>This and the next are the parts of it that SQL reads or sets.</summary>
    public bool IsHostUnchecked { get; private set; }

    public bool IsHostDisputed { get; private set; }

    /// <summary>The keys of the books that were given up by then, with spaces between them.</summary>
    public string? FormerBooks { get; set; }

    /// <summary>Proofs, acceptances and news of hosts raise it, so that none of them passes over another.</summary>
    public int ConflictVersion { get; set; }

    public string[] Former() => FormerBooks?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Former books are no longer compared, so writing one again brings the conflict back.</summary>
    public void List(OrganizationManifest manifest, LenderHosts hosts)
    {
        (NodeDid, Manifest, IsListed) = (manifest.Node, manifest.Text, true);
        IsInConflict |= Former().Any(manifest.IsOpen);
        Write(hosts);
    }

    public LenderHosts ReadHosts(DateTimeOffset now)
    {
        var hosts = Hosts is null
            ? LenderHosts.From(OrganizationManifest.ReadStored(Manifest), now)
            : JsonSerializer.Deserialize<LenderHosts>(Hosts)!;
        return hosts with { IsUnchecked = IsHostUnchecked, IsDisputed = IsHostDisputed };
    }

    public void Write(LenderHosts hosts)
    {
        var next = (JsonSerializer.Serialize(hosts), hosts.IsUnchecked, hosts.IsDisputed);
        if (next == (Hosts, IsHostUnchecked, IsHostDisputed)) return;
        (Hosts, IsHostUnchecked, IsHostDisputed) = next;
        ConflictVersion++;
    }
}

/// <summary>An organization of ours that is listed. It has a manifest once the node's manifest counts it.</summary>
internal sealed class ListingRow
{
    public required string TenantId { get; init; }
    public required string Did { get; init; }
    public string? Manifest { get; set; }
}

internal static class NetworkTables
{
    extension(AccountsDb db)
    {
        public DbSet<DirectoryRow> Directory => db.Set<DirectoryRow>();
        public DbSet<NodeRow> Nodes => db.Set<NodeRow>();
        public DbSet<IntroductionRow> Introductions => db.Set<IntroductionRow>();
        public DbSet<KnownOrganizationRow> KnownOrganizations => db.Set<KnownOrganizationRow>();
        public DbSet<SecondListingRow> SecondListings => db.Set<SecondListingRow>();
        public DbSet<ListingRow> Listings => db.Set<ListingRow>();

        /// <summary>Whether a manifest is of a host that was left. That host can prolong a visit beyond the change.
        /// </summary>
        public Task<bool> HasLeftAsync(OrganizationManifest lender) =>
            db.KnownOrganizations.AnyAsync(row => row.Did == lender.Did && row.NodeDid != lender.Node);

        /// <summary>The row of a node, made if there is none.</summary>
        public async Task<NodeRow> NodeAsync(string did) =>
            await db.Nodes.FindAsync(did) ?? db.Nodes.Add(new NodeRow { Did = did }).Entity;
    }
}
