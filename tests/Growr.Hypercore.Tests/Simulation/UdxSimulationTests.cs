using System.Diagnostics;

namespace Growr.Hypercore.Tests.Simulation;

public sealed class UdxSimulationTests
{
    [Fact]
    public void Whatever_wires_and_owners_do_all_bytes_arrive_in_order_or_both_ends_say_why_not()
    {
        var (count, tally, watch) = (Depth.Pick(100, 200, 1000), new UdxTally(), Stopwatch.StartNew());
        Worlds.Play(count, seed => new UdxWorld((ulong)seed, tally).Run());
        TestContext.Current.TestOutputHelper!.WriteLine($"simulation of udx: {count} seeds, {watch.Elapsed.TotalSeconds:0} s: {tally}");
        Assert.True(
            tally is { Lost: > 0, Twice: > 0, Broken: > 0, Moves: > 0, Stalls: > 0 } && tally.Ended > tally.Streams,
            $"too little happened: {tally}");
    }
}
