using Growr.Node.Running;

namespace Growr.Host.Tests.Simulation;

/// <summary>Leaves steps out of a failed story for as long as it still fails in the same way.</summary>
internal static class Shortening
{
    public static async Task<Play> OfAsync(Play failed)
    {
        var shortest = failed;
        await OfAsync(failed.Played, async story =>
        {
            await using var node = new SimulatedNode();
            var play = (await node.PlayAsync(story))[0];
            return KindOf(play) == KindOf(failed) ? (shortest = play).Played : null;
        });
        return shortest;
    }

    /// <param name="story">A story that fails.</param>
    /// <param name="replay">Gives the steps that were played up to the failure, or null without one.</param>
    /// <returns>A story from which no single step can be left out.</returns>
    public static async Task<Story> OfAsync(Story story, Func<Story, Task<Story?>> replay)
    {
        for (var size = story.Steps.Count; ;)
        {
            var before = story.Steps.Count;
            size = Math.Max(1, Math.Min(size, before) / 2);
            for (var end = before; end >= size; end = Math.Min(end - size, story.Steps.Count))
                story = await replay(story with { Steps = story.Steps.RemoveRange(end - size, size) }) ?? story;
            if (size == 1 && story.Steps.Count == before)
                return story;
        }
    }

    private static string? KindOf(Play play) => play.Failure switch
    {
        FailedCheckException failed => failed.Check,
        RefusedError refused => refused.Refusal.Code,
        var other => other?.GetType().Name,
    };
}
