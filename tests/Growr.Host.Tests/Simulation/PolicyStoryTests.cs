using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Simulation;

/// <summary>The same checks in offices under SOLE.</summary>
public sealed class PolicyStoryTests
{
    [Fact, Slow]
    public async Task A_story_passes_all_checks()
    {
        await using var node = new SimulatedNode();

        var plays = await node.PlayAsync(
            Story.Under(ApprovalPolicy.Sole, Depth.Seed), Story.Under(ApprovalPolicy.Sole, Depth.Seed + 1));

        var failed = plays.FindAll(play => play.Failure is not null);
        Assert.True(failed is [], string.Join("\n\n", failed.Select(play => $"Seed {play.Played.Seed}\n{play}")));
    }
}
