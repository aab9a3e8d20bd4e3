namespace Growr.Actors.Marketplace.Gossip;

/// <summary>
/// Decides when trusted and watched nodes and witnesses are visited. A node without news is visited ever more seldom.
/// It performs no IO, and is not safe for several threads.
/// </summary>
public sealed class VisitPlan
{
    public const int VisitsPerRoundMax = 32;
    public const int PauseRoundsMax = 12;

    /// <summary>Slow nodes of one round leave room for the next, and connections for our visitors.</summary>
    public const int RunningMax = 2 * VisitsPerRoundMax;

    private readonly HashSet<string> _running = [];
    private Dictionary<string, Planned> _nodes = [];
    private long _round;
    private int _left;

    private readonly record struct Planned(long Seq, long DueRound, int PauseRounds);

    public void NextRound() => (_round, _left) = (_round + 1, VisitsPerRoundMax);

    /// <summary>The nodes to visit now, the longest overdue first. Each must be <see cref="Visited"/>.</summary>
    /// <param name="wanted">All that are visited, with the numbers of their manifests. A new one is due.</param>
    public IReadOnlyList<string> Take(IReadOnlyList<(string Did, long Seq)> wanted)
    {
        _nodes = wanted.ToDictionary(node => node.Did, node =>
            !_nodes.TryGetValue(node.Did, out var known) ? new Planned(node.Seq, _round, 1)
            : known.Seq == node.Seq || _running.Contains(node.Did) ? known
            : new Planned(node.Seq, Math.Min(known.DueRound, _round), 1));
        var due = wanted.Select(node => node.Did)
            .Where(did => _nodes[did].DueRound <= _round && !_running.Contains(did))
            .OrderBy(did => _nodes[did].DueRound).Take(Math.Min(_left, RunningMax - _running.Count)).ToList();
        _left -= due.Count;
        _running.UnionWith(due);
        return due;
    }

    /// <summary>A visit has ended, also one that failed or was not planned.</summary>
    public void Visited(string did, bool hadNews)
    {
        _running.Remove(did);
        if (!_nodes.TryGetValue(did, out var node)) return;
        var pause = hadNews ? 1 : Math.Min(2 * node.PauseRounds, PauseRoundsMax);
        _nodes[did] = node with { DueRound = _round + pause, PauseRounds = pause };
    }
}
