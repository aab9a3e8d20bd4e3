using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

[Slow]
public sealed class LateWatchTests
{
    [Fact]
    public async Task A_watch_that_begins_after_a_silent_member_was_removed_ends_without_waiting_for_heartbeats()
    {
        using var staying = ActorSystem.Create(ClusterHosting.SystemName, Hocon);
        using var leaving = ActorSystem.Create(ClusterHosting.SystemName, Hocon);
        var cluster = Cluster.Get(staying);
        var address = Cluster.Get(leaving).SelfAddress;
        await cluster.JoinAsync(cluster.SelfAddress);
        await Cluster.Get(leaving).JoinAsync(cluster.SelfAddress);
        staying.ActorOf(Props.Create<MemberWatch>());
        var actor = await staying.ActorSelection($"{address}/user").ResolveOne(Wait.Patience);
        await leaving.Terminate();
        using var silent = new TcpListener(IPAddress.Loopback, address.Port!.Value);
        silent.Start();
        await Wait.UntilAsync(() => cluster.State.Members.Count == 1);
        var ended = new TaskCompletionSource<Terminated>();
        staying.ActorOf(Props.Create(() => new Watcher(actor, ended)));

        Assert.True((await ended.Task.WaitAsync(Wait.Patience)).AddressTerminated);
    }

    private sealed class Watcher : ReceiveActor
    {
        public Watcher(IActorRef watched, TaskCompletionSource<Terminated> ended)
        {
            Context.Watch(watched);
            Receive<Terminated>(ended.SetResult);
        }
    }

    // Akka's own ways to end such a watch are turned off.
    private const string Hocon = """
        akka {
          actor.provider = cluster, loglevel = OFF, stdout-loglevel = OFF
          cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, periodic-tasks-initial-delay = 50ms }
          remote {
            dot-netty.tcp { hostname = 127.0.0.1, port = 0, connection-timeout = 1h }
            retry-gate-closed-for = 1ms
            watch-failure-detector.acceptable-heartbeat-pause = 1h
          }
        }
        """;
}
