using Akka.Actor;
using Akka.Cluster;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Ends the actors of a member in this process without leaving the cluster or handing anything over.</summary>
internal static class AbruptEnd
{
    /// <summary>Ends when the survivor has declared it dead. Its other parts stay until it is disposed.</summary>
    public static async Task OfAsync(GrowrNode member, GrowrNode survivor)
    {
        var cluster = Cluster.Get(survivor.Actors);
        await Wait.UntilAsync(() => cluster.State.Members.Count(one => one.Status == MemberStatus.Up) == 2);
        var heard = Inbox.Create(survivor.Actors);
        cluster.Subscribe(heard.Receiver, typeof(ClusterEvent.MemberRemoved));
        Assert.IsType<ClusterEvent.CurrentClusterState>(await heard.ReceiveAsync(TimeSpan.FromMinutes(1)));
        ((ExtendedActorSystem)member.Actors).Guardian.Stop();
        var removed = Assert.IsType<ClusterEvent.MemberRemoved>(await heard.ReceiveAsync(TimeSpan.FromMinutes(1)));
        Assert.Equal(MemberStatus.Down, removed.PreviousStatus);
    }
}
