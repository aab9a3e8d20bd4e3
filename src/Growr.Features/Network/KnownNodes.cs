using System.Linq.Expressions;
using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>The other nodes whose manifests we hold. Those of watched nodes are kept after they expire.</summary>
internal sealed class KnownNodes(AccountsStore store)
{
    /// <summary>Also finds a blocked node.</summary>
    public async Task<KnownNode?> FindAsync(string did) => (await WhereAsync(row => row.Did == did)).SingleOrDefault();

    /// <summary>Our trust in any node, also in one whose manifest we do not hold.</summary>
    public Task<NodeTrust> TrustAsync(string? did) =>
        store.DoAsync(db => db.Nodes.Where(row => row.Did == did).Select(row => row.Trust).SingleOrDefaultAsync());

    public Task<List<KnownNode>> TrustedAsync() => WhereAsync(row => row.Trust == NodeTrust.Trusted);

    /// <summary>The nodes that may hold the books of another: its witnesses, and the mirrors that we trust.</summary>
    public async Task<List<KnownNode>> MirrorsOfAsync(KnownNode lender)
    {
        var witnesses = lender.Manifest.Witnesses.ToList();
        var found = await WhereAsync(row =>
            row.Trust == NodeTrust.Trusted || (row.Trust != NodeTrust.Blocked && witnesses.Contains(row.Did)));
        return found.FindAll(node => node.Did != lender.Did && (witnesses.Contains(node.Did) || node.Manifest.Mirror));
    }

    public Task<List<KnownNode>> NeighboursAsync() =>
        WhereAsync(row => row.NeighbourSince != null && row.Trust != NodeTrust.Blocked);

    /// <summary>A node has our money. It is watched from now on, unless it is blocked.</summary>
    public Task KeepWatchingAsync(string did) => store.DoAsync(async db =>
    {
        var row = await db.NodeAsync(did);
        return (row.HasOurMoney, row.IsWatched) = (true, row is { Manifest: not null, Trust: not NodeTrust.Blocked });
    });

    /// <summary>A node answers at an address of <c>--join</c>. The first time, its whole directory is due.</summary>
    public Task FoundAtAsync(string did, string address) => store.DoAsync(async db =>
    {
        var row = await db.NodeAsync(did);
        if (row.JoinAddress is null) (row.Cursor, row.IsRead) = (null, false);
        return row.JoinAddress = address;
    });

    /// <summary>Changes the row of a node, if there is one.</summary>
    public Task ChangeAsync(string did, Action<NodeRow> change) => store.DoAsync(async db =>
    {
        if (await db.Nodes.FindAsync(did) is not { } row) return false;
        change(row);
        return true;
    });

    private Task<List<KnownNode>> WhereAsync(Expression<Func<NodeRow, bool>> isWanted) => store.DoAsync(async db =>
        (await db.Nodes.AsNoTracking().Where(isWanted).Where(row => row.Manifest != null).ToListAsync())
        .ConvertAll(row => new KnownNode(row)));
}

/// <summary>Another node, as it was when it was read.</summary>
internal sealed class KnownNode(NodeRow row)
{
    public NodeRow Row => row;

    public string Did => row.Did;

    public NodeManifest Manifest => field ??= NodeManifest.ReadStored(row.Manifest!);

    public NodeTrust Trust => row.Trust;

    /// <summary>The domain that publishes its key; null if none was checked.</summary>
    public string? Domain => row.Domain;

    public bool IsWatched => row.IsWatched;

    /// <summary>When it last answered a visit.</summary>
    public DateTimeOffset? SeenAt => row.SeenAt;
}
