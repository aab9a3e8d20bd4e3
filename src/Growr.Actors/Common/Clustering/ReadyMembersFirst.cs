using System.Collections.Immutable;
using System.Globalization;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Regions = System.Collections.Immutable.IImmutableDictionary<
    Akka.Actor.IActorRef, System.Collections.Immutable.IImmutableList<string>>;

namespace Growr.Actors.Common;

/// <summary>
/// Spreads the slots evenly over the members that take requests. A member that has joined may need minutes to fetch
/// the books, and no organization should wait for that. Only while no member is ready do the others get slots.
/// For the same reason a slot goes only to a member that keeps its books; see <see cref="SlotKeepers"/>.
/// </summary>
internal sealed class ReadyMembersFirst(Func<Address, bool> isReady) : IActorSystemDependentAllocationStrategy
{
    // Organizations pause while their slot moves, so a few slots move at a time.
    private readonly IShardAllocationStrategy _evenly =
        ShardAllocationStrategy.LeastShardAllocationStrategy(absoluteLimit: MovedMax, relativeLimit: 1);

    private Cluster _cluster = null!;

    public void Start(ActorSystem system)
    {
        _cluster = Cluster.Get(system);
        ((IActorSystemDependentAllocationStrategy)_evenly).Start(system);
    }

    public Task<IActorRef> AllocateShard(IActorRef requester, string shardId, Regions currentShardAllocations)
    {
        var ready = Ready(currentShardAllocations);
        if (KeepAll(ready))
            return _evenly.AllocateShard(requester, shardId, ready);
        var keepers = SlotKeepers.NextHomes(SlotOf(shardId), ready.Keys.Select(AddressOf), HasRoleSwarm);
        var others = ready.Keys.Where(region => !keepers.Contains(AddressOf(region)));
        return _evenly.AllocateShard(requester, shardId, ready.RemoveRange(others));
    }

    public Task<IImmutableSet<string>> Rebalance(
        Regions currentShardAllocations, IImmutableSet<string> rebalanceInProgress)
    {
        var ready = Ready(currentShardAllocations);
        if (KeepAll(ready))
            return _evenly.Rebalance(ready, rebalanceInProgress);
        var isCalm = rebalanceInProgress.Count == 0 && _cluster.State.Unreachable.IsEmpty;
        var slots = ready.GroupBy(region => AddressOf(region.Key), region => region.Value)
            .ToDictionary(member => member.Key, member => member.SelectMany(own => own).Select(SlotOf).ToList());
        var moved = SlotKeepers.ToMove(slots, HasRoleSwarm, isCalm ? MovedMax : 0);
        return Task.FromResult<IImmutableSet<string>>(moved.Select(slot => $"{slot}").ToImmutableHashSet());
    }

    private bool KeepAll(Regions regions) =>
        regions.Count < 2 || regions.Keys.Select(AddressOf).All(HasRoleSwarm);

    private bool HasRoleSwarm(Address address) =>
        _cluster.State.Members.Any(member => member.Address == address && member.HasRole(MemberRoles.Swarm));

    private static int SlotOf(string shardId) => int.Parse(shardId, CultureInfo.InvariantCulture);

    private Regions Ready(Regions all)
    {
        var ready = all.RemoveRange(all.Keys.Where(region => !isReady(AddressOf(region))));
        return ready.Count > 0 ? ready : all;
    }

    private Address AddressOf(IActorRef region) =>
        region.Path.Address.HasLocalScope ? _cluster.SelfAddress : region.Path.Address;

    private const int MovedMax = 4;
}
