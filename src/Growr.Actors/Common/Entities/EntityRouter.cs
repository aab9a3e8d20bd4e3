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

    /// <summary>Ends an organization's entities in this process. The next message reads them again.</summary>
    /// <exception cref="AskTimeoutException">The region does not answer.</exception>
    /// <exception cref="OperationCanceledException">An entity has not ended in time.</exception>
    public async Task EndAsync(TenantId tenant, TimeSpan deadline)
    {
        var slot = $"{EntityExtractor.ShardOf(tenant)}";
        var state = await Region.Ask<CurrentShardRegionState>(GetShardRegionState.Instance, deadline);
        if (state.Failed.Contains(slot)) throw new AskTimeoutException($"Slot {slot} does not answer.");
        await Task.WhenAll(
            from shard in state.Shards
            where shard.ShardId == slot
            from id in shard.EntityIds
            where id.StartsWith($"{tenant}/", StringComparison.Ordinal)
            select EndAsync(Region.Path / slot / Uri.EscapeDataString(id), deadline));
    }

    private async Task EndAsync(ActorPath path, TimeSpan deadline)
    {
        var found = await system.ActorSelection(path).Ask<ActorIdentity>(new Identify(null), deadline);
        if (found.Subject is { } entity) await entity.GracefulStop(deadline);
    }

    private Task<object> AskRegion(IEntityMessage message, TimeSpan deadline) =>
        message is IEntityQuery query && _awake.Answer(query) is { } answer
            ? Task.FromResult<object>(answer)
            : Region.Ask<object>(message, deadline);
}
