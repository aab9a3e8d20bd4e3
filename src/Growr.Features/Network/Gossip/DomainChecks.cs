using Growr.Actors.Identity;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>Checks once a day whether the domain that a node claims publishes the node's key; one a second.</summary>
internal sealed class DomainChecks(
    GrowrNode node, OwnNetwork network, AccountsStore store, KnownNodes nodes, NodeStandings standings)
    : NetworkJob<WholeNode>(node, network, "domain-checks")
{
    /// <summary>The domain of a did:web, with its folders: a folder's owner need not own the domain.</summary>
    public static string? DomainOf(string? web) => web is not null && DidWeb.TryPlace(web, out var place)
        ? string.Join('/', web[DidWeb.Prefix.Length..].Split(':').Skip(1).Prepend(place.Authority))
        : null;

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var now = Node.Now;
        if (!Network.VisitsHere || await NextAsync(now.AddDays(-1)) is not { Web: { } web } due)
            return NextRound;

        var published = DidWeb.TryPlace(web, out var place)
            ? await Node.Web.ReadAsync(place, IdentityLimits.DidDocumentBytesMax)
            : null;
        var isProven = published is not null && DidDocument.TryParse(web, published.Text, out var document)
            && document.Methods.Any(one => DidKey.Format(one.Key) == due.Did && !(one.RevokedAt <= now));
        var counts = isProven || (published is null && now - due.DomainProvenAt < OutageMax);
        await nodes.ChangeAsync(due.Did, row =>
        {
            if (row.Web != web) return;
            (row.Domain, row.DomainCheckedAt) = (counts ? DomainOf(web) : null, now);
            if (published is not null) row.DomainProvenAt = isProven ? now : null;
        });
        if (counts != due.Domain is not null) standings.Touch();
        return Next.After(TimeSpan.FromSeconds(1));
    }

    private Task<NodeRow?> NextAsync(DateTimeOffset before)
    {
        var checksAll = Network.Settings.Watch == WatchedNodes.Named;
        return store.DoAsync(db => db.Nodes.AsNoTracking()
            .Where(row => row.Web != null && row.Trust != NodeTrust.Blocked && (checksAll || row.IsWatched))
            .Where(row => row.DomainCheckedAt == null || row.DomainCheckedAt <= before)
            .OrderBy(row => row.Trust == NodeTrust.Unknown).ThenBy(row => row.Domain == null)
            .ThenBy(row => row.DomainCheckedAt ?? row.StoredAt).FirstOrDefaultAsync());
    }

    // A web server that is down for a weekend does not take a lender off the lists of --watch named.
    private static readonly TimeSpan OutageMax = TimeSpan.FromDays(3);
}
