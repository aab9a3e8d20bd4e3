using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;
using Growr.Hypercore.Hyperswarm;
using Growr.Hypercore.Noise;
using Growr.Hypercore.Udx;

namespace Growr.Hypercore.Tests.HyperDht;

public sealed class HostileHandshakeTests
{
    private readonly DhtNetwork _network = new(3);
    private static readonly UdpAddress Stranger = DhtJson.Address("9.9.9.9:1000");

    private readonly SeededRandom _random = new(4);

    [Fact]
    public void A_thousand_half_open_handshakes_of_one_address_hold_little_and_keep_nobody_else_out()
    {
        _network.AddFullNodes(5);
        var (server, client) = (_network.Add(RpcNodeMode.Persistent), _network.Add(RpcNodeMode.Ephemeral));
        var listening = server.Listen();
        var stranger = DhtJson.Address("9.9.9.9:1000");
        for (var i = 0; i < 1000; i++) Call(server, stranger with { Port = (ushort)(1000 + i) }, EnvelopeMode.FromRelay, stranger);
        Assert.Equal(ProtocolLimits.DhtHandshakesPerHostMax, listening.Handshakes.HalfOpen);
        Assert.Equal(ProtocolLimits.DhtHandshakesPerHostMax, server.Streams.Count);

        client.Connect(server.Keys.PublicKey);
        _network.RunUntil("connecting", () => client.Talks.Count == 1 && server.Talks.Count == 1, TimeSpan.FromSeconds(5));
        _network.Run(TimeSpan.FromSeconds(11));
        Assert.Equal((0, 1), (listening.Handshakes.Count, server.Streams.Count));
    }

    [Fact]
    public void A_false_relay_that_makes_up_clients_is_counted_itself()
    {
        _network.AddFullNodes(3);
        var server = _network.Add(RpcNodeMode.Persistent);
        var listening = server.Listen();
        for (var i = 0u; i < 200; i++)
            Call(server, DhtJson.Address("9.9.9.9:1000"), EnvelopeMode.FromRelay, new UdpAddress(0x0101_0000 + i, 1));
        Assert.Equal(ProtocolLimits.DhtHandshakesPerHostMax, listening.Handshakes.HalfOpen);
    }

    [Fact]
    public void Calls_of_many_clients_behind_NATs_do_not_use_up_the_sockets_and_the_last_one_is_answered_too()
    {
        _network.AddFullNodes(5);
        var server = _network.Add(RpcNodeMode.Adaptive, _network.AddNat(DhtNatKind.Consistent));
        var listening = server.Listen();
        var relay = listening.Announcer.Relays[0].Relay;
        for (var i = 0u; i < ProtocolLimits.DhtPunchesMax + 50; i++) Call(server, relay, EnvelopeMode.FromRelay, new UdpAddress(0x0101_0000 + i, 1));
        Assert.Equal(ProtocolLimits.DhtPunchesMax, server.Opened.Count);
        Assert.Equal(ProtocolLimits.DhtPunchesMax + 50, listening.Handshakes.HalfOpen);
        _network.Run(TimeSpan.FromSeconds(30));
        Assert.Equal((0, 0), (server.Opened.Count, server.Streams.Count));
    }

    [Fact]
    public void What_is_no_call_gets_no_answer_and_is_not_remembered()
    {
        _network.AddFullNodes(3);
        var server = _network.Add(RpcNodeMode.Persistent);
        var listening = server.Listen();
        server.Sent.Clear();
        for (var i = 0; i < 100; i++)
            Deliver(server, DhtJson.Address("9.9.9.9:1000"), new HandshakeEnvelope(EnvelopeMode.FromClient, _random.Bytes(_random.Next(200))));
        Assert.Empty(server.Sent);
        Assert.Equal((0, 0), (listening.Handshakes.Count, listening.Handshakes.HalfOpen));
    }

