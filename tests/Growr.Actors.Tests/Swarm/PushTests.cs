using Akka.Actor;
using Growr.Actors.Swarm;
using Growr.Actors.Tests.Feeds;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Swarm;

public sealed class PushTests
{
    [Fact]
    public async Task Blocks_are_pushed_to_peers_that_allow_it_and_to_no_others()
    {
        await using var server = await SwarmNode.StartAsync("server");
        await using var open = await SwarmNode.StartAsync("open", settings => settings with { AllowPush = true });
        await using var closed = await SwarmNode.StartAsync("closed");
        var written = await server.Write("book", isShared: true, "zero", "one");
        var (taken, left) = (await FollowAsync(open, server, written), await FollowAsync(closed, server, written));

        await server.Append(written, "two", "three");
        server.Swarm.Tell(new SwarmCommands.PushBlocks(written.Key, 2, 4));
        await Wait.UntilAsync(() => taken.HasBlock(2) && taken.HasBlock(3));
        Assert.Equal("three", taken.Block(3));
        Assert.False(taken.HasBlock(1));

        // Messages to a peer keep their order: what was pushed to it would be there before what it asks for now.
        await closed.Swarm.Ask<SwarmReplies.BlockFetched>(new SwarmCommands.FetchBlock(written.Key, Guid.Empty, 0), SwarmNode.Within);
        Assert.False(left.HasBlock(2) || left.HasBlock(3));
    }

    private static async Task<ICoreReader> FollowAsync(SwarmNode reader, SwarmNode server, ICoreReader written)
    {
        var copy = await reader.Follow(written.Key, isSparse: true);
        reader.Dial(server.Endpoint);
        await Wait.UntilAsync(() => copy.Head.LengthBlocks == 2);
        return copy;
    }
}
