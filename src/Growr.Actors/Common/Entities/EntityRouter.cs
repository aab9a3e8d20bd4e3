using Akka.Actor;
using Akka.Cluster.Sharding;

namespace Growr.Actors.Common;

/// <summary>Routes to the shard region in which all entities live.</summary>
public sealed class EntityRouter(ActorSystem system) : IEntityRouter
{
    public const string RegionName = "entities";

    private readonly ClusterSharding _sharding = ClusterSharding.Get(system);
    private readonly AwakeEntities _awake = AwakeEntities.In(system);

    // Looked up when it is needed: entities get a router while the region is being made.
    public IActorRef Region => _sharding.ShardRegion(RegionName);

    public void Tell(IEntityMessage message) => Region.Tell(message, ActorRefs.NoSender);

    public Task<object> Ask(IEntityMessage message, TimeSpan deadline) =>
        Tracing.IsOn ? Tracing.AskAsync(message, deadline, AskRegion) : AskRegion(message, deadline);

    private Task<object> AskRegion(IEntityMessage message, TimeSpan deadline) =>
        message is IEntityQuery query && _awake.Answer(query) is { } answer
            ? Task.FromResult<object>(answer)
            : Region.Ask<object>(message, deadline);
}
