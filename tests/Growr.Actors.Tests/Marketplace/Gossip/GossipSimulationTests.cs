namespace Growr.Actors.Tests.Marketplace.Gossip;

/// <summary>With -showLiveOutput it prints how many rounds a renewal needs to reach all nodes.</summary>
[Slow]
public sealed class GossipSimulationTests
{
    [Theory]
    [InlineData(100, false)]
    [InlineData(100, true)]
    [InlineData(1_000, false)]
    [InlineData(1_000, true)]
    public void Nodes_agree_within_six_rounds_also_under_a_flood(int nodes, bool isFlood) =>
        Assert.InRange(Play(nodes, isFlood, worlds: Depth.Pick(1, 3, 10)).All, 1, 6);

    [Theory, Requires(Need.Deep)]
    [InlineData(false)]
    [InlineData(true)]
    public void In_a_larger_network_nearly_all_do(bool isFlood) =>
        Assert.InRange(Play(10_000, isFlood, worlds: 1).Most, 1, 6);

    /// <returns>The most rounds that a renewal took to reach 99 % of the honest nodes, and all.</returns>
    private static (int Most, int All) Play(int nodes, bool isFlood, int worlds)
    {
        var (most, all, newcomers) = (new List<int>(), new List<int>(), new List<double>());
        for (var seed = Depth.Seed; seed < Depth.Seed + worlds; seed++)
        {
            var world = new GossipWorld(nodes, isFlood, seed);
            var changes = Enumerable.Range(0, 20).Select(_ =>
            {
                world.PlayRound();
                return (Renewal: world.Renew(), Introduced: world.Arrive(true), Stranger: world.Arrive(false));
            }).ToList();
            for (var round = 0; round < 13; round++) world.PlayRound();

            Assert.All(changes, one => Assert.Equal(world.Honest, one.Renewal.Rounds.Count));
            Assert.All(changes, one => Assert.Equal(world.Honest, one.Introduced.Rounds.Count));
            most.AddRange(changes.Select(one => one.Renewal.Rounds[(world.Honest * 99 - 1) / 100]));
            all.AddRange(changes.Select(one => one.Renewal.Rounds[^1]));
            newcomers.AddRange(changes.Select(one => 100.0 * one.Stranger.Rounds.Count / world.Honest));
        }
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{nodes} nodes, {(isFlood ? "flood" : "quiet")}: rounds to 99 % {Both(most)}; to all {Both(all)}; "
            + $"newcomers without an introduction reach {newcomers.Average():0.#} %");
        return (most.Max(), all.Max());
    }

    private static string Both(List<int> rounds) =>
        $"median {rounds.Order().ElementAt(rounds.Count / 2)}, worst {rounds.Max()}";
}
