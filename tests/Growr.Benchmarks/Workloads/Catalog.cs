using Growr.Benchmarks.Workloads.Sizes;

namespace Growr.Benchmarks.Workloads;

/// <summary>
/// All workloads, named as in tests/peers/holepunch.mjs, which runs the same ones on the JavaScript stack. Ours syncs every
/// commit, always; theirs only in the workloads whose names say so.
/// </summary>
internal static class Catalog
{
    public static IReadOnlyList<WorkloadGroup> Groups { get; } =
    [
        new("append-one", ["append-one"], () => LogWorkloads.AppendOne("append-one")),
        new("append-one-synced", ["append-one-synced"], () => LogWorkloads.AppendOne("append-one-synced")),
        new("append-batch", ["append-batch", "get-random"], LogWorkloads.AppendBatch),
        new("bee-put", ["bee-put"], () => BeeWorkloads.Put("bee-put")),
        new("bee-put-synced", ["bee-put-synced"], () => BeeWorkloads.Put("bee-put-synced")),
        new("bee-batch", ["bee-batch", "bee-get", "bee-range"], BeeWorkloads.Batch),
        new("replicate-pipe", ["replicate-pipe"], PipeWorkload.Replicate),
        new("serve-tcp", ["serve-tcp"], TcpWorkloads.Serve),
        new("follow-tcp", ["follow-tcp"], TcpWorkloads.Follow),
        new("calls", ["calls"], CallWorkloads.Together),
        new("replicate-swarm", ["replicate-swarm", "replicate-swarm-warm"], SwarmWorkloads.Replicate),
        new("swarm-serve", ["swarm-serve"], SwarmWorkloads.Serve),
        new("swarm-follow", ["swarm-follow"], SwarmWorkloads.Follow),
        new("swarm-connect", ["swarm-connect", "swarm-connect-new"], SwarmWorkloads.Connect),
        new("dht-hops", ["dht-hops", "dht-requests"], DhtWorkloads.Walk),
        new("udx-stream", ["udx-stream"], UdxWorkloads.Stream),
        new("udp-plain", ["udp-plain"], UdxWorkloads.Plain),
        new("udx-goodput", ["udx-goodput"], UdxWorkloads.Goodput),
    ];

    /// <summary>Ours alone: what has a limit instead of a rival.</summary>
    public static IReadOnlyList<WorkloadGroup> Limits { get; } =
    [
        new("replicate-memory", ["replicate-memory", "replicate-allocated"], LimitWorkloads.ReplicationMemory),
        new("udx-idle", ["udx-idle-memory"], UdxWorkloads.Idle),
        new("swarm-idle", ["swarm-idle-memory"], SwarmWorkloads.Idle),
        new("calls-in-turn", ["calls-in-turn"], CallWorkloads.InTurn),
        new("credential-verify", ["credential-verify"], IdentityWorkloads.Verify),
        new("sessions-memory", ["sessions-memory"], IdentityWorkloads.Live),
        new("bee-get-growth", ["bee-get-growth", "bee-get-growth-kept"], LimitWorkloads.BeeGrowth),
        new("start-500-organizations", ["start-500-organizations", "idle-500-organizations"], SizeWorkloads.StartWithOrganizations),
        new("office-page-20", ["office-page-20"], () => SizeWorkloads.OfficePages(20)),
        new("office-page-5000", ["office-page-5000"], () => SizeWorkloads.OfficePages(5_000)),
        new("list-row-600", ["list-row-600", "list-growth-600"], () => SizeWorkloads.RepaymentLists(200, 600)),
        new("list-row-20000", ["list-row-20000", "list-growth-20000"],
            () => SizeWorkloads.RepaymentLists(200, 2_000, 20_000)),
        new("list-100-loans", ["list-100-loans-cpu", "agent-lists-100-loans"], SizeWorkloads.ListLoans),
        new("ussd-rate", ["ussd-rate", "ussd-p99", "ussd-rate-first", "ussd-dialogue-memory", "rail-callback-p99"],
            PhoneWorkloads.Run),
        new("change-16-clients", ["change-16-clients"], SizeWorkloads.ChangeTogether),
        new("network-manifests", ["network-manifests"], GossipWorkloads.Run),
        new("network-projects", ["network-projects", "network-watch-memory"], WatchWorkloads.Run),
        new("network-repayment-shown", ["network-repayment-shown"], FollowingWorkload.Run),
    ];

    public static IReadOnlyList<string> Names { get; } = [.. Groups.SelectMany(group => group.Names)];

    public static WorkloadGroup? Find(string name) => Groups.Concat(Limits).FirstOrDefault(group => group.Name == name);
}
