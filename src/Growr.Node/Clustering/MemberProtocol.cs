using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>Tells all members what to read again. It has no content, so it can be lost, late or repeated.</summary>
/// <param name="Entities">Those that stored events.</param>
/// <param name="OfOrganizations">Whether an organization was made or changed.</param>
internal sealed record MemberNews(ImmutableArray<EntityId> Entities, bool OfOrganizations) : IWire
{
    public const string Topic = "tenants";

    /// <summary>The kinds of entity that matter to people outside their organization.</summary>
    public static readonly string[] Kinds = [EntityKinds.Issuers, EntityKinds.Trust, EntityKinds.Projects];
}

/// <summary>Asks the home of an entity to answer once its books show the entity's events up to a version.</summary>
internal sealed record ShowEntry(EntityId Entity, long Version) : IWire;

/// <summary>The answer to <see cref="ShowEntry"/>.</summary>
internal sealed record WaitEnded : IWire;

/// <summary>What members tell each other, by its names on the wire.</summary>
internal static class MemberWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("members.news", typeof(MemberNews)),
        new("members.show-entry", typeof(ShowEntry)),
        new("members.wait-ended", typeof(WaitEnded)),
    ];
}