    [Theory]
    [InlineData("02", 2)]
    [InlineData("0110000001", 1)]
    public void A_call_of_another_version_or_without_stream_is_answered_with_an_error_and_holds_no_stream(string payload, int expected)
    {
        _network.AddFullNodes(3);
        var server = _network.Add(RpcNodeMode.Persistent);
        server.Listen();
        server.Sent.Clear();
        using var keys = KeyPair.FromSeed(_random.Bytes(KeyPair.SeedBytes));
        using var noise = new NoiseIkInitiator(
            keys, KeyPair.FromSeed(_random.Bytes(KeyPair.SeedBytes)), server.Keys.PublicKey, DhtSignatures.PeerHandshake.Span);
        Assert.True(noise.TryCall(Convert.FromHexString(payload), out var message));
        Deliver(server, DhtJson.Address("9.9.9.9:1000"), new HandshakeEnvelope(EnvelopeMode.FromClient, message));

        Assert.True(RpcReplyMessage.TryDecode(Assert.Single(server.Sent).Bytes, out var reply));
        Assert.True(HandshakeEnvelope.TryDecode(reply.Value, out var envelope));
        Assert.True(noise.TryFinish(envelope!.Noise, out var plain, out _));
        Assert.True(NoisePayload.TryDecode(plain, out var answer));
        Assert.Equal((HandshakeError)expected, answer!.Error);
        Assert.Equal(0, server.Streams.Count);
    }

    [Fact]
    public void Clients_that_are_made_up_are_no_connections_and_shut_nobody_out()
    {
        _network.AddFullNodes(5);
        var (server, client) = (AddSwarm(), AddSwarm());
        for (var i = 0u; i < 2 * ProtocolLimits.DhtHandshakesPerHostMax; i++)
            Call(server, Stranger, EnvelopeMode.FromRelay, new UdpAddress(0x0101_0000 + i, 1), Reachability.Open);
        Assert.Equal(0, server.Swarm!.Status.Connections);

        server.Swarm.JoinPeer(client.Keys.PublicKey, []);
        _network.RunUntil("dialling", () => server.OpenTalks.Count() == 1 && client.OpenTalks.Count() == 1, TimeSpan.FromSeconds(5));
        var other = AddSwarm();
        other.Swarm!.JoinPeer(server.Keys.PublicKey, []);
        _network.RunUntil("being dialled", () => server.OpenTalks.Count() == 2 && other.OpenTalks.Count() == 1, TimeSpan.FromSeconds(5));
        _network.Run(TimeSpan.FromSeconds(15));
        Assert.Equal((2, 2), (server.Talks.Count, server.Streams.Count));
    }

    [Fact]
    public void Who_names_another_address_for_each_of_his_keys_is_counted_where_he_is()
    {
        _network.AddFullNodes(5);
        var server = AddSwarm();
        for (var i = 0u; i < ProtocolLimits.DhtHandshakesPerHostMax; i++)
            Answer(server, Call(server, Stranger, EnvelopeMode.FromRelay, new UdpAddress(0x0101_0000 + i, 1), Reachability.Open));
        Assert.Equal(new SwarmLimits().ServerConnectionsPerHostMax, server.Swarm!.Status.Connections);
    }

    [Fact, Slow]
    public void Calls_that_are_answered_and_over_do_not_keep_others_out()
    {
        _network.AddFullNodes(3);
        var (server, client) = (_network.Add(RpcNodeMode.Persistent), _network.Add(RpcNodeMode.Ephemeral));
        var listening = server.Listen();
        for (var i = 0u; i < ProtocolLimits.DhtHandshakesRememberedMax + 10; i++)
        {
            var other = Stranger with { Host = Stranger.Host + i };
            Answer(server, Call(server, other, EnvelopeMode.FromRelay, other, Reachability.Open));
            server.Talks[0].Connection.Destroy();
            server.Talks.Clear();
        }
        Assert.Equal((ProtocolLimits.DhtHandshakesRememberedMax, 0), (listening.Handshakes.Count, listening.Handshakes.HalfOpen));
        client.Connect(server.Keys.PublicKey);
        _network.RunUntil("connecting", () => client.Talks.Count == 1 && server.Talks.Count == 1, TimeSpan.FromSeconds(5));
    }

    [Theory]
    [InlineData(RpcNodeMode.Ephemeral, true)]
    [InlineData(RpcNodeMode.Ephemeral, false)]
    [InlineData(RpcNodeMode.Persistent, true)]
    [InlineData(RpcNodeMode.Persistent, false)]
    public void A_call_that_a_relay_says_again_later_leaves_the_connection_alone(RpcNodeMode clientMode, bool isDirect)
    {
        _network.AddFullNodes(5);
        var (server, client) = (AddSwarm(), AddSwarm(clientMode));
        if (clientMode == RpcNodeMode.Persistent) _network.RunUntil("knowing its address", () => client.Node.Context.OpenAddress is not null);
        client.Swarm!.JoinPeer(server.Keys.PublicKey, []);
        _network.RunUntil("meeting", () => server.OpenTalks.Any() && client.OpenTalks.Any());
        client.Talks[0].Say("word", _network.Now);
        server.Talks[0].Say("word", _network.Now);
        _network.Run(TimeSpan.FromSeconds(11));

        var call = client.Sent.Select(sent => HandshakeIn(sent.Bytes)).First(envelope => envelope?.Mode == EnvelopeMode.FromClient)!;
        Deliver(server, Stranger, isDirect ? call : call with { Mode = EnvelopeMode.FromRelay, PeerAddress = Stranger });
        _network.Run(TimeSpan.FromSeconds(15));
        Assert.Equal((1, 1, 1), (server.Talks.Count, server.OpenTalks.Count(), client.OpenTalks.Count()));
        client.Talks[0].Say("another", _network.Now);
        _network.RunUntil("hearing", () => server.Talks[0].Heard.Contains("another"));
    }

