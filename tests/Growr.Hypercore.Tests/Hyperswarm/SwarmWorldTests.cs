using System.Diagnostics;

namespace Growr.Hypercore.Tests.Hyperswarm;

/// <summary>Swarms whose owners do anything in any order, on networks that lose. A seed is a world.</summary>
public sealed class SwarmWorldTests
{
    [Fact]
    public void Whoever_searches_is_connected_once_to_everybody_who_announces_and_nothing_is_left_behind()
    {
        var (count, meetings, connections, started) = (Depth.Pick(15, 30, 150), 0, 0, Stopwatch.GetTimestamp());
        Worlds.Play(count, seed =>
        {
            var world = new SwarmWorld((ulong)seed);
            world.Run();
            (meetings, connections) = (meetings + world.Meetings, connections + world.Connections);
        });
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"simulation of swarms: {count} worlds, {connections} connections, {meetings} pairs that had to meet, {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");
        Assert.True(meetings > count);
    }
}
