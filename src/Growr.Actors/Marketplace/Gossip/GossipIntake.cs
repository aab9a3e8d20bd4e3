namespace Growr.Actors.Marketplace.Gossip;

/// <summary>
/// Decides which manifests a node takes. Keys cost nothing, so unknown nodes share daily allowances, and a flood can
/// use up only those. It performs no IO, and is not safe for several threads.
/// </summary>
public sealed class GossipIntake
{
    /// <summary>Manifests of unknown nodes that are held. A new one never displaces an old one.</summary>
    public const int StrangersMax = 20_000;

    /// <summary>New or changed manifests of unknown nodes a day: from each neighbour, and from all greetings.</summary>
    public const int NewPerSourceMax = 250;

    /// <summary>The same from all untrusted sources together, so that changing neighbours gains nothing.</summary>
    public const int NewPerDayMax = 8 * NewPerSourceMax;

    /// <summary>The same by greetings from one public /24.</summary>
    public const int NewPerBlockMax = 8;

    /// <summary>Entries that are read from one directory in a day.</summary>
    public const int EntriesPerDayMax = 30_000;

    private readonly Dictionary<(Allowance Kind, string? Whose), int> _used = [];
    private long _day;

    private enum Allowance { All, Source, Block, Entries }

    /// <summary>Decides about one manifest. Taking it uses up an allowance, also if it then proves forged.</summary>
    /// <param name="seq">The number of the manifest.</param>
    /// <param name="held">What we have of its node.</param>
    /// <param name="source">Who offers it.</param>
    /// <param name="strangers">How many manifests of unknown nodes we hold.</param>
    /// <param name="now">The time.</param>
    public Intake Offer(long seq, HeldNode held, GossipSource source, int strangers, DateTimeOffset now)
    {
        if (held.Trust == NodeTrust.Blocked) return Intake.Blocked;
        if (held.Seq >= seq) return Intake.Known;
        if (held.Trust != NodeTrust.Unknown || held.IsNeeded) return Intake.Take;
        if (held.Seq is not null && now - held.StoredAt >= RenewalAge) return Intake.Take;
        if (held.Seq is null && strangers >= StrangersMax) return Intake.OverLimit;
        if (source.IsFirstReading) return Intake.Take;

        Turn(now);
        if (Used(Allowance.Source, source.Node) >= NewPerSourceMax
            || (!source.IsTrusted && Used(Allowance.All, null) >= NewPerDayMax)
            || (source.Block is not null && Used(Allowance.Block, source.Block) >= NewPerBlockMax))
            return Intake.OverLimit;
        Use(Allowance.Source, source.Node, 1);
        Use(Allowance.Block, source.Block, 1);
        if (!source.IsTrusted) Use(Allowance.All, null, 1);
        return Intake.Take;
    }

    /// <summary>How many more entries may be read today from the directory of a node.</summary>
    public int EntriesLeft(string node, DateTimeOffset now)
    {
        Turn(now);
        return Math.Max(0, EntriesPerDayMax - Used(Allowance.Entries, node));
    }

    public void CountEntries(string node, int count) => Use(Allowance.Entries, node, count);

    private int Used(Allowance kind, string? whose) => _used.GetValueOrDefault((kind, whose));

    private void Use(Allowance kind, string? whose, int count) => _used[(kind, whose)] = Used(kind, whose) + count;

    private void Turn(DateTimeOffset now)
    {
        var day = now.UtcTicks / TimeSpan.TicksPerDay;
        if (day != _day) _used.Clear();
        _day = day;
    }

    private static readonly TimeSpan RenewalAge = TimeSpan.FromDays(6);
}

/// <summary>What becomes of a manifest that is offered.</summary>
public enum Intake { Known, Take, OverLimit, Blocked }

/// <summary>What we have of a node; the default value for one that we have never heard of.</summary>
/// <param name="Trust">Our trust in it.</param>
/// <param name="Seq">The number of its manifest; null if we hold none.</param>
/// <param name="StoredAt">When we stored that manifest.</param>
/// <param name="IsNeeded">True for our witness, a node that we join, and one that has our money.</param>
public readonly record struct HeldNode(NodeTrust Trust, long? Seq, DateTimeOffset StoredAt, bool IsNeeded = false);

/// <summary>Who offers manifests.</summary>
/// <param name="Node">The node that we visit; null for one that greets us.</param>
public sealed record GossipSource(string? Node)
{
    /// <summary>The public /24 from which a greeting comes.</summary>
    public string? Block { get; init; }

    public bool IsTrusted { get; init; }

    /// <summary>True until we have read to its end the directory of a node that the operator told us to join.</summary>
    public bool IsFirstReading { get; init; }
}
