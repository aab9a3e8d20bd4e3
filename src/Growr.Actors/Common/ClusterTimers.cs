using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace Growr.Actors.Common;

/// <summary>
/// Fires Akka's timers early while a dead member is replaced. Each step of that waits for a timer, and short intervals
/// would keep an idle cluster busy. A timer only makes Akka look again: what it then decides stays the same.
/// </summary>
/// <remarks>The messages are internal to Akka, so a test checks that this version has them.</remarks>
internal static class ClusterTimers
{
    /// <summary>Mark a member as unreachable, agree on that, and remove it.</summary>
    public static (string Path, object Message)[] OfRemoval { get; } =
    [
        (Daemon, Message<Cluster>("InternalClusterAction+ReapUnreachableTick")),
        (Daemon, Message<Cluster>("InternalClusterAction+LeaderActionsTick")),
        (Daemon, Message<Cluster>("InternalClusterAction+GossipTick")),
    ];

    /// <summary>
    /// Give its slots to others. A new coordinator would wait half a second to hear of regions that have ended, which
    /// only spares it some answers that are out of date.
    /// </summary>
    public static (string Path, object Message)[] OfSlots { get; } =
    [
        ($"{Region}Coordinator/singleton/coordinator", Message<ClusterSharding>("ShardCoordinator+StateInitialized")),
        (Region, Message<ClusterSharding>("ShardRegion+Retry")),
    ];

    private static object Message<TNeighbour>(string name) => Activator.CreateInstance(
        typeof(TNeighbour).Assembly.GetType($"{typeof(TNeighbour).Namespace}.{name}", throwOnError: true)!,
        nonPublic: true)!;

    /// <summary>Ends a moment after the member was removed, and leaves a slow removal to the real timers.</summary>
    public static async Task HurryAsync(ActorSystem system, Address dead)
    {
        var cluster = Cluster.Get(system);
        for (var round = 0; round < RoundsMax && cluster.State.Members.Any(one => one.Address == dead); round++)
            await FireAsync(system, OfRemoval);
        for (var round = 0; round < RoundsMax; round++)
            await FireAsync(system, round < RoundsOfNews ? [OfRemoval[^1], .. OfSlots] : OfSlots);
    }

    private static Task FireAsync(ActorSystem system, (string Path, object Message)[] timers)
    {
        foreach (var (path, message) in timers)
            system.ActorSelection(path).Tell(message, ActorRefs.NoSender);
        return Task.Delay(BetweenRounds);
    }

    private const string Daemon = "/system/cluster/core/daemon";
    private const string Region = $"/system/sharding/{EntityRouter.RegionName}";
    private const int RoundsMax = 50;

    // The others still have to hear of the removal.
    private const int RoundsOfNews = 4;
    private static readonly TimeSpan BetweenRounds = TimeSpan.FromMilliseconds(20);
}
