using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Simulation;

/// <summary>The same checks in offices with the two default approval policies.</summary>
public sealed class PolicyStoryTests
{
    [Theory, Slow]
    [InlineData(ApprovalPolicy.Sole)]
    [InlineData(ApprovalPolicy.Basic)]
    public Task A_story_passes_all_checks(ApprovalPolicy policy) => PlayAsync(policy, Depth.Seed, count: 2);

    [Theory, Requires(Need.Deep)]
    [InlineData(ApprovalPolicy.Sole)]
    [InlineData(ApprovalPolicy.Basic)]
    public async Task Many_stories_pass_all_checks(ApprovalPolicy policy)
    {
        for (var first = 0; first < 100; first += 10)
            await PlayAsync(policy, Depth.Seed + first, count: 10);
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
