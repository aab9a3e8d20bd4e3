using System.Runtime.CompilerServices;
using Akka.Cluster;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Clustering;
using Growr.Host.Node;

namespace Growr.Host.Api.Live;

/// <summary>The members of a cluster, for its operators.</summary>
internal static class ClusterFields
{
    public static void Add(Gate query, Gate live, RecordTypes types, GrowrNode node)
    {
        var members = RecordTypes.ListOf(types.Output<ClusterMemberView>("ClusterMember"));
        query.Search(
            "clusterMembers",
            "The processes of this node's cluster, by name; empty without a cluster. One that has ended is listed for "
                + "up to two more minutes.",
            members,
            Access.To(Act.ManageNode),
            async _ => await ReadAsync(node)
        );
        live.Live(
            "clusterMembersChanged",
            "Sends `clusterMembers` as it is now, and again after changes, at most once a second.",
            members,
            Access.To(Act.ManageNode),
            (_, stop) => ChangesAsync(node, stop)
        );
    }

    // Nothing announces that an entry has expired or a home has moved.
    private static async IAsyncEnumerable<object?> ChangesAsync(
        GrowrNode node,
        [EnumeratorCancellation] CancellationToken stop
    )
    {
        using var seconds = new PeriodicTimer(TimeSpan.FromSeconds(1));
        string? sent = null;
        do
        {
            var members = await ReadAsync(node);
            var text = string.Concat(members.Select(member => member.Json.ToJsonString()));
            if (text != sent)
                yield return members;
            sent = text;
        } while (await seconds.WaitForNextTickAsync(stop));
    }

    private static async Task<List<RecordValue>> ReadAsync(GrowrNode node)
    {
        if (node.Gossip is not { } gossip)
            return [];
        var rows = (await Task.Run(() => gossip.Database.Read(ClusterStatus.Read))).Members;
        var cluster = Cluster.Get(node.Actors).State;
        var slots = node.Organizations.ToLookup(one => EntityExtractor.ShardOf(one.Id));
        return
        [
            .. from entry in gossip.Directory.Entries
            let row = rows.FirstOrDefault(row => row.Name == entry.Name)
            let homes = row?.Homes ?? []
            select RecordValue.Of(
                new ClusterMemberView(
                    entry.Name,
                    StateOf(entry, cluster),
                    [.. entry.Roles],
                    entry.Release,
                    entry.Build,
                    entry.Address,
                    entry.Url,
                    entry.PeerAddress,
                    entry.Key,
                    row?.Since,
                    [.. homes],
                    homes.Sum(slot => slots[slot].Count()),
                    [.. row?.Unreachable ?? []]
                )
            ),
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
