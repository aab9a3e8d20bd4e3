using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;

namespace Growr.Actors.Tests.Marketplace.Gossip;

public sealed class GossipRulesTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 4, 9, 0, 0, TimeSpan.Zero);
    private static readonly GossipSource Neighbour = new("a");

    private readonly GossipIntake _intake = new();

    [Fact]
    public void Each_neighbour_brings_250_strangers_a_day() =>
        Assert.Equal([250, 0, 250, 250], [Flood(Neighbour), Flood(Neighbour), Flood(new("b")), Flood(Neighbour, 1)]);

    [Fact]
    public void Greetings_bring_8_from_one_block_and_250_in_all()
    {
        var taken = Enumerable.Range(0, 100).Select(block => Flood(new(null) { Block = $"{block}" })).ToList();

        Assert.Equal((8, 250), (taken.Max(), taken.Sum()));
    }

    [Fact]
    public void Changing_neighbours_gains_little_and_takes_nothing_from_a_trusted_node()
    {
        Assert.Equal(2_000, Enumerable.Range(0, 50).Sum(node => Flood(new($"{node}"))));
        Assert.Equal(250, Flood(Neighbour with { IsTrusted = true }));
    }

    [Fact]
    public void The_first_reading_of_a_joined_node_is_limited_only_by_the_table() =>
        Assert.Equal(20_000, Flood(Neighbour with { IsFirstReading = true }, count: 100_000));

    [Theory]
    [InlineData(NodeTrust.Unknown, 1L, 6.0, false, Intake.Take)]
    [InlineData(NodeTrust.Unknown, 1L, 5.9, false, Intake.OverLimit)]
    [InlineData(NodeTrust.Unknown, null, 9.0, false, Intake.OverLimit)]
    [InlineData(NodeTrust.Unknown, null, 0.0, true, Intake.Take)]
    [InlineData(NodeTrust.Introduced, null, 0.0, false, Intake.Take)]
    [InlineData(NodeTrust.Trusted, 1L, 0.0, false, Intake.Take)]
    [InlineData(NodeTrust.Trusted, 2L, 9.0, false, Intake.Known)]
    [InlineData(NodeTrust.Trusted, 3L, 9.0, false, Intake.Known)]
    [InlineData(NodeTrust.Blocked, 1L, 9.0, true, Intake.Blocked)]
    public void After_a_flood_renewals_and_chosen_nodes_still_arrive(
        NodeTrust trust, long? seq, double ageDays, bool isNeeded, Intake expected)
    {
        Flood(Neighbour);

        var held = new HeldNode(trust, seq, Now.AddDays(-ageDays), isNeeded);
        Assert.Equal(expected, _intake.Offer(2, held, Neighbour, GossipIntake.StrangersMax, Now));
    }

    [Theory]
    [InlineData("ab:7", 7)]
    [InlineData("ab:9", 9)]
    [InlineData("ab:10", 0)]
    [InlineData("cd:7", 0)]
    [InlineData("ab:-1", 0)]
    [InlineData("", 0)]
    public void A_cursor_that_is_unknown_or_too_high_starts_from_the_beginning(string cursor, long expected) =>
        Assert.Equal(expected, new DirectoryCursor("ab", 9).Resume(cursor));

    [Fact]
    public void There_are_four_neighbours_and_one_in_each_block()
    {
        var neighbours = new Neighbours([]);
        (string, string?)[] met = [("a", "x"), ("b", "x"), ("c", "y"), ("d", null), ("e", null), ("f", "z")];
        foreach (var (did, block) in met) neighbours.Reached(did, block, Now);

        Assert.Equal(["a", "c", "d", "e"], neighbours.All.Select(one => one.Did));
    }

    [Fact]
    public void A_neighbour_goes_after_three_failures_in_a_row()
    {
        var neighbours = new Neighbours([new("a", Now, Failures: 2), new("b", Now, Failures: 2)]);
        neighbours.Reached("a", null, Now);
        foreach (var did in (string[])["a", "a", "b"]) neighbours.Missed(did);

        Assert.Equal("a", Assert.Single(neighbours.All).Did);
    }

    [Fact]
    public void Each_week_the_oldest_neighbour_makes_room()
    {
        var neighbours = new Neighbours([new("b", Now), new("a", Now.AddDays(-30)), new("c", Now), new("d", Now)]);
        neighbours.Rotate(Now.AddDays(6));
        Assert.Equal(0, neighbours.Missing);

        neighbours.Rotate(Now.AddDays(7));
        neighbours.Rotate(Now.AddDays(7));
        Assert.Equal(["b", "c", "d"], neighbours.All.Select(one => one.Did));
    }

    [Fact]
    public void A_visit_without_news_doubles_the_pause_up_to_twelve_rounds_and_a_new_manifest_ends_it()
    {
        var (plan, rounds) = (new VisitPlan(), new List<int>());
        for (var round = 0; round <= 42; round++)
        {
            plan.NextRound();
            if (plan.Take([("a", round < 40 ? 1 : 2)]) is []) continue;
            rounds.Add(round);
            plan.Visited("a", hadNews: round >= 40);
        }

        Assert.Equal([0, 2, 6, 14, 26, 38, 40, 41, 42], rounds);
    }

    [Fact]
    public void A_round_makes_32_visits_with_the_longest_overdue_first_and_none_to_a_node_that_still_answers()
    {
        var (plan, nodes) = (new VisitPlan(), Enumerable.Range(0, 50).Select(at => ($"{at}", 1L)).ToList());
        plan.NextRound();
        foreach (var did in plan.Take(nodes).Skip(1)) plan.Visited(did, hadNews: true);
        Assert.Empty(plan.Take(nodes));

        plan.NextRound();
        Assert.Equal([.. Enumerable.Range(32, 18), .. Enumerable.Range(1, 14)], plan.Take(nodes).Select(int.Parse));
    }

    [Theory]
    [InlineData(WatchedNodes.Trusted, "introduced lender trusted")]
    [InlineData(WatchedNodes.Named, "introduced lender named trusted")]
    [InlineData(WatchedNodes.All, "introduced lender named stranger trusted")]
    public void The_operator_chooses_who_is_watched(WatchedNodes whom, string expected)
    {
        WatchCandidate[] nodes =
        [
            new("stranger", NodeTrust.Unknown, 1), new("named", NodeTrust.Unknown, 1, HasDomain: true),
            new("introduced", NodeTrust.Introduced, 1), new("trusted", NodeTrust.Trusted, 1),
            new("lender", NodeTrust.Unknown, 1, HasOurMoney: true), new("blocked", NodeTrust.Blocked, 1, 1, true),
        ];

        Assert.Equal(expected, string.Join(' ', Watchlist.Choose(nodes, whom).Order()));
    }

    [Fact]
    public void Of_too_many_organizations_the_trusted_come_first_and_a_new_stranger_displaces_nobody()
    {
        var strangers = Enumerable.Range(0, 20)
            .Select(at => new WatchCandidate($"{at}", NodeTrust.Unknown, 1_000, 1_000, IsWatched: at >= 10));

        var chosen = Watchlist.Choose([.. strangers, new("99", NodeTrust.Trusted, 1)], WatchedNodes.All);

        Assert.Equal([.. Enumerable.Range(10, 9), 99], chosen.Select(int.Parse).Order());
    }

    [Fact]
    public void Organizations_that_are_only_claimed_keep_nobody_out()
    {
        var claiming = Enumerable.Range(0, 10)
            .Select(at => new WatchCandidate($"{at}", NodeTrust.Unknown, 1_000, IsWatched: true));

        Assert.Contains("new", Watchlist.Choose([.. claiming, new("new", NodeTrust.Unknown, 1)], WatchedNodes.All));
    }

    private int Flood(GossipSource source, int day = 0, int count = 1_000)
    {
        var taken = 0;
        for (var left = count; left > 0; left--)
            if (_intake.Offer(1, default, source, taken, Now.AddDays(day)) == Intake.Take) taken++;
        return taken;
    }
}
