namespace Growr.Actors.Marketplace.Gossip;

/// <summary>
/// The nodes whose directories are read in every round. A node becomes one only by answering, so invented nodes take
/// no place. It performs no IO, and is not safe for several threads.
/// </summary>
public sealed class Neighbours(IEnumerable<Neighbour> earlier)
{
    public const int Wanted = 4;
    public const int FailuresMax = 3;

    private readonly List<Neighbour> _all = [.. earlier];

    public IReadOnlyList<Neighbour> All => _all;

    public int Missing => Math.Max(0, Wanted - _all.Count);

    public bool Has(string did) => _all.Exists(one => one.Did == did);

    /// <summary>Chooses at random as many nodes to try as places are free.</summary>
    public string[] Candidates(IEnumerable<string> dialable, Random random)
    {
        var others = dialable.Where(did => !Has(did)).ToArray();
        random.Shuffle(others);
        return others[..Math.Min(Missing, others.Length)];
    }

    /// <summary>A neighbour or a candidate has let us read its directory.</summary>
    /// <param name="did">The node.</param>
    /// <param name="block">The public /16 where it answered, if any. Each has one neighbour at most.</param>
    /// <param name="now">The time.</param>
    public void Reached(string did, string? block, DateTimeOffset now)
    {
        var since = _all.Find(one => one.Did == did)?.Since ?? now;
        Drop(did);
        if (Missing > 0 && (block is null || !_all.Exists(one => one.Block == block)))
            _all.Add(new Neighbour(did, since, block));
    }

    public void Missed(string did)
    {
        if (_all.Find(one => one.Did == did) is not { } missed) return;
        Drop(did);
        if (missed.Failures + 1 < FailuresMax) _all.Add(missed with { Failures = missed.Failures + 1 });
    }

    /// <summary>Frees the place of the oldest after a week without a new one, who brings what was skipped.</summary>
    public void Rotate(DateTimeOffset now)
    {
        if (Missing == 0 && now - _all.Max(one => one.Since) >= Week) Drop(_all.MinBy(one => one.Since)!.Did);
    }

    public void Drop(string did) => _all.RemoveAll(one => one.Did == did);

    private static readonly TimeSpan Week = TimeSpan.FromDays(7);
}

public sealed record Neighbour(string Did, DateTimeOffset Since, string? Block = null, int Failures = 0);
