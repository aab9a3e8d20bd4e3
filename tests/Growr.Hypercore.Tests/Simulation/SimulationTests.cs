using System.Diagnostics;

namespace Growr.Hypercore.Tests.Simulation;

public sealed class SimulationTests
{
    [Fact]
    public void Whatever_wires_and_peers_do_every_wanted_block_arrives_and_nothing_unsigned_is_held()
    {
        var (count, tally, watch) = (Depth.Pick(100, 200, 1000), new Tally(), Stopwatch.StartNew());
        Worlds.Play(count, seed =>
        {
            if (Failure((ulong)seed, tally, isTraced: false) is { } failure)
                Assert.Fail(Failure((ulong)seed, new Tally(), isTraced: true) ?? failure);
        });
        TestContext.Current.TestOutputHelper!.WriteLine($"simulation: {count} seeds, {watch.Elapsed.TotalSeconds:0} s: {tally}");
        Assert.True(
            tally.Blocks > 20 * count
            && tally is { Refused: > 0, Damaged: > 0, Conflicts: > 0, Reorgs: > 0, Cleared: > 0 },
            $"too little happened: {tally}");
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
