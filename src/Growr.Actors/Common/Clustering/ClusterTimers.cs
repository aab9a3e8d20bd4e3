using System.Reflection;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace Growr.Actors.Common;

/// <summary>
/// Fires Akka's timers early while a dead member is replaced. Each step of that waits for a timer, and short intervals
/// would keep an idle cluster busy. A timer only makes Akka look again: what it then decides stays the same.
/// </summary>
/// <remarks>The messages are internal to Akka, so a version that lacks one is left to its ordinary timers.</remarks>
internal static class ClusterTimers
{
    /// <summary>Mark a member as unreachable, agree on that, and remove it.</summary>
    public static (string Path, object Message)[] OfRemoval { get; } = Find(
        (Daemon, typeof(Cluster), "InternalClusterAction+ReapUnreachableTick"),
        (Daemon, typeof(Cluster), "InternalClusterAction+LeaderActionsTick"),
        (Daemon, typeof(Cluster), "InternalClusterAction+GossipTick"));

    /// <summary>
    /// Give its slots to others. A new coordinator would wait half a second to hear of regions that have ended, which
    /// only spares it some answers that are out of date.
    /// </summary>
    public static (string Path, object Message)[] OfSlots { get; } = Find(
        ($"{Region}Coordinator/singleton/coordinator", typeof(ClusterSharding), "ShardCoordinator+StateInitialized"),
        (Region, typeof(ClusterSharding), "ShardRegion+Retry"));

    /// <summary>Makes the messages, whose types are in the namespace of a public one; none if one is missing.</summary>
    public static (string Path, object Message)[] Find(params (string Path, Type Neighbour, string Name)[] timers)
    {
        const BindingFlags any = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        var found = new List<(string, object)>();
        foreach (var (path, neighbour, name) in timers)
        {
            if (neighbour.Assembly.GetType($"{neighbour.Namespace}.{name}")?.GetConstructor(any, []) is not { } make)
                return [];
            found.Add((path, make.Invoke(null)));
        }
        return [.. found];
    }

    /// <summary>Ends a moment after the member was removed, and leaves a slow removal to the real timers.</summary>
    public static async Task HurryAsync(ActorSystem system, Address dead)
    {
        var cluster = Cluster.Get(system);
        for (var round = 0; round < RoundsMax && cluster.State.Members.Any(one => one.Address == dead); round++)
            await FireAsync(system, OfRemoval);
        for (var round = 0; round < RoundsMax; round++)
            await FireAsync(system, round < RoundsOfNews ? [.. OfRemoval.TakeLast(1), .. OfSlots] : OfSlots);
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
