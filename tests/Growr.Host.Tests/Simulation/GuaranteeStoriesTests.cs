namespace Growr.Host.Tests.Simulation;

public sealed class GuaranteeStoriesTests
{
    [Fact, Slow]
    public async Task Guarantors_are_asked_pay_and_are_paid_back_in_two_offices_that_agree()
    {
        await using var node = new SimulatedNode();
        var plays = await node.PlayAsync([.. Enumerable.Range(1, 3).Select(StoryOf)]);

        var told = string.Join("\n\n", plays);
        Assert.True(plays.TrueForAll(play => play.Failure is null), told);
        Assert.All(["ask the guarantors", "Guarantor 1 pays", " back.", "bounce.", "release guarantor", "forgives"],
            words => Assert.True(told.Contains(words, StringComparison.Ordinal), $"{words}\n{told}"));
    }

    private static Story StoryOf(int seed) => new(seed,
    [
        new(new(2027, 1, 2), Move.Of(GuaranteeMoves.LendAsync), seed),
        new(new(2027, 1, 2), Move.Of(GuaranteeMoves.LendAsync), seed + 100),
        new(new(2027, 4, 2), Move.Of(OfficeMoves.CloseMonthAsync), seed),
        new(new(2027, 6, 25), Move.Of(OfficeMoves.CloseMonthAsync), seed),
    ]);
}
