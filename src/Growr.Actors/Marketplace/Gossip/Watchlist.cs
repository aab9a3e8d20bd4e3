namespace Growr.Actors.Marketplace.Gossip;

/// <summary>Decides which nodes are watched.</summary>
public static class Watchlist
{
    public const int OrganizationsMax = 10_000;

    /// <summary>
    /// Nodes with our money are always watched, unless they are blocked. Then come the trusted, the introduced, those
    /// with a domain and the rest, as far as their organizations fit. Among equals, a newcomer displaces only nodes
    /// that have vanished, or that have only claimed to have organizations.
    /// </summary>
    public static HashSet<string> Choose(IEnumerable<WatchCandidate> nodes, WatchedNodes whom)
    {
        var (chosen, room) = (new HashSet<string>(), OrganizationsMax);
        var ranked = from node in nodes
                     where node.Trust != NodeTrust.Blocked && IsWanted(node, whom)
                     orderby !node.HasOurMoney, node.Trust descending, !node.HasDomain, node.IsExpired,
                         !(node.IsWatched && node.Stored > 0), node.Organizations - node.Stored
                     select node;
        foreach (var node in ranked)
        {
            if (node.Organizations > Math.Max(0, room) && !node.HasOurMoney) continue;
            room -= node.Organizations;
            chosen.Add(node.Did);
        }
        return chosen;
    }

    private static bool IsWanted(WatchCandidate node, WatchedNodes whom) =>
        node.HasOurMoney || node.Trust != NodeTrust.Unknown || whom == WatchedNodes.All
        || (whom == WatchedNodes.Named && node.HasDomain);
}

public sealed record WatchCandidate(
    string Did, NodeTrust Trust, int Claimed, int Stored = 0,
    bool HasOurMoney = false, bool HasDomain = false, bool IsWatched = false, bool IsExpired = false)
{
    /// <summary>Those that its manifest counts, or those that we remember if they are more.</summary>
    public int Organizations => Math.Max(Claimed, Stored);
}
