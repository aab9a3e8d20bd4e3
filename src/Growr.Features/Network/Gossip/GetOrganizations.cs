using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>The manifests of a node's organizations, by their DIDs. A mirror answers for others too.</summary>
[Named("organizations")]
internal sealed record GetOrganizations(string Node, string? After = null) : PeerCall<OrganizationPage>
{
    public const int CountMax = 100;

    protected override async Task<OrganizationPage> RunAsync(Call call)
    {
        await call.Get<OwnManifest>().CurrentAsync();
        return await call.Get<AccountsStore>().DoAsync(async db =>
        {
            var all = await AllAsync(db, call.Get<OwnNetwork>());
            // Sorted here, because a database may sort by the rules of a language.
            var rest = (await all.Select(one => one.Did).ToListAsync())
                .Where(did => string.CompareOrdinal(did, After) > 0).Order(StringComparer.Ordinal).ToList();
            var (dids, chars) = (rest.Take(CountMax).ToList(), 0);
            var page = (await all.Where(one => dids.Contains(one.Did)).ToListAsync())
                .OrderBy(one => one.Did, StringComparer.Ordinal)
                .TakeWhile(one => (chars += one.Text.Length) <= PageCharsMax).ToList();
            return new OrganizationPage(
                page.ConvertAll(one => one.Text), page.Count < rest.Count ? page.LastOrDefault()?.Did : null);
        });
    }

    private async Task<IQueryable<Signed>> AllAsync(AccountsDb db, OwnNetwork network)
    {
        if (Node == network.Did)
            return db.Listings.Where(row => row.Manifest != null)
                .Select(row => new Signed { Did = row.Did, Text = row.Manifest! });
        return network.Settings.IsMirror
            && await db.Nodes.FindAsync(Node) is { OrganizationsDigest: not null, Trust: not NodeTrust.Blocked }
            ? db.KnownOrganizations.Where(row => row.NodeDid == Node && row.IsListed)
                .Select(row => new Signed { Did = row.Did, Text = row.Manifest })
                .Union(db.SecondListings.Where(row => row.NodeDid == Node)
                    .Select(row => new Signed { Did = row.Did, Text = row.Manifest }))
            : throw RefusedError.NotFound("No such node.");
    }

    private sealed class Signed
    {
        public required string Did { get; init; }
        public required string Text { get; init; }
    }

    // An answer has at most 1 MiB.
    private const int PageCharsMax = 1_000_000;
}

internal sealed record OrganizationPage(IReadOnlyList<string> Manifests, string? Next = null);
