using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Simulation;

/// <summary>The same checks in offices under SOLE.</summary>
public sealed class PolicyStoryTests
{
    [Fact, Slow]
    public Task A_story_passes_all_checks() => PlayAsync(ApprovalPolicy.Sole, Depth.Seed, count: 2);

    [Fact, Requires(Need.Deep)]
    public async Task Many_stories_pass_all_checks()
    {
        for (var first = 0; first < 100; first += 10)
            await PlayAsync(ApprovalPolicy.Sole, Depth.Seed + first, count: 10);
    }

    private static async Task PlayAsync(ApprovalPolicy policy, int firstSeed, int count)
    {
        await using var node = new SimulatedNode();

        var plays =
            await node.PlayAsync([.. Enumerable.Range(firstSeed, count).Select(seed => Story.Under(policy, seed))]);

        var failed = plays.FindAll(play => play.Failure is not null);
        Assert.True(failed is [], string.Join("\n\n", failed.Select(play => $"Seed {play.Played.Seed}\n{play}")));
    }
}
