using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Growr.Actors.Swarm;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Udx;
using static Growr.Actors.Tests.Feeds.Commits;

namespace Growr.Actors.Tests.Swarm;

public sealed class DiscoveryTests
{
    [Fact]
    public async Task A_core_is_found_by_its_key_alone_and_its_later_appends_arrive()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync("server");
        await using var reader = await dht.JoinAsync("reader");
        var written = await server.Write("book", isShared: true, "one", "two", "three");
        server.Swarm.Tell(new SwarmCommands.Announce(written.Key));
        await server.Hear<SwarmEvents.Announced>(news => news.CoreKey == written.Key);

        var copy = await reader.Follow(written.Key, isShared: false);
        await reader.Hear<SwarmEvents.PeerFound>(news => news.CoreKey == written.Key);
        await reader.HearDownloaded(3);
        Assert.Equal("three", copy.Block(2));

        await server.Append(written, "four");
        await reader.HearDownloaded(4);
        Assert.Equal("four", copy.Block(3));
    }

    [Fact]
    public async Task Two_readers_that_share_their_copies_find_each_other_when_the_writer_is_gone()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var first = await dht.JoinAsync("first");
        var key = await CopyAndLoseAsync(dht, first);
        await using var second = await dht.JoinAsync("second");
        var copy = await second.Follow(key);
        await second.HearDownloaded(2);
        Assert.Equal("two", copy.Block(1));
    }

    [Fact, Slow]
    public async Task A_writer_that_crashed_and_is_back_is_found_again()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var reader = await dht.JoinAsync("reader");
        await using var server = await dht.JoinAsync("server");
        var written = await server.Write("book", isShared: true, "one", "two");
        server.Swarm.Tell(new SwarmCommands.Announce(written.Key));
        await server.Hear<SwarmEvents.Announced>();
        var copy = await reader.Follow(written.Key, isShared: false);
        await reader.HearDownloaded(2);

        // No word to anybody: what it announced stays in the DHT.
        server.System.Stop(server.Swarm);
        await reader.Hear<SwarmEvents.PeerGone>();
        await using var again = await dht.JoinAsync("server", sameKeysAs: server);
        var rewritten = await again.Write("book", isShared: true, "one", "two", "three");
        Assert.Equal(written.Key, rewritten.Key);
        again.Swarm.Tell(new SwarmCommands.Announce(rewritten.Key));
        await reader.HearDownloaded(3);
        Assert.Equal("three", copy.Block(2));
    }

    [Fact, Slow]
    public async Task A_node_stops_although_nobody_of_the_DHT_answers()
    {
        var dht = await LoopbackDht.StartAsync();
        var server = await dht.JoinAsync("server");
        await AnnounceAsync(server);
        dht.Dispose();
        await server.DisposeAsync().AsTask().WaitAsync(SwarmNode.Within);
    }

    [Fact, Slow]
    public async Task Nodes_that_begin_before_their_bootstrap_node_find_each_other_once_it_is_there_and_they_look_again()
    {
        // Silent, and nobody else gets the port until there is a node.
        using var nobody = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var at = (IPEndPoint)nobody.Client.LocalEndPoint!;
        var alone = new DiscoverySettings { Bootstrap = [at] };
        await using var server = await SwarmNode.StartAsync("server", settings => settings with { ListenOn = null, Discovery = alone });
        await using var reader = await SwarmNode.StartAsync("reader", settings => settings with { ListenOn = null, Discovery = alone });
        var written = await server.Write("book", isShared: true, "one");
        server.Swarm.Tell(new SwarmCommands.Announce(written.Key));
        await reader.Follow(written.Key, isShared: false);
        Assert.Equal(0, (await reader.Hear<SwarmEvents.DiscoveryReady>()).Nodes);
        Assert.False((await reader.Hear<SwarmEvents.SearchFinished>()).IsDone);

        nobody.Dispose();
        using var node = await DhtBootstrapNode.StartAsync(at, null, [], TimeProvider.System);
        server.Swarm.Tell(new SwarmCommands.RefreshDiscovery());
        await server.Hear<SwarmEvents.Announced>();
        reader.Swarm.Tell(new SwarmCommands.RefreshDiscovery());
        await reader.HearDownloaded(1);
    }

    [Fact, Slow]
    public async Task A_machine_that_is_in_another_network_announces_anew()
    {
        using var dht = await LoopbackDht.StartAsync();
        var networks = new MovingNetworks();
        await using var server = await dht.JoinAsync("server", discovery => discovery with { Networks = networks });
        var written = await server.Write("book", isShared: true, "one");
        await AnnounceAsync(server, written.Key);

        networks.Move();
        await server.Hear<SwarmEvents.Announced>();
        server.System.Stop(server.Swarm);
        await networks.Unwatched.WaitAsync(SwarmNode.Within, TestContext.Current.CancellationToken);
    }

    [Fact, Slow]
    public async Task A_banned_peer_loses_its_connection_and_is_not_let_in_again()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync("server", discovery => discovery with { IsReachableByKey = true });
        await server.Hear<SwarmEvents.NodeFindable>();
        using var peer = await DhtProbe.StartAsync("peer", dht.Bootstrap);
        var connection = await peer.ConnectAsync(await server.KeyAsync());
        Assert.NotNull(connection);
        await server.Hear<SwarmEvents.PeerConnected>();
        server.Swarm.Tell(new SwarmCommands.Ban(peer.Keys.PublicKey));
        Assert.Equal(new PeerEnding.ClosedByUs(), (await server.Hear<SwarmEvents.PeerGone>()).Ending);
        await connection.Closed.WaitAsync(SwarmNode.Within);
        Assert.Null(await peer.ConnectAsync(await server.KeyAsync()));
    }

    [Fact]
    public async Task A_peer_is_dialled_by_its_key_and_hung_up()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync("server", discovery => discovery with { IsReachableByKey = true });
        await server.Hear<SwarmEvents.NodeFindable>();
        await using var reader = await dht.JoinAsync("reader");
        var key = await server.KeyAsync();
        reader.Swarm.Tell(new SwarmCommands.DialKey(key));
        Assert.Equal(key, (await reader.Hear<SwarmEvents.PeerConnected>()).PeerKey);
        await server.Hear<SwarmEvents.PeerConnected>();
        reader.Swarm.Tell(new SwarmCommands.HangUpKey(key));
        Assert.Equal(new PeerEnding.ClosedByPeer(), (await server.Hear<SwarmEvents.PeerGone>()).Ending);
    }

    [Fact]
    public async Task A_key_nobody_has_is_told_with_what_was_tried()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var reader = await dht.JoinAsync("reader");
        using var nobody = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        reader.Swarm.Tell(new SwarmCommands.DialKey(nobody.PublicKey));
        var failed = await reader.Hear<SwarmEvents.PeerNotReached>();
        Assert.Equal((nobody.PublicKey, "No node of the DHT knows the peer. It may be "
            + "offline."), (failed.PeerKey, failed.Message));
    }

    [Fact]
    public async Task A_search_tells_how_many_nodes_were_asked_though_nobody_has_the_core()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var reader = await dht.JoinAsync("reader");
        var key = new CoreKey(Blake2b.Hash256(Bytes("nobody's").Span).Span);
        Assert.Equal(3, (await reader.Hear<SwarmEvents.DiscoveryReady>()).Nodes);
        await reader.Follow(key, isShared: false);
        var finished = await reader.Hear<SwarmEvents.SearchFinished>();
        Assert.Equal(new SwarmEvents.SearchFinished(key, 3, IsDone: true), finished);
    }

    [Fact, Slow]
    public async Task What_is_suspended_is_not_announced_and_has_no_connections_until_it_is_resumed()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync("server");
        await using var reader = await dht.JoinAsync("reader");
        var written = await server.Write("book", isShared: true, "one");
        server.Swarm.Tell(new SwarmCommands.Announce(written.Key));
        await server.Hear<SwarmEvents.Announced>();
        await reader.Follow(written.Key, isShared: false);
        await reader.HearDownloaded(1);

        server.Swarm.Tell(new SwarmCommands.SuspendDiscovery());
        Assert.Equal(new PeerEnding.ClosedByPeer(), (await reader.Hear<SwarmEvents.PeerGone>()).Ending);
        Assert.True((await server.DiscoveryAsync()).Status.IsSuspended);
        await server.Append(written, "two");
        server.Swarm.Tell(new SwarmCommands.ResumeDiscovery());
        await server.Hear<SwarmEvents.Announced>();
        await reader.HearDownloaded(2);
    }

    [Fact]
    public async Task A_node_that_stops_takes_its_announces_back()
    {
        using var dht = await LoopbackDht.StartAsync();
        using var probe = await DhtProbe.StartAsync("probe", dht.Bootstrap);
        var server = await dht.JoinAsync("server");
        var (topic, key) = await AnnounceAsync(server);
        Assert.Equal([key], await probe.LookupAsync(topic));
        await server.DisposeAsync();
        Assert.Empty(await probe.LookupAsync(topic));
    }

    [Fact]
    public async Task An_announce_is_taken_back_when_it_is_not_wanted_any_more()
    {
        using var dht = await LoopbackDht.StartAsync();
        using var probe = await DhtProbe.StartAsync("probe", dht.Bootstrap);
        await using var server = await dht.JoinAsync("server");
        var written = await server.Write("book", isShared: true, "one");
        var (topic, key) = await AnnounceAsync(server, written.Key);
        Assert.Equal([key], await probe.LookupAsync(topic));
        server.Swarm.Tell(new SwarmCommands.StopAnnouncing(written.Key));
        await server.Hear<SwarmEvents.Unannounced>(news => news.CoreKey == written.Key);
        Assert.Empty(await probe.LookupAsync(topic));
    }

    [Fact, Slow]
    public async Task Discovery_that_failed_starts_again_and_knows_what_is_wanted()
    {
        var nonces = new FaultyNonces();
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync("server", changeSwarm: settings => settings with { Nonces = nonces });
        await using var reader = await dht.JoinAsync("reader");
        var written = await server.Write("book", isShared: true, "one");
        await AnnounceAsync(server, written.Key);
        await reader.Follow(written.Key, isShared: false);
        await reader.HearDownloaded(1);

        nonces.FailOnce();
        server.Swarm.Tell(new SwarmCommands.RefreshDiscovery());
        Assert.Equal("no randomness is left", (await server.Hear<SwarmEvents.DiscoveryFailed>()).Message);
        await reader.Hear<SwarmEvents.PeerGone>();
        await server.Hear<SwarmEvents.Announced>(news => news.CoreKey == written.Key);
        await server.Append(written, "two");
        await reader.HearDownloaded(2);
    }

    [Fact]
    public async Task A_port_that_is_taken_is_told_and_tried_again()
    {
        using var dht = await LoopbackDht.StartAsync(nodes: 1);
        using var taken = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var at = (IPEndPoint)taken.Client.LocalEndPoint!;
        await using var node = await dht.JoinAsync("node", discovery => discovery with { Listen = at });
        Assert.NotEmpty((await node.Hear<SwarmEvents.DiscoveryFailed>()).Message);
        taken.Dispose();
        Assert.Equal(at, (await node.Hear<SwarmEvents.DiscoveryReady>()).Endpoint);
        Assert.Equal(at, (await node.DiscoveryAsync()).Endpoint);
    }

    [Fact]
    public async Task A_node_that_has_as_many_connections_as_it_may_takes_no_more()
    {
        using var dht = await LoopbackDht.StartAsync();
        await using var server = await dht.JoinAsync(
            "server", discovery => discovery with { IsReachableByKey = true }, settings => settings with { ConnectionsMax = 1 });
        await server.Hear<SwarmEvents.NodeFindable>();
        using var first = await DhtProbe.StartAsync("first", dht.Bootstrap);
        using var second = await DhtProbe.StartAsync("second", dht.Bootstrap);
        var key = await server.KeyAsync();
        var kept = await first.ConnectAsync(key);
        Assert.NotNull(kept);
        await server.Hear<SwarmEvents.PeerConnected>();
        var refused = await second.ConnectAsync(key);
        Assert.NotNull(refused);
        Assert.Equal(UdxCloseReason.Reset, await refused.Closed.WaitAsync(SwarmNode.Within));
        Assert.False(kept.Closed.IsCompleted);
    }

    [Fact]
    public async Task A_node_others_begin_with_can_relay_under_a_key()
    {
        using var relay = KeyPair.FromSeed(Blake2b.Hash256(Bytes("relay").Span).Span);
        using var node = await DhtBootstrapNode.StartAsync(new IPEndPoint(IPAddress.Loopback, 0), null, [], TimeProvider.System, relay);
        using var peer = await DhtProbe.StartAsync("peer", [node.Address]);
        Assert.NotNull(await peer.ConnectAsync(relay.PublicKey));
    }

    [Fact]
    public async Task Without_discovery_its_commands_are_answered_with_why()
    {
        await using var node = await SwarmNode.StartAsync("node");
        var key = new CoreKey(new byte[Bytes32.Size]);
        foreach (var command in new SwarmCommands.DiscoveryCommand[] { new SwarmCommands.Announce(key), new SwarmCommands.GetDiscovery() })
            Assert.Equal(
                "This node is not configured to find peers in the DHT.",
                (await node.Swarm.Ask<SwarmReplies.NoDiscovery>(command, SwarmNode.Within)).Message);
    }

    [Theory]
    [InlineData("[::1]:7", "127.0.0.1:0", null, "[::1]:7 is not a bootstrap address")]
    [InlineData("127.0.0.1:0", "127.0.0.1:0", null, "127.0.0.1:0 is not a bootstrap address")]
    [InlineData("127.0.0.1:7", "[::1]:0", null, "cannot listen on [::1]:0")]
    [InlineData("127.0.0.1:7", "127.0.0.1:0", "127.0.0.1:0", "127.0.0.1:0 is not a public address")]
    [InlineData(null, "127.0.0.1:0", null, "at least one bootstrap address")]
    public void Settings_it_could_not_begin_with_are_refused(string? bootstrap, string listen, string? open, string says)
    {
        using var identity = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var settings = new SwarmSettings
        {
            Identity = identity, Published = OneCore.None,
            Discovery = new DiscoverySettings
            {
                Bootstrap = bootstrap is null ? [] : [IPEndPoint.Parse(bootstrap)],
                Listen = IPEndPoint.Parse(listen), PublicAddress = open is null ? null : IPEndPoint.Parse(open),
            },
        };
        var refusal = Assert.Throws<ArgumentException>(() => SwarmActor.Props(settings, ActorRefs.Nobody));
        Assert.Contains(says, refusal.Message, StringComparison.Ordinal);
    }

    private static async Task<(Bytes32 Topic, PublicKey Node)> AnnounceAsync(SwarmNode node, CoreKey? core = null)
    {
        var key = core ?? (await node.Write("book", isShared: true, "one")).Key;
        await node.AnnounceAsync(key);
        return (new Bytes32(DiscoveryKey.Of(key).Span), await node.KeyAsync());
    }

    /// <summary>A node copies a book and announces its copy; the writer leaves.</summary>
    private static async Task<CoreKey> CopyAndLoseAsync(LoopbackDht dht, SwarmNode reader)
    {
        await using var writer = await dht.JoinAsync("writer");
        var written = await writer.Write("book", isShared: true, "one", "two");
        await AnnounceAsync(writer, written.Key);
        await reader.Follow(written.Key);
        var (isCopied, isAnnounced) = (false, false);
        await reader.Hear<object>(news =>
        {
            isCopied |= news is SwarmEvents.CoreDownloaded { LengthBlocks: 2 };
            isAnnounced |= news is SwarmEvents.Announced;
            return isCopied && isAnnounced;
        });
        return written.Key;
    }
}
