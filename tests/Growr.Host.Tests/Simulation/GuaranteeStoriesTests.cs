using System.Collections.Concurrent;
using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Simulation;

public sealed class GuaranteeStoriesTests
{
    private const int PerNode = 10, EnoughForAll = 100;

    private static readonly string[] Happenings =
    [
        "ask the guarantors", "pledge for", " pays ", "At a meeting", "tops up", "bounce.", "comes back",
        "after her refund", " back.", "write off", "release guarantor", "forgives", "owes back", "her savings",
        "repays that loan", "joins the loan", "in the place of", "Lists add",
    ];

    [Fact, Slow]
    public async Task Guarantors_are_asked_pay_and_are_paid_back_in_two_offices_that_agree()
    {
        var stories = new ConcurrentBag<(int Seed, string Told, bool HasFailed)>();
        await Parallel.ForEachAsync(Story.Seeds(Depth.Pick(5, PerNode, 500)).Chunk(PerNode), async (seeds, _) =>
        {
            await using var node = new SimulatedNode();
            foreach (var (seed, play) in seeds.Zip(await node.PlayAsync([.. seeds.Select(StoryOf)])))
            {
                stories.Add((seed, $"{play}", play.Failure is not null));
                if (play.Failure is not null)
                    Say($"seed {seed} has failed\n{play}");
            }
            Say($"{stories.Count} stories had {stories.Count(story => story.HasFailed)} failures");
        });

        var seen = Happenings.ToDictionary(words => words,
            words => stories.Count(story => story.Told.Contains(words, StringComparison.Ordinal)));
        Say(string.Join(", ", seen.Select(happening => $"{happening.Value} with \"{happening.Key.Trim()}\"")));
        Assert.Empty(stories.Where(story => story.HasFailed).Select(story => story.Seed));
        Assert.DoesNotContain(seen.Take(stories.Count < EnoughForAll ? 1 : seen.Count),
            happening => happening.Value == 0);
    }

    // A demand is first possible on 15 February, so five visits follow it.
    private static Story StoryOf(int seed) => new(seed,
    [
        new(new(2027, 1, 2), Move.Of(GuaranteeMoves.LendAsync), seed),
        new(new(2027, 2, 15), Move.Of(SecurityMoves.ImportAsync), seed),
        new(new(2027, 3, 16), Move.Of(OfficeMoves.CloseMonthAsync), seed),
    ])
    { EndsWithRefusals = true, Policy = seed % 2 == 0 ? ApprovalPolicy.Sole : ApprovalPolicy.Strict };

    private static void Say(string line) =>
        TestContext.Current.TestOutputHelper!.WriteLine($"simulation of guarantees: {line}");
}
