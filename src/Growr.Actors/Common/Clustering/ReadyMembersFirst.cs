using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Regions = System.Collections.Immutable.IImmutableDictionary<
    Akka.Actor.IActorRef, System.Collections.Immutable.IImmutableList<string>>;

namespace Growr.Actors.Common;

/// <summary>
/// Spreads the slots evenly over the members that take requests. A member that has joined may need minutes to fetch
/// the books, and no organization should wait for that. Only while no member is ready do the others get slots.
/// </summary>
internal sealed class ReadyMembersFirst(Func<Address, bool> isReady) : IActorSystemDependentAllocationStrategy
{
    // Organizations pause while their slot moves, so a few slots move at a time.
    private readonly IShardAllocationStrategy _evenly =
        ShardAllocationStrategy.LeastShardAllocationStrategy(absoluteLimit: 4, relativeLimit: 1);

    private Address _self = Address.AllSystems;

    public void Start(ActorSystem system)
    {
        _self = Cluster.Get(system).SelfAddress;
        ((IActorSystemDependentAllocationStrategy)_evenly).Start(system);
    }

    public Task<IActorRef> AllocateShard(IActorRef requester, string shardId, Regions currentShardAllocations) =>
        _evenly.AllocateShard(requester, shardId, Ready(currentShardAllocations));

    public Task<IImmutableSet<string>> Rebalance(
        Regions currentShardAllocations,
        IImmutableSet<string> rebalanceInProgress
    ) => _evenly.Rebalance(Ready(currentShardAllocations), rebalanceInProgress);

    private Regions Ready(Regions all)
    {
        var ready = all.RemoveRange(all.Keys.Where(region => !isReady(AddressOf(region))));
        return ready.Count > 0 ? ready : all;
    }

    private Address AddressOf(IActorRef region) => region.Path.Address.HasLocalScope ? _self : region.Path.Address;
}
