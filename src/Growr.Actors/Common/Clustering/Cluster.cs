using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;

namespace Growr.Actors.Common;

/// <summary>Builds the actor system a node's entities live in: a cluster, mostly of one.</summary>
public static class ClusterHosting
{
    public const string SystemName = "growr";

    /// <summary>Joins itself on a loopback port (0: any free one) and speaks only registered types.</summary>
    public static AkkaConfigurationBuilder WithClusterOfOne(this AkkaConfigurationBuilder builder, int port, WireTypes types) => builder
        .WithRemoting("127.0.0.1", port)
        .WithClustering(new ClusterOptions())
        .WithWireTypes(types)
        .AddHocon(SingleNode, HoconAddMode.Prepend)
        .AddStartup((system, _) => system.ActorOf(Props.Create<UndeliveredCommands>(), "undelivered"))
        .AddStartup((system, _) => JoinSelf(Cluster.Get(system)));

    /// <summary>
    /// One of several members. It still has to join the others, and to watch them with <see cref="MemberWatch"/>.
    /// </summary>
    /// <param name="builder">Of the actor system.</param>
    /// <param name="member">Who it is.</param>
    /// <param name="types">What members say to each other.</param>
    /// <param name="tls">How they know each other; null on one machine alone.</param>
    public static AkkaConfigurationBuilder WithCluster(
        this AkkaConfigurationBuilder builder,
        MemberSettings member,
        WireTypes types,
        SslOptions? tls = null
    ) =>
        builder
            .WithRemoting(remote =>
                (remote.HostName, remote.Port, remote.EnableSsl, remote.Ssl) =
                    (member.Address.Host, member.Address.Port, tls is not null, tls!)
            )
            .WithClustering(new ClusterOptions { Roles = [.. member.Roles] })
            .WithWireTypes(types)
            .AddHocon(tls is null ? Members : $"{Members}\n{TlsTransport.Hocon}", HoconAddMode.Prepend)
            .AddHocon($"akka.cluster.app-version = \"{member.Release}\"", HoconAddMode.Prepend)
            .AddStartup((system, _) => system.ActorOf(Props.Create<UndeliveredCommands>(), "undelivered"));

    private static void JoinSelf(Cluster cluster) => cluster.Join(cluster.SelfAddress);

    /// <summary>Our serializer for what Growr says; JSON by type name is refused in both directions.</summary>
    public static AkkaConfigurationBuilder WithWireTypes(this AkkaConfigurationBuilder builder, WireTypes types) => builder
        .WithCustomSerializer("growr", [typeof(IWire)], system => new WireSerializer(system, types))
        // Whatever has no serializer of its own falls to "json", which throws: binding System.Object to none would only warn.
        .AddHocon($"akka.actor.serializers.json = \"{typeof(RejectJson).FullName}, {typeof(RejectJson).Assembly.GetName().Name}\"",
            HoconAddMode.Prepend);

    /// <summary>One shard region for all entities.</summary>
    /// <param name="builder">Of the actor system.</param>
    /// <param name="actors">Which actor plays an entity.</param>
    /// <param name="isReady">Whether a member of a cluster takes requests.</param>
    public static AkkaConfigurationBuilder WithEntities(
        this AkkaConfigurationBuilder builder, EntityActors actors, Func<Address, bool>? isReady = null) => builder
        .AddHocon(Sharding, HoconAddMode.Prepend)
        .WithActors(async (system, _) =>
        {
            var router = new EntityRouter(system);
            await ClusterSharding.Get(system).StartAsync(
                EntityRouter.RegionName, id => actors.Of(EntityId.Parse(id), router),
                ClusterShardingSettings.Create(system), new EntityExtractor(),
                new ReadyMembersFirst(isReady ?? (_ => true)), PoisonPill.Instance);
        });

    // Entities passivate themselves: they know when a process step is still open.
    private const string Sharding = """
        akka.cluster.sharding {
          use-dispatcher = akka.actor.default-dispatcher
          state-store-mode = ddata
          remember-entities = off
          passivate-idle-entity-after = off
        }
        """;

    // Distributed data cannot be durable here, and a cluster of one need not wait for others. A small or busy machine may take long to start
    // the region, which is waited for: 20 seconds, the default, were too few with fifty busy threads beside.
    // Each tick of the timers wakes a thread, also on an idle node.
    private const string SingleNode = """
        akka.actor.creation-timeout = 120s
        akka.scheduler.tick-duration = 50ms
        akka.cluster {
          sharding.distributed-data.durable.keys = []
          sharding.retry-interval = 200ms
          distributed-data.durable.keys = []
          min-nr-of-members = 1
          periodic-tasks-initial-delay = 50ms
          gossip-interval = 200ms
          leader-actions-interval = 100ms
          singleton.hand-over-retry-interval = 100ms
        }
        """;

    private static string TypeName(Type type) => $"{type.FullName}, {type.Assembly.GetName().Name}";

    // These times replace a lost member within seconds. They are safe only with HomeFence: two members may take
    // themselves for the home of an organization for a moment.
    private static readonly string Members = $$"""
        akka.actor.creation-timeout = 120s
        akka.scheduler.tick-duration = 50ms
        akka.remote.dot-netty.tcp.maximum-frame-size = 4194304b
        # By default all messages are dropped for 5 s after a connection broke, and a healthy member is replaced.
        akka.remote.retry-gate-closed-for = 500ms
        akka.actor.serializers {
          json = "{{TypeName(typeof(Rejected.Json))}}"
          daemon-create = "{{TypeName(typeof(Rejected.Deployment))}}"
          proto = "{{TypeName(typeof(Rejected.Protobuf))}}"
        }
        akka.cluster {
          # With 2, the survivor of two would never open an organization again.
          min-nr-of-members = 1
          downing-provider-class = "{{TypeName(typeof(PromptDowning))}}"
          split-brain-resolver {
            active-strategy = keep-majority
            keep-majority.role = {{MemberRoles.Tenants}}
            # The majority decides after 2 s, in SilentMemberActor.
            stable-after = 4s
            # "on" means 6 seconds here: a link that comes and goes would end every member.
            down-all-when-unstable = 30s
          }
          failure-detector {
            implementation-class = "{{TypeName(typeof(ProvenDetector))}}"
            heartbeat-interval = 500ms
            acceptable-heartbeat-pause = 2s
            expected-response-after = 500ms
          }
          # A member that was killed comes back while the others still remove it.
          retry-unsuccessful-join-after = 2s
          periodic-tasks-initial-delay = 50ms
          gossip-interval = 200ms
          leader-actions-interval = 200ms
          unreachable-nodes-reaper-interval = 200ms
          singleton.hand-over-retry-interval = 200ms
          sharding {
            # Other members get a proxy of the region.
            role = {{MemberRoles.Tenants}}
            retry-interval = 200ms
            # A slot is silent while it is handed over: by default for a minute, if one message is lost.
            handoff-timeout = 4s
            shard-start-timeout = 2s
            coordinator-failure-backoff = 1s
            waiting-for-state-timeout = 1s
            updating-state-timeout = 2s
            distributed-data {
              durable.keys = []
              majority-min-cap = 2
            }
            coordinator-state {
              write-majority-plus = 0
              read-majority-plus = 0
            }
          }
          distributed-data {
            durable.keys = []
            gossip-interval = 200ms
            # Entries of members are small, and deltas of sets have lost elements in several releases of Akka.
            delta-crdt.enabled = off
            notify-subscribers-interval = 50ms
          }
        }
        """;
}
