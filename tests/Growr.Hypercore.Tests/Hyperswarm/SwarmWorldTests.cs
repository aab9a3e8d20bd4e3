namespace Growr.Hypercore.Tests.Hyperswarm;

/// <summary>Swarms whose owners do anything in any order, on networks that lose. A seed is a world.</summary>
[Slow]
public sealed class SwarmWorldTests
{
    [Fact]
    public void Whoever_searches_is_connected_once_to_everybody_who_announces_and_nothing_is_left_behind()
    {
        var (meetings, connections) = (0, 0);
        Worlds.Play(Depth.Pick(15, 30, 150), seed =>
        {
            var world = new SwarmWorld((ulong)seed);
            world.Run();
            (meetings, connections) = (meetings + world.Meetings, connections + world.Connections);
        }, until: played => meetings > played, summary: () => $"{connections} connections, {meetings} needed");
    }
}
