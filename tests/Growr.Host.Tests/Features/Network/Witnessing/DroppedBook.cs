using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Witnessing;

/// <summary>Genuine proofs against a real lender, about a book that it has cut back and no longer lists.</summary>
internal static class DroppedBook
{
    public static Conflict ProofAgainst(GrowrNode node, TenantId tenant, KeyPair? writer = null)
    {
        var (book, signer) = (new ScriptedBook(writer), node.Identities.KeyOf(tenant));
        book.Core.Commit(Feed.PlanTruncate(book.Core, Manifest.ForWriter(book.Keys.PublicKey), book.Keys, 1));
        var earlier = new OrganizationManifest
        {
            Did = signer.Did(),
            Node = node.Did(),
            Id = tenant.Value,
            Name = "Earlier",
            Country = "KE",
            Books = [ListedBook.Of(signer.Did(), "loans", book.Keys)],
        };
        return Conflict.Of(book.Core.Key, book.Core.Head) with { ListedIn = earlier.Sign(signer).Text };
    }
}
