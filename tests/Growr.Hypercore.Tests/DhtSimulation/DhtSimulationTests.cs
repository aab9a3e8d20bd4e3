using System.Diagnostics;
using System.Globalization;
using Growr.Hypercore.Tests.Simulation;

namespace Growr.Hypercore.Tests.DhtSimulation;

public sealed class DhtSimulationTests
{
    [Fact]
    public void Whoever_comes_and_goes_and_lies_what_is_announced_is_found()
    {
        var (count, tally, watch) = (Depth.Pick(10, 20, 1000), new DhtTally(), Stopwatch.StartNew());
        Worlds.Play(count, seed =>
        {
            if (Failure((ulong)seed, tally, isTraced: false) is { } failure)
                Assert.Fail(Failure((ulong)seed, new DhtTally(), isTraced: true) ?? failure);
        });
        TestContext.Current.TestOutputHelper!.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"simulation of the hash table: {count} seeds of 200 nodes, {watch.Elapsed.TotalSeconds:0} s: {tally}"));
        Assert.True(
            tally is { NodesMost: >= 190, Liars: > 0, Cuts: > 0, Left: > 0, ReflectedMost: > 0, CameLate: > 0 }
            && tally.Slept > 0 && tally.LookedUp >= 2 * count, $"too little happened: {tally}");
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
