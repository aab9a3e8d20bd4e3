using Growr.Actors.Marketplace;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Network.Remote;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>
/// Follows organizations that move. Every host that an organization ever had can sign as that organization, so no
/// signature tells which one is right. The present host therefore stays for as long as it lists the organization, and
/// a second listing waits until that ends or the operator accepts it.
/// </summary>
internal sealed class HostChanges(AccountsStore store, TimeProvider clock)
{
    /// <summary>Those of watched nodes whose manifests are in force.</summary>
    public Task<List<SecondListing>> ListAsync() => store.DoAsync(async db => (await InForceAsync(db)).ConvertAll(
        listing => new SecondListing(listing.Lender.Did, listing.Present.Name, listing.Lender.NodeDid,
            listing.Node.Did, listing.Node.Domain, listing.IsOfFormerHost)));

    /// <summary>Follows each organization that its host no longer lists, if exactly one new host does.</summary>
    public Task FollowAsync() => store.DoAsync(async db =>
    {
        var now = clock.GetUtcNow();
        var orphaned = from listing in await InForceAsync(db)
                       where (!listing.Lender.IsListed || listing.Host.ExpiresAt <= now) && !listing.IsOfFormerHost
                       group listing by listing.Lender.Did;
        foreach (var listings in orphaned.Where(listings => listings.Count() == 1).ToList())
            await MoveAsync(db, listings.Single());
        return true;
    });

    /// <returns>False if that node does not list the organization.</returns>
    public Task<bool> TryAcceptAsync(Call call, string organizationDid, string nodeDid) => store.DoAsync(async db =>
    {
        if (await call.HasActedAsync(db))
            return true;
        if ((await InForceAsync(db)).Find(listing =>
            listing.Lender.Did == organizationDid && listing.Node.Did == nodeDid) is { } accepted)
            await MoveAsync(db, accepted);
        if (await db.KnownOrganizations.FindAsync(organizationDid) is { IsListed: true } lender
            && lender.NodeDid == nodeDid)
            return true;
        db.Drop();
        return false;
    });

    private static async Task MoveAsync(AccountsDb db, Listing listing)
    {
        var lender = listing.Lender;
        db.Remove(listing.Row);
        if (lender.IsListed && await db.SecondListings.FindAsync(lender.Did, lender.NodeDid) is null)
            db.SecondListings.Add(new() { Did = lender.Did, NodeDid = lender.NodeDid, Manifest = lender.Manifest });
        lender.List(listing.Node.Did, listing.Second);
        // A visit that has read the row before must not write the former host's manifest over this one.
        lender.ConflictVersion++;
        listing.Node.HasOurMoney |= await db.MetLenders.AnyAsync(met => met.OrganizationDid == lender.Did);
    }

    private Task<List<Listing>> InForceAsync(AccountsDb db)
    {
        var now = clock.GetUtcNow();
        return (from row in db.SecondListings
                join lender in db.KnownOrganizations on row.Did equals lender.Did
                join node in db.Nodes on row.NodeDid equals node.Did
                join host in db.Nodes on lender.NodeDid equals host.Did
                where node.IsWatched && node.ExpiresAt > now && node.Did != host.Did
                orderby row.Did, row.NodeDid
                select new Listing(row, lender, node, host)).ToListAsync();
    }

    private sealed record Listing(SecondListingRow Row, KnownOrganizationRow Lender, NodeRow Node, NodeRow Host)
    {
        public OrganizationManifest Present => field ??= OrganizationManifest.ReadStored(Lender.Manifest);

        public OrganizationManifest Second => field ??= OrganizationManifest.ReadStored(Row.Manifest);

        public bool IsOfFormerHost =>
            Present.Books.Any(book => book.ClosedAt != null && Second.IsOpen(book.Key.ToId()));
    }
}

/// <summary>A node lists an organization that this node follows at another; see `acceptNewHost`.</summary>
/// <param name="OrganizationDid">DID of the organization.</param>
/// <param name="Organization">The name that it gives itself.</param>
/// <param name="PresentNodeDid">DID of the node at which it is followed.</param>
/// <param name="NodeDid">DID of the other node.</param>
/// <param name="Domain">The checked domain of the other node; null without one.</param>
/// <param name="IsFormerHost">Whether the other node still writes books that the organization has closed.</param>
public sealed record SecondListing(
    string OrganizationDid, string Organization, string PresentNodeDid, string NodeDid, string? Domain,
    bool IsFormerHost);
