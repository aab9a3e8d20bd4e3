using Growr.Actors.Books;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Operating;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Recovery;

/// <summary>
/// Notices a watched node that lists one of our organizations, and has closed books that are still written here. That
/// node has loaded a copy from this one. A former host has closed only older books.
/// </summary>
internal sealed class LaterListings(GrowrNode node, AccountsStore store, LaterHosts hosts) : IVisitStep
{
    public async Task<bool> VisitAsync(NodeVisit visit)
    {
        await LookAtAsync(visit.Node);
        return false;
    }

    // Its witnesses may have passed its organizations on.
    public Task MissedAsync(KnownNode missed, CancellationToken stop) => LookAtAsync(missed);

    private async Task LookAtAsync(KnownNode other)
    {
        if (!other.IsWatched) return;
        foreach (var manifest in await store.DoAsync(db => OursAtAsync(db, other.Did)))
            if (node.Identities.OwnerOf(manifest.Did) is { } tenant
                && node.FindOrganization(tenant) is { Move: null } ours && HasClosedBooksOf(ours, manifest))
                await (other.Trust == NodeTrust.Trusted
                    ? hosts.NoteAsync(tenant, other.Did)
                    : hosts.NoteUntrustedAsync(tenant, other.Did));
    }

    private async Task<List<OrganizationManifest>> OursAtAsync(AccountsDb db, string nodeDid)
    {
        var first = db.KnownOrganizations.Where(row => row.NodeDid == nodeDid && row.IsListed);
        var ours = (await first.Select(row => row.Did).ToListAsync())
            .FindAll(did => node.Identities.OwnerOf(did) is not null);
        var texts = await db.SecondListings.Where(row => row.NodeDid == nodeDid).Select(row => row.Manifest)
            .ToListAsync();
        if (ours is not [])
            texts.AddRange(await first.Where(row => ours.Contains(row.Did)).Select(row => row.Manifest).ToListAsync());
        return texts.ConvertAll(OrganizationManifest.ReadStored);
    }

    private bool HasClosedBooksOf(Organization ours, OrganizationManifest manifest) => AllBooks.Kinds
        .Where(kind => kind.IsPublic)
        .Select(kind => node.Keys.ListingOf(ours.Id, new ClosedBook(kind.Name, 0, ours.BookEdition)).Key)
        .Any(written => manifest.Books.Any(book => book.ClosedAt is not null && book.Key == written));
}
