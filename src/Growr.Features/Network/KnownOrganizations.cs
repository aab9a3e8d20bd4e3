using System.Linq.Expressions;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Hosts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>The organizations of other nodes. One that was seen is not forgotten, nor is its conflict.</summary>
internal sealed class KnownOrganizations(AccountsStore store, TimeProvider clock)
{
    /// <summary>An organization of a watched node.</summary>
    public async Task<KnownOrganization?> FindAsync(string did) =>
        await FindAnyAsync(did) is { Node.IsWatched: true } found ? found : null;

    /// <summary>Also one of a node that is blocked or no longer watched.</summary>
    public async Task<KnownOrganization?> FindAnyAsync(string did) =>
        (await WhereAsync(row => row.Did == did, _ => true)).SingleOrDefault();

    /// <summary>Which of some DIDs <see cref="FindAnyAsync"/> can find. Every application asks this.</summary>
    public Task<HashSet<string>> KnownAmongAsync(IEnumerable<string> dids) =>
        store.AmongAsync("SELECT \"Did\" FROM network_organizations WHERE \"Did\"", dids);

    /// <summary>Those of one node, whether it is watched or not.</summary>
    public Task<List<KnownOrganization>> OfNodeAsync(string nodeDid) =>
        WhereAsync(row => row.NodeDid == nodeDid, _ => true);

    /// <summary>Those of all watched nodes.</summary>
    public Task<List<KnownOrganization>> AllAsync() => WhereAsync(_ => true, node => node.IsWatched);

    private async Task<List<KnownOrganization>> WhereAsync(
        Expression<Func<KnownOrganizationRow, bool>> isWanted, Expression<Func<NodeRow, bool>> isOfNode)
    {
        var found = await store.DoAsync(db => db.KnownOrganizations.Where(isWanted)
            .Join(db.Nodes.Where(isOfNode), row => row.NodeDid, node => node.Did, (row, node) => new { row, node })
            .AsNoTracking().ToListAsync());
        var now = clock.GetUtcNow();
        return found.ConvertAll(one => new KnownOrganization(one.row, new KnownNode(one.node), now));
    }
}

/// <summary>An organization of another node, as it was when it was read.</summary>
internal sealed class KnownOrganization(KnownOrganizationRow row, KnownNode node, DateTimeOffset now)
{
    public string Did => row.Did;

    public OrganizationManifest Manifest => field ??= OrganizationManifest.ReadStored(row.Manifest);

    public KnownNode Node => node;

    /// <summary>Its present host, which is <see cref="Node"/>, and its former ones.</summary>
    public LenderHosts Hosts => field ??= row.ReadHosts(now);

    /// <summary>False once its node has left it out, or the node's manifest has expired.</summary>
    public bool IsListed => row.IsListed && now < node.Row.ExpiresAt;

    /// <summary>True once it has signed two histories of a book, until the operator accepts its new books.</summary>
    public bool IsInConflict => row.IsInConflict;

    public bool HasFormerConflict => row.AcceptedAt is not null;

    /// <summary>Whether a book was given up after a conflict.</summary>
    public bool HasGivenUp(string book) => row.Former().Contains(book);

    /// <summary>Its listed books, without those that were given up after a conflict.</summary>
    public IEnumerable<ListedBook> ComparedBooks => Manifest.Books.Where(book => !HasGivenUp(book.Key.ToId()));
}
