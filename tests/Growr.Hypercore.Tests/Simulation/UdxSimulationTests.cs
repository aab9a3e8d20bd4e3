namespace Growr.Hypercore.Tests.Simulation;

public sealed class UdxSimulationTests
{
    [Fact]
    public void Whatever_wires_and_owners_do_all_bytes_arrive_in_order_or_both_ends_say_why_not()
    {
        var tally = new UdxTally();
        Worlds.Play(Depth.Pick(100, 200, 1000), seed => new UdxWorld((ulong)seed, tally).Run(),
            until: _ => tally.Ended > tally.Streams
                && tally is { Lost: > 0, Twice: > 0, Broken: > 0, Moves: > 0, Stalls: > 0 },
            summary: tally.ToString);
    }
}
