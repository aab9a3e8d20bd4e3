namespace Growr.Hypercore.Tests.Simulation;

[Slow]
public sealed class SimulationTests
{
    [Fact]
    public void Whatever_wires_and_peers_do_every_wanted_block_arrives_and_nothing_unsigned_is_held()
    {
        var tally = new Tally();
        Worlds.Play(Depth.Pick(100, 200, 1000), seed => Play((ulong)seed, tally),
            until: played => tally.Blocks > 20 * played
                && tally is { Refused: > 0, Damaged: > 0, Conflicts: > 0, Reorgs: > 0, Cleared: > 0 },
            summary: tally.ToString);
    }

    private static void Play(ulong seed, Tally tally)
    {
        if (Failure(seed, tally, isTraced: false) is { } failure)
            Assert.Fail(Failure(seed, new Tally(), isTraced: true) ?? failure);
    }

    private static string? Failure(ulong seed, Tally tally, bool isTraced)
    {
        using var world = new World(seed, tally, isTraced);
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
