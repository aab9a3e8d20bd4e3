using Akka.Cluster.Sharding;
using Akka.Util;

namespace Growr.Actors.Common;

/// <summary>
/// Tells sharding which entity a message is for. All entities of an organization are in one shard, so that they live on one
/// member and ask each other without a network between them.
/// </summary>
public sealed class EntityExtractor() : HashCodeMessageExtractor(ShardsMax)
{
    /// <summary>Never changes once a cluster has run.</summary>
    public const int ShardsMax = 64;

    public override string? EntityId(object message) => (message as IEntityMessage)?.EntityId.ToString();

    public override string ShardId(string entityId, object? messageHint = null) =>
        entityId.StartsWith(Homes, StringComparison.Ordinal)
            ? entityId[Homes.Length..]
            : $"{ShardOf(new TenantId(entityId[..entityId.IndexOf('/', StringComparison.Ordinal)]))}";

    /// <summary>The entity that keeps the organizations of a shard open on a member of a cluster.</summary>
    public static EntityId HomeOf(int shard) => Common.EntityId.Parse($"{Homes}{shard}");

    /// <summary>The shard of an organization, from 0.</summary>
    public static int ShardOf(TenantId tenant) => (int)((uint)MurmurHash.StringHash(tenant.Value) % ShardsMax);

    private const string Homes = $"node/{EntityKinds.Homes}/";
}
