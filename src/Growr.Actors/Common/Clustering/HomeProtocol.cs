namespace Growr.Actors.Common;

/// <summary>What is asked of an organization's home in a cluster.</summary>
public static class HomeQueries
{
    /// <summary>
    /// Asks where the organizations of a slot live (<see cref="EntityExtractor.HomeOf"/>). Answered with
    /// <see cref="HomeReplies.Place"/> once the member has taken the slot.
    /// </summary>
    public sealed record Find(EntityId EntityId) : IEntityQuery;
}

public static class HomeReplies
{
    /// <summary>The home of an organization.</summary>
    /// <param name="Member">Name of the member.</param>
    /// <param name="Door">Where it takes requests that other members pass on.</param>
    public sealed record Place(string Member, string Door) : IWire;
}
