using Growr.Hypercore.Crypto;

namespace Growr.Features.Live;

/// <summary>What somebody listens to.</summary>
internal abstract record Topic
{
    private Topic() { }

    /// <summary>One entity: its key is told at once, then whenever it changed.</summary>
    public sealed record One(EntityId Entity) : Topic;

    /// <summary>All entities of a kind of one organization: the key of each that changed.</summary>
    public sealed record All(TenantId Tenant, string Kind) : Topic;

    /// <summary>One book: its key is told at once, then whenever it grew.</summary>
    public sealed record Book(CoreKey Core) : Topic;
}
