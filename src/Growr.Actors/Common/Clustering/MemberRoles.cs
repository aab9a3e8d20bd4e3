namespace Growr.Actors.Common;

/// <summary>What a member of a cluster can do. By default it does all of it.</summary>
public static class MemberRoles
{
    /// <summary>Organizations live on it. Only these members count for a majority.</summary>
    public const string Tenants = "tenants";

    /// <summary>It takes the requests of clients.</summary>
    public const string Gateway = "gateway";

    /// <summary>It serves books to peers.</summary>
    public const string Swarm = "swarm";

    public static IReadOnlyList<string> All { get; } = [Tenants, Gateway, Swarm];
}
