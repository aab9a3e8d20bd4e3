using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Custody;

namespace Growr.Node.Running;

/// <summary>How an organization lists the books that this node or a former host has closed.</summary>
internal static class ClosedListings
{
    public static string DidOf(this KeyStore keys, TenantId tenant) =>
        new Ed25519Signer(keys.Writer(OrganizationSeeds.IdentityOf(tenant)).KeyPair).Did();

    public static ListedBook ListingOf(this KeyStore keys, TenantId tenant, ClosedBook book)
    {
        if (book.Signer is { } former)
        {
            var signer = new PublicKey(Convert.FromHexString(former.Key));
            return new(book.Name, Manifest.ForWriter(signer).DeriveKey(), signer, former.Proof, book.LengthBlocks);
        }
        var writer = keys.Writer(BookCores.NameOf(tenant, book));
        return ListedBook.Of(keys.DidOf(tenant), book.Name, writer.KeyPair) with { ClosedAt = book.LengthBlocks };
    }
}
