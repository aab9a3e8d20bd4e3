using Growr.Hypercore.Crypto;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;

namespace Growr.Hypercore.Tests.HyperDht;

public sealed class BlindRelayTests
{
    private readonly DhtNetwork _network = new(6);
    private readonly DhtHost _relay;
    private readonly DhtServer _relayServer;

    public BlindRelayTests()
    {
        _network.AddFullNodes(6);
        _relay = _network.Add(RpcNodeMode.Persistent);
        _network.Run(TimeSpan.FromSeconds(2));
        _relayServer = _relay.Node.ServeRelay(_relay.Keys, new DhtServerOptions(), _network.Now);
        _network.RunUntil("listening", () => _relayServer.IsListening);
    }

    [Fact]
    public void Messages_are_those_of_the_reference()
    {
        foreach (var json in GoldenFile.Read("connect-relay.json", "hyperswarm").GetProperty("messages").EnumerateArray())
        {
            var token = DhtJson.Bytes(json, "token");
            if (json.Text("name") == "unpair")
            {
                Assert.Equal(json.Text("hex"), Vectors.Hex(RelayPair.EncodeUnpair(token)));
                Assert.True(RelayPair.TryDecodeUnpair(json.Hex("hex"), out var read) && read == token);
                continue;
            }
            var pair = new RelayPair(json.Text("name") == "pair, initiator", token, json.GetProperty("id").GetUInt32());
            Assert.Equal(json.Text("hex"), Vectors.Hex(pair.Encode()));
            Assert.True(RelayPair.TryDecode(json.Hex("hex"), out var decoded) && decoded == pair);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Peers_that_cannot_meet_otherwise_meet_at_the_relay_either_of_them_names(bool isServers)
    {
        var (server, client) = (Add(DhtNatKind.Random), Add(DhtNatKind.Random));
        server.Listen(relayThrough: isServers ? _relay.Keys.PublicKey : null);
        _network.Talk(client, server, isServers ? null : _relay.Keys.PublicKey);
        Assert.Equal(_relay.Address, client.Talks[0].Connection.Stream.RemoteAddress);
        Assert.Equal(_relay.Address, server.Talks[0].Connection.Stream.RemoteAddress);
        Assert.Equal(1, _relayServer.Relay!.Meetings);
        Assert.Empty(_relay.Of<DhtEvent.Connected>());
        _network.Run(TimeSpan.FromSeconds(40));
        client.Talks[0].Say("still", _network.Now);
        _network.RunUntil("hearing", () => server.Talks[0].Heard.Contains("still"));

        client.Talks[0].Connection.Destroy();
        _network.RunUntil("ending", () => server.Talks[0].Connection.Stream.CloseReason is not null);
        _network.Run(TimeSpan.FromSeconds(30));
        Assert.Equal((0, 0, 0), (_relay.Streams.Count, client.Streams.Count, server.Streams.Count));
        Assert.Equal((0, 0), (_relay.Node.Context.Links.Count, _relayServer.Relay.Meetings));
        Assert.Empty(client.Opened);
        Assert.Empty(server.Opened);
    }

    [Fact]
    public void What_was_sent_to_a_relay_that_was_left_before_a_word_is_soon_there()
    {
        var (server, client) = (Add(DhtNatKind.Consistent), Add(DhtNatKind.Consistent));
        server.Listen();
        // No hole before the relay, and no data of the client for the relay.
        _network.Loses = (from, to, bytes) => bytes.Length == 1 ? client.Talks.Count == 0
            : to == _relay.Address && from.Host == client.Nat!.PublicHost && client.Talks.Count > 0 && bytes[0] == 0xff && (bytes[2] & 1) != 0;
        client.Node.Connect(server.Keys.PublicKey, client.Keys, [], _network.Now, _relay.Keys.PublicKey);
        _network.RunUntil("going over", () =>
            server.Talks.Count == 1 && client.Talks is [{ } talk] && talk.Connection.Stream.RemoteAddress.Host == server.Nat!.PublicHost);
        server.Talks[0].Say("soon", _network.Now);
        _network.RunUntil("hearing", () => client.Talks[0].Heard.Contains("soon"), TimeSpan.FromSeconds(2));
    }

    [Fact, Slow]
    public void Whichever_way_is_found_first_by_either_side_both_go_on_directly()
    {
        for (var seed = 1ul; seed <= 200; seed++) MeetBothWays(seed);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_relay_that_takes_longer_than_the_punch_that_is_given_up_is_waited_for(bool isSlowForServer)
    {
        var (server, client) = (Add(DhtNatKind.Random), Add(DhtNatKind.Random));
        server.Listen();
        var slow = isSlowForServer ? server : client;
        var until = _network.Now + TimeSpan.FromSeconds(4);
        _network.Loses = (from, to, _) => _network.Now < until && from.Host == slow.Nat!.PublicHost && to == _relay.Address;
        _network.Talk(client, server, _relay.Keys.PublicKey);
        Assert.Equal(_relay.Address, client.Talks[0].Connection.Stream.RemoteAddress);
        Assert.Equal(_relay.Address, server.Talks[0].Connection.Stream.RemoteAddress);
        Assert.Empty(client.Opened);
        Assert.Empty(server.Opened);
    }

    [Fact]
    public void A_punch_that_is_given_up_ends_no_connection_whose_first_packet_is_late()
    {
        var (server, client) = (Add(DhtNatKind.Random), Add(DhtNatKind.Random));
        server.Listen();
        Instant? connected = null;
        _network.Loses = (from, to, bytes) =>
        {
            if (client.Talks.Count > 0) connected ??= _network.Now;
            return _network.Now - connected < TimeSpan.FromSeconds(5) && from.Host == client.Nat!.PublicHost && to == _relay.Address && bytes[0] == 0xff;
        };
        _network.Talk(client, server, _relay.Keys.PublicKey);
        Assert.Equal(_relay.Address, server.Talks[0].Connection.Stream.RemoteAddress);
    }

    [Fact]
    public void A_relayed_connection_goes_over_to_a_direct_way_when_one_is_found()
    {
        var (server, client) = (Add(DhtNatKind.Consistent), Add(DhtNatKind.Consistent));
        server.Listen();
        _network.Loses = (_, _, bytes) => bytes.Length == 1;
        _network.Talk(client, server, _relay.Keys.PublicKey);
        Assert.Equal(_relay.Address, client.Talks[0].Connection.Stream.RemoteAddress);
        _network.Loses = null;
        _network.RunUntil("going over", () => client.Talks[0].Connection.Stream.RemoteAddress.Host == server.Nat!.PublicHost);
        _network.RunUntil("going over", () => server.Talks[0].Connection.Stream.RemoteAddress.Host == client.Nat!.PublicHost);
        _network.Run(TimeSpan.FromSeconds(20));
        Assert.Equal((0, 0), (_relay.Node.Context.Links.Count, _relay.Streams.Count));
        Assert.Equal([client.Talks[0].Connection.OwnedSocket!.Value], client.Opened);
        Assert.Equal([server.Talks[0].Connection.OwnedSocket!.Value], server.Opened);
        client.Talks[0].Say("direct", _network.Now);
        server.Talks[0].Say("as well", _network.Now);
        _network.RunUntil("hearing", () => server.Talks[0].Heard.Contains("direct") && client.Talks[0].Heard.Contains("as well"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Of_two_punches_with_random_ports_the_second_comes_later_and_the_relay_carries_it_meanwhile(bool isBusyAsClient)
    {
        var (busy, others) = (Add(DhtNatKind.Consistent), new[] { Add(DhtNatKind.Random), Add(DhtNatKind.Random) });
        foreach (var server in isBusyAsClient ? others : [busy]) server.Listen();
        foreach (var other in others)
        {
            var (client, server) = isBusyAsClient ? (busy, other) : (other, busy);
            client.Node.Connect(server.Keys.PublicKey, client.Keys, [], _network.Now, _relay.Keys.PublicKey);
        }
        _network.RunUntil("connecting", () => busy.Talks.Count == 2 && others.All(other => other.Talks.Count == 1), TimeSpan.FromSeconds(15));
        _network.RunUntil("meeting directly", () => others.All(other => IsDirect(busy, other) && IsDirect(other, busy)), TimeSpan.FromMinutes(3));
        _network.Run(TimeSpan.FromSeconds(20));
        Assert.Equal((0, 0), (_relay.Node.Context.Links.Count, _relay.Streams.Count));

        static bool IsDirect(DhtHost from, DhtHost to) => from.OpenTalks.Any(talk => talk.Connection.Stream.RemoteAddress.Host == to.Nat!.PublicHost);
    }

    [Theory]
    [InlineData(false, true, false)]
    [InlineData(false, false, true)]
    [InlineData(true, true, true)]
    public void A_swarm_names_its_relay_only_where_it_needs_it(bool areRandom, bool punches, bool isRelayed)
    {
        var nat = areRandom ? DhtNatKind.Random : DhtNatKind.Consistent;
        var (server, client) = (Add(nat), Add(nat));
        _network.Loses = (_, _, bytes) => !punches && bytes.Length == 1;
        server.UseSwarm().Listen(_network.Now);
        _network.RunUntil("listening", () => server.Swarm!.Status.IsListening);
        client.UseSwarm(relayThrough: _relay.Keys.PublicKey).JoinPeer(server.Keys.PublicKey, []);
        var links = 0;
        _network.RunUntil("meeting", () =>
        {
            links = Math.Max(links, _relay.Node.Context.Links.Count);
            return client.OpenTalks.Any() && server.OpenTalks.Any();
        }, TimeSpan.FromMinutes(1));
        Assert.Equal(isRelayed, links > 0);
    }

    [Fact]
    public void A_server_that_does_not_punch_is_met_at_the_relay()
    {
        var (server, client) = (Add(DhtNatKind.Consistent), Add(DhtNatKind.Consistent));
        server.Listen(holepunches: false);
        _network.Talk(client, server, _relay.Keys.PublicKey);
        Assert.Equal(_relay.Address, server.Talks[0].Connection.Stream.RemoteAddress);
        Assert.Empty(server.Opened);
    }

    [Fact]
    public void A_relay_nobody_reaches_ends_the_attempt_for_the_reason_there_is_without_it()
    {
        var (server, client) = (Add(DhtNatKind.Random), Add(DhtNatKind.Random));
        server.Listen();
        _network.Remove(_relay);
        client.Node.Connect(server.Keys.PublicKey, client.Keys, [], _network.Now, _relay.Keys.PublicKey);
        _network.RunUntil("failing", () => client.Of<DhtEvent.ConnectFailed>().Any(), TimeSpan.FromSeconds(60));
        Assert.Equal(ConnectFailure.HolepunchDoubleRandomizedNats, client.Of<DhtEvent.ConnectFailed>().Single().Failure);
        _network.Run(TimeSpan.FromSeconds(30));
        Assert.Equal((0, 0), (client.Streams.Count, server.Streams.Count));
    }

    [Fact]
    public void A_peer_that_names_tokens_without_end_is_heard_no_more_and_others_are_served()
    {
        var stranger = _network.Add(RpcNodeMode.Persistent);
        stranger.Connect(_relay.Keys.PublicKey);
        _network.RunUntil("connecting", () => stranger.Of<DhtEvent.Connected>().Any());
        stranger.Talks[0].Mux(_network.Now, (mux, channel) =>
        {
            for (var i = 0u; i < 1000; i++) mux.Send(channel, RelayPair.PairType, new RelayPair(true, new Bytes32(_network.Random.Bytes(32)), i).Encode());
        });
        _network.Run(TimeSpan.FromSeconds(3));
        Assert.Equal(ProtocolLimits.DhtRelayPairsPerLinkMax, _relayServer.Relay!.Meetings);

        var (server, client) = (Add(DhtNatKind.Random), Add(DhtNatKind.Random));
        server.Listen();
        _network.Talk(client, server, _relay.Keys.PublicKey);
        _network.Run(TimeSpan.FromSeconds(40));
        Assert.Equal(1, _relayServer.Relay.Meetings);
    }

    [Fact]
    public void A_peer_that_meets_nobody_is_not_kept_however_often_it_names_tokens()
    {
        var stranger = _network.Add(RpcNodeMode.Persistent);
        stranger.Connect(_relay.Keys.PublicKey);
        _network.RunUntil("connecting", () => stranger.Talks.Count == 1 && _relay.Node.Context.Links.Count == 1);
        stranger.Talks[0].Mux(_network.Now, (mux, channel) =>
            mux.Send(channel, RelayPair.PairType, new RelayPair(true, new Bytes32(_network.Random.Bytes(32)), 1).Encode()));
        _network.RunUntil("the end", () => _relay.Node.Context.Links.Count == 0, TimeSpan.FromSeconds(70));
        Assert.Equal((0, 0), (_relayServer.Relay!.Meetings, _relay.Streams.Count));
    }

    [Fact, Slow]
    public void One_host_has_a_part_of_the_connections_only_however_many_keys_it_has()
    {
        var stranger = _network.Add(RpcNodeMode.Persistent);
        for (var i = 0; i < ProtocolLimits.DhtRelayLinksPerHostMax + 20; i++)
        {
            stranger.Node.Connect(_relay.Keys.PublicKey, KeyPair.FromSeed(_network.Random.Bytes(32)), [], _network.Now);
            if (i % 32 == 0) _network.Run(TimeSpan.FromSeconds(2));
        }
        _network.Run(TimeSpan.FromSeconds(5));
        Assert.Equal(ProtocolLimits.DhtRelayLinksPerHostMax, _relay.Node.Context.Links.Count);
        var (server, client) = (Add(DhtNatKind.Random), Add(DhtNatKind.Random));
        server.Listen();
        _network.Talk(client, server, _relay.Keys.PublicKey);
    }

    [Fact]
    public void A_peer_that_sends_what_is_no_frame_loses_its_connection()
    {
        var stranger = _network.Add(RpcNodeMode.Persistent);
        stranger.Connect(_relay.Keys.PublicKey);
        _network.RunUntil("connecting", () => stranger.Talks.Count == 1 && _relay.Node.Context.Links.Count == 1);
        for (var i = 0; i < 40; i++)
        {
            stranger.Talks[0].Connection.Stream.Write([0xff, 0xff, 0xff, .. new byte[2000]]);
            _network.Run(TimeSpan.FromMilliseconds(200));
        }
        _network.RunUntil("closing", () => _relay.Node.Context.Links.Count == 0, TimeSpan.FromSeconds(10));
    }

    /// <summary>Datagrams overtake each other, so that either side may hear of the relay or of the hole first.</summary>
    private static void MeetBothWays(ulong seed)
    {
        var network = new DhtNetwork(seed) { Jitter = 150, LossPercent = seed % 3 == 0 ? 5 : 0 };
        network.AddFullNodes(6);
        var relay = network.Add(RpcNodeMode.Persistent);
        network.Run(TimeSpan.FromSeconds(2));
        var relayServer = relay.Node.ServeRelay(relay.Keys, new DhtServerOptions(), network.Now);
        network.RunUntil("listening", () => relayServer.IsListening);
        var server = network.Add(RpcNodeMode.Ephemeral, network.AddNat(DhtNatKind.Consistent));
        var client = network.Add(RpcNodeMode.Ephemeral, network.AddNat(DhtNatKind.Consistent));
        server.Listen(relayThrough: seed % 2 == 0 ? relay.Keys.PublicKey : null);
        network.Talk(client, server, seed % 2 == 0 ? null : relay.Keys.PublicKey);
        network.Run(TimeSpan.FromSeconds(60));
        client.Talks[0].Say("late", network.Now);
        server.Talks[0].Say("too", network.Now);
        network.RunUntil($"hearing, with seed {seed},", () => server.Talks[0].Heard.Contains("late") && client.Talks[0].Heard.Contains("too"));
        Assert.Equal((server.Nat!.PublicHost, client.Nat!.PublicHost),
            (client.Talks[0].Connection.Stream.RemoteAddress.Host, server.Talks[0].Connection.Stream.RemoteAddress.Host));
        Assert.Equal((0, 0, 1, 1), (relay.Node.Context.Links.Count, relay.Streams.Count, client.Streams.Count, server.Streams.Count));
    }

    private DhtHost Add(DhtNatKind kind) => _network.Add(RpcNodeMode.Ephemeral, _network.AddNat(kind));
}
