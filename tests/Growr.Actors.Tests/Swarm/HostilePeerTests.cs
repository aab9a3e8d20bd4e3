using Akka.Actor;
using Growr.Actors.Swarm;
using Growr.Hypercore;

namespace Growr.Actors.Tests.Swarm;

/// <summary>Peers met in the DHT that do what no honest one does: they lose their own connection, and others go on.</summary>
[Slow]
public sealed class HostilePeerTests
{
    [Fact]
    public async Task A_peer_that_sends_garbage_loses_its_own_connection_only()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync("server");
        await using var reader = await dht.JoinAsync("reader");
        using var cheat = await DhtProbe.StartAsync("cheat", dht.Bootstrap);
        var written = await server.Write("book", isShared: true, "one");
        await server.AnnounceAsync(written.Key);
        await reader.Follow(written.Key, isShared: false);
        await reader.HearDownloaded(1);
        await server.Hear<SwarmEvents.PeerConnected>();

        var garbage = await cheat.OpenAsync(await server.KeyAsync());
        Assert.NotNull(garbage);
        await garbage.Output.WriteAsync("GET / HTTP/1.1\r\n\r\n"u8.ToArray());
        var gone = await server.Hear<SwarmEvents.PeerGone>();
        Assert.Equal(new PeerEnding.Violated(Violation.FrameTooLarge), gone.Ending);
        await garbage.Closed.WaitAsync(SwarmNode.Within);
        await server.Append(written, "two");
        await reader.HearDownloaded(2);
    }

    [Fact]
    public async Task A_peer_that_opens_channels_without_end_loses_its_connection_and_its_welcome_while_others_go_on()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync("server");
        await using var reader = await dht.JoinAsync("reader");
        using var cheat = await DhtProbe.StartAsync("cheat", dht.Bootstrap);
        var written = await server.Write("book", isShared: true, "one");
        await server.AnnounceAsync(written.Key);
        await reader.Follow(written.Key, isShared: false);
        await reader.HearDownloaded(1);
        await server.Hear<SwarmEvents.PeerConnected>();

        var flood = await cheat.SayAsync(await server.KeyAsync(), Enumerable.Range(1, ProtocolLimits.MuxChannelIdsMax + 1).Select(Open));
        Assert.NotNull(flood);
        Assert.Equal(new PeerEnding.Violated(Violation.TooManyChannels), (await server.Hear<SwarmEvents.PeerGone>()).Ending);
        await flood.Closed.WaitAsync(SwarmNode.Within);
        Assert.Null(await cheat.OpenAsync(await server.KeyAsync()));
        await server.Append(written, "two");
        await reader.HearDownloaded(2);

        static byte[] Open(int id)
        {
            byte[] number = [0xfe, (byte)id, (byte)(id >> 8), (byte)(id >> 16), 0];
            return [0, 1, .. number, 15, .. "hypercore/alpha"u8, 32, .. number, .. new byte[27], 0, .. new byte[32]];
        }
    }

    [Fact]
    public async Task A_peer_that_sends_a_forged_block_is_banned_by_its_key()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var forger = await dht.JoinAsync(
            "forger", changeSwarm: settings => settings with { Published = new ForgingCatalog(settings.Published) });
        await using var reader = await dht.JoinAsync("reader", discovery => discovery with { IsReachableByKey = true });
        var written = await forger.Write("book", isShared: true, "one", "two");
        await forger.AnnounceAsync(written.Key);
        var copy = await reader.Follow(written.Key, isShared: false);
        Assert.Equal(new PeerEnding.Violated(Violation.WrongHash), (await reader.Hear<SwarmEvents.PeerGone>()).Ending);
        Assert.False(copy.HasBlock(1));

        await forger.Hear<SwarmEvents.PeerGone>();
        forger.Swarm.Tell(new SwarmCommands.DialKey(await reader.KeyAsync()));
        await forger.Hear<SwarmEvents.PeerNotReached>();
    }
}
