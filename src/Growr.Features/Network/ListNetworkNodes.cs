using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>The other nodes of the network that this node has heard of.</summary>
/// <param name="Trust">Only nodes with this trust.</param>
[Named("networkNodes"), Needs(Act.ManageNode)]
internal sealed record ListNetworkNodes(NodeTrust? Trust = null) : ListQuery<Page<NetworkNode>>
{
    protected override Task<Page<NetworkNode>> RunAsync(Call call) => this.ReadAsync<NetworkNode>(
        "node/",
        async (after, first) =>
        {
            var rows = await call.Get<AccountsStore>().DoAsync(db => db.Nodes.AsNoTracking()
                .Where(row => (Trust == null || row.Trust == Trust) && (after == null || row.Did.CompareTo(after) > 0))
                .Where(row => row.Seq != null || row.Trust != NodeTrust.Unknown)
                .OrderBy(row => row.Did).Take(first + 1).ToListAsync());
            return ([.. rows.Take(first).Select(NetworkNode.Of)], rows.Count > first);
        },
        node => node.Did);
}

/// <summary>Another node of the network.</summary>
/// <param name="Did">The did:key that signs its manifest.</param>
/// <param name="Name">The name that it gives itself; null before its manifest has arrived.</param>
/// <param name="Domain">The domain that publishes its key; null if it has no checked domain.</param>
/// <param name="Trust">How far this node trusts it.</param>
/// <param name="IsWatched">True if its projects and figures are copied and shown here.</param>
/// <param name="ExpiresAt">When its manifest expires; null before that has arrived.</param>
/// <param name="SeenAt">When it last answered a visit; null if it never has.</param>
public sealed record NetworkNode(
    string Did, string? Name, string? Domain, NodeTrust Trust, bool IsWatched, DateTimeOffset? ExpiresAt,
    DateTimeOffset? SeenAt)
{
    internal static NetworkNode Of(NodeRow row) => new(
        row.Did, row.Manifest is null ? null : NodeManifest.ReadStored(row.Manifest).Name, row.Domain, row.Trust,
        row.IsWatched, row.Manifest is null ? null : row.ExpiresAt, row.SeenAt);
}
