using Akka.Cluster;
using Growr.Actors.Tenancy;
using Growr.Node.Clustering;

namespace Growr.Features.Live;

/// <summary>
/// The processes of this node's cluster, by name; empty without a cluster. One that has ended is listed for up to two
/// more minutes.
/// </summary>
[Named("clusterMembers"), Needs(Act.ManageNode), Costly]
internal sealed record ListClusterMembers : Query<IReadOnlyList<ClusterMemberView>>
{
    protected override Task<IReadOnlyList<ClusterMemberView>> RunAsync(Call call) => ReadAsync(call.Node);

    public static async Task<IReadOnlyList<ClusterMemberView>> ReadAsync(GrowrNode node)
    {
        if (node.Gossip is not { } gossip)
            return [];
        var rows = (await Task.Run(() => gossip.Database.Use(ClusterStatus.Read))).Members;
        var cluster = Cluster.Get(node.Actors).State;
        var slots = node.Organizations.ToLookup(one => EntityExtractor.ShardOf(one.Id));
        return
        [
            .. from entry in gossip.Directory.Entries
               let row = rows.FirstOrDefault(row => row.Name == entry.Name)
               let homes = row?.Homes ?? []
               select new ClusterMemberView(
                   entry.Name, StateOf(entry, cluster), [.. entry.Roles], entry.Release, entry.Build, entry.Address,
                   entry.Url, entry.PeerAddress, entry.Key, row?.Since, [.. homes],
                   homes.Sum(slot => slots[slot].Count()), [.. row?.Unreachable ?? []]),
        ];
    }

    private static ClusterMemberState StateOf(MemberEntry entry, ClusterEvent.CurrentClusterState cluster) =>
        cluster.Members.FirstOrDefault(one => $"{one.Address.Host}:{one.Address.Port}" == entry.Address) switch
        {
            null or { Status: MemberStatus.Down or MemberStatus.Removed } => ClusterMemberState.Gone,
            var member when cluster.Unreachable.Contains(member) => ClusterMemberState.Unreachable,
            { Status: MemberStatus.Leaving or MemberStatus.Exiting } => ClusterMemberState.Leaving,
            _ => ClusterMemberState.Running,
        };
}