    [Fact]
    public void A_client_is_not_fooled_by_answers_of_strangers()
    {
        _network.AddFullNodes(4);
        var (server, client) = (_network.Add(RpcNodeMode.Ephemeral), _network.Add(RpcNodeMode.Ephemeral));
        server.Listen();
        // Everything of the DHT that reaches the client comes a second time, from somebody else.
        var stranger = DhtJson.Address("9.9.9.9:1000");
        _network.Loses = (from, to, bytes) =>
        {
            if (to.Host == client.Address.Host && bytes[0] == 0x13)
                client.Node.Receive(new SocketId(to.Port - client.Address.Port + 1), stranger, bytes, _network.Now);
            return false;
        };
        client.Connect(server.Keys.PublicKey);
        _network.RunUntil("connecting", () => client.Talks.Count == 1 && server.Talks.Count == 1);
        Assert.NotEqual(stranger, client.Talks[0].Connection.Stream.RemoteAddress);
    }

    private DhtHost AddSwarm(RpcNodeMode mode = RpcNodeMode.Persistent)
    {
        var host = _network.Add(mode);
        host.UseSwarm().Listen(_network.Now);
        _network.RunUntil("listening", () => host.Swarm!.Status.IsListening);
        return host;
    }

    private NoiseIkInitiator Call(
        DhtHost server, UdpAddress from, EnvelopeMode mode, UdpAddress client, Reachability reachability = Reachability.Unknown)
    {
        var keys = KeyPair.FromSeed(_random.Bytes(KeyPair.SeedBytes));
        var noise = new NoiseIkInitiator(
            keys, KeyPair.FromSeed(_random.Bytes(KeyPair.SeedBytes)), server.Keys.PublicKey, DhtSignatures.PeerHandshake.Span);
        var payload = new NoisePayload { Reachability = reachability, Udx = new UdxOffer((uint)_random.Next()), HasSecretStream = true };
        Assert.True(noise.TryCall(payload.Encode(), out var message));
        server.Sent.Clear();
        Deliver(server, from, new HandshakeEnvelope(mode, message, client));
        return noise;
    }

    /// <summary>Reads the server's answer, and lets it hear from the stranger on the stream named there.</summary>
    private void Answer(DhtHost server, NoiseIkInitiator noise)
    {
        var answer = server.Sent.Select(sent => HandshakeIn(sent.Bytes)).Last(envelope => envelope?.Mode == EnvelopeMode.FromServer)!;
        Assert.True(noise.TryFinish(answer.Noise, out var plain, out _));
        Assert.True(NoisePayload.TryDecode(plain, out var payload));
        var heartbeat = new byte[UdxHeader.Size];
        new UdxHeader(UdxFlags.Heartbeat, 0, payload!.Udx!.Value.StreamId, 1000, 0, 0).Write(heartbeat);
        server.Receive(new SocketId(1), Stranger, heartbeat, _network.Now);
    }

    private static HandshakeEnvelope? HandshakeIn(byte[] datagram) =>
        RpcRequestMessage.TryDecode(datagram, out var request) && request is { IsInternal: false, Command: (ulong)DhtCommand.PeerHandshake }
            && HandshakeEnvelope.TryDecode(request.Value, out var envelope) ? envelope : null;

    private void Deliver(DhtHost server, UdpAddress from, HandshakeEnvelope envelope)
    {
        var output = new ArrayBufferWriter<byte>();
        new RpcRequestMessage
        {
            Tid = (ushort)_random.Next(), To = server.Address, Command = (ulong)DhtCommand.PeerHandshake,
            Target = DhtSignatures.TargetOf(server.Keys.PublicKey), HasValue = true, Value = envelope.Encode(),
        }.Write(output);
        server.Receive(new SocketId(1), from, output.WrittenSpan.ToArray(), _network.Now);
    }
}
