using System.Runtime.CompilerServices;
using Growr.Actors.Tenancy;

namespace Growr.Features.Live;

/// <summary>Sends `clusterMembers` as it is now, and again after changes, at most once a second.</summary>
[Needs(Act.ManageNode)]
internal sealed record ClusterMembersChanged : Subscription<IReadOnlyList<ClusterMemberView>>
{
    protected override async IAsyncEnumerable<IReadOnlyList<ClusterMemberView>> FollowAsync(
        Call call, [EnumeratorCancellation] CancellationToken stop)
    {
        // Nothing announces that an entry has expired or a home has moved.
        using var seconds = new PeriodicTimer(TimeSpan.FromSeconds(1));
        string? sent = null;
        do
        {
            var members = await ListClusterMembers.ReadAsync(call.Node);
            if (Changes.IsNews(members, ref sent))
                yield return members;
        } while (await seconds.WaitForNextTickAsync(stop));
    }
}
