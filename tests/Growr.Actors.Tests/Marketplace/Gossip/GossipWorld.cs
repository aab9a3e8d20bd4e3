using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;

namespace Growr.Actors.Tests.Marketplace.Gossip;

/// <summary>
/// Nodes that gossip by the real rules, with their tables in memory. Each has its own moment within a round. Three in
/// ten can be dialled. In a flood one in twenty of those passes nothing on and lists invented nodes without end, and
/// all others are greeted by invented nodes. Everybody trusts node 0, and visits it every twelve rounds.
/// </summary>
internal sealed class GossipWorld
{
    private const int Invented = 1 << 20;
    private static readonly DateTimeOffset Start = new(2027, 1, 4, 0, 0, 0, TimeSpan.Zero);

    private readonly Dictionary<int, Member> _members = [];
    private readonly Dictionary<int, Spread> _spreads = [];
    private readonly Member[] _turns;
    private readonly string[] _dialable;
    private readonly Random _random;
    private readonly bool _isFlood;
    private readonly int _count;
    private int _invented = Invented;
    private int _step;

    public GossipWorld(int count, bool isFlood, int seed)
    {
        (_count, _isFlood, _random) = (count, isFlood, new Random(seed));
        _dialable = [.. Enumerable.Range(0, count * 3 / 10).Select(id => $"{id}")];
        foreach (var id in Enumerable.Range(0, count).Where(id => !isFlood || id >= _dialable.Length || id % 20 != 19))
            _members[id] = new Member(id, NeighboursOf(id)) { Strangers = count };
        _turns = [.. _members.Values];
        _random.Shuffle(_turns);
    }

    public int Honest => _turns.Length;

    private DateTimeOffset Now => Start.AddMinutes(5.0 * _step / Honest);

    /// <summary>A node signs its weekly manifest, and greets its neighbours.</summary>
    public Spread Renew()
    {
        var waiting = _turns.Where(one => !_spreads.ContainsKey(one.Id)).ToList();
        var member = waiting[_random.Next(waiting.Count)];
        return Begin(member.Id, member.Neighbours.Append(member.Id), isIntroduced: false);
    }

    public Spread Arrive(bool isIntroduced)
    {
        var id = _count + _spreads.Count;
        return Begin(id, isIntroduced ? NeighboursOf(id).Append(0) : NeighboursOf(id), isIntroduced);
    }

    public void PlayRound()
    {
        foreach (var member in _turns)
        {
            _step++;
            if (_isFlood && member.Id < _dialable.Length)
                for (var left = 300; left > 0; left--) Offer(member, _invented++, Greeting);
            foreach (var neighbour in member.Neighbours.Where(id => id != 0)) Read(member, neighbour);
            if (member.Neighbours.Contains(0) || (_step / Honest + member.Id) % VisitPlan.PauseRoundsMax == 0)
                Read(member, 0);
        }
    }

    private Spread Begin(int id, IEnumerable<int> greeted, bool isIntroduced)
    {
        var spread = _spreads[id] = new Spread(_step, isIntroduced);
        foreach (var other in greeted.Where(_members.ContainsKey)) Offer(_members[other], id, Greeting);
        return spread;
    }

    private void Read(Member reader, int from)
    {
        var source = new GossipSource($"{from}") { IsTrusted = from == 0 };
        var (directory, read) = (_members.GetValueOrDefault(from)?.Directory, reader.Cursors.GetValueOrDefault(from));
        var count = Math.Min(reader.Intake.EntriesLeft(source.Node!, Now), directory?.Count - read ?? int.MaxValue);
        for (var at = read; at < read + count; at++) Offer(reader, directory?[at] ?? _invented++, source);
        reader.Intake.CountEntries(source.Node!, count);
        reader.Cursors[from] = read + count;
    }

    // Everybody begins with a manifest of each first node that is a week old. Each node signs one more at most.
    private void Offer(Member to, int id, GossipSource source)
    {
        var spread = id < Invented ? _spreads[id] : null;
        var isIntroduced = spread?.IsIntroduced == true && (source.IsTrusted || to.Id == 0);
        var held = new HeldNode(isIntroduced ? NodeTrust.Introduced : NodeTrust.Unknown,
            to.Held.Contains(id) ? 2 : id < _count ? 1 : null, Start.AddDays(-7));
        if (to.Intake.Offer(2, held, source, to.Strangers, Now) != Intake.Take) return;
        if (held is { Seq: null, Trust: NodeTrust.Unknown }) to.Strangers++;
        to.Held.Add(id);
        to.Directory.Add(id);
        spread?.Rounds.Add((_step - spread.Step + Honest - 1) / Honest);
    }

    private int[] NeighboursOf(int id) =>
        [.. new Neighbours([]).Candidates(_dialable.Except([$"{id}"]), _random).Select(int.Parse)];

    private static GossipSource Greeting { get; } = new(null);

    /// <summary>The way of one manifest.</summary>
    internal sealed record Spread(int Step, bool IsIntroduced)
    {
        /// <summary>For each node that has it, in order, the round in which it arrived.</summary>
        public List<int> Rounds { get; } = [];
    }

    private sealed record Member(int Id, int[] Neighbours)
    {
        public GossipIntake Intake { get; } = new();
        public HashSet<int> Held { get; } = [];
        public List<int> Directory { get; } = [];
        public Dictionary<int, int> Cursors { get; } = [];
        public int Strangers { get; set; }
    }
}
