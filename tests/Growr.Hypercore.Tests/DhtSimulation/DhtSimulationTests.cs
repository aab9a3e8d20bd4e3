using Growr.Hypercore.Tests.Simulation;

namespace Growr.Hypercore.Tests.DhtSimulation;

[Slow]
public sealed class DhtSimulationTests
{
    [Fact]
    public void Whoever_comes_and_goes_and_lies_what_is_announced_is_found()
    {
        var tally = new DhtTally();
        Worlds.Play(Depth.Pick(10, 20, 1000), seed => Play((ulong)seed, tally),
            until: played => tally.Slept > 0 && tally.LookedUp >= 2 * played
                && tally is { NodesMost: >= 190, Liars: > 0, Cuts: > 0, Left: > 0, ReflectedMost: > 0, CameLate: > 0 },
            summary: tally.ToString);
    }

    private static void Play(ulong seed, DhtTally tally)
    {
        if (Failure(seed, tally, isTraced: false) is { } failure)
            Assert.Fail(Failure(seed, new DhtTally(), isTraced: true) ?? failure);
    }

    private static string? Failure(ulong seed, DhtTally tally, bool isTraced)
    {
        var world = new DhtWorld(seed, tally, isTraced);
        try
        {
            world.Run();
            return null;
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            return $"{(failure is SimulationException ? failure.Message : failure)}\n{world.Told}";
        }
    }
}
