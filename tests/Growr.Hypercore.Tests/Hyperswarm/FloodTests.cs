using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;
using Growr.Hypercore.Hyperswarm;
using Growr.Hypercore.Noise;
using Growr.Hypercore.Tests.HyperDht;

namespace Growr.Hypercore.Tests.Hyperswarm;

/// <summary>A stranger floods a full node with a swarm on it, by packets of each type: what it keeps has a stated end, and it serves others.</summary>
[Collection(Alone.Name)]
public sealed class FloodTests
{
    private static readonly Bytes32 Topic = Topics.Of(1);
    private static readonly UdpAddress Stranger = new(0x0606_0606, 1000);

    private readonly DhtNetwork _network = new(11);
    private readonly SeededRandom _random = new(12);
    private readonly DhtHost _node;

    public FloodTests()
    {
        _node = _network.AddFullNodes(6)[1];
        _node.UseSwarm().Join(Topic, isServer: true, isClient: false, _network.Now);
        _network.RunUntil("announcing", () => _node.SwarmEvents.OfType<SwarmEvent.TopicDone>().Any());
        _network.Loses = (_, to, _) => to.Host >> 16 == Stranger.Host >> 16;
    }

    [Theory, Slow]
    [InlineData("arbitrary bytes", 100)]
    [InlineData("pings of hole punchers", 100)]
    [InlineData("packets of no stream", 100)]
    [InlineData("replies nobody waits for", 100)]
    [InlineData("requests of every command", 200)]
    [InlineData("wishes to be answered later", 100)]
    [InlineData("claims of many to be nodes", 200)]
    [InlineData("holepunch messages", 100)]
    [InlineData("handshakes that are none", 100)]
    [InlineData("handshakes of many keys", 500, 2000)]
    [InlineData("announces without token", 100)]
    [InlineData("announces nobody signed", 100)]
    [InlineData("announces of many keys", 3000, 10_000)]
    [InlineData("values", 5500, 10_000)]
    public void What_a_stranger_makes_a_node_keep_has_an_end_and_others_are_served(string kind, int kilobytesMax, int count = 20_000)
    {
        var packets = Of(kind);
        Send(packets.Take(10));
        var before = GC.GetTotalMemory(forceFullCollection: true);
        Send(packets.Take(count));
        var held = (GC.GetTotalMemory(forceFullCollection: true) - before) / 1024;
        TestContext.Current.TestOutputHelper!.WriteLine($"{kind}: {held} kB are kept");
        Assert.InRange(held, long.MinValue, kilobytesMax);

        var client = _network.Add(RpcNodeMode.Adaptive);
        client.UseSwarm().Join(Topic, isServer: false, isClient: true, _network.Now);
        _network.RunUntil("meeting", () => client.OpenTalks.Any() && _node.OpenTalks.Any());
    }

    [Fact]
    public void Keys_announced_under_every_topic_cost_a_swarm_some_megabytes_and_no_more()
    {
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var peers = new SwarmPeers(_node.Keys.PublicKey, new SwarmLimits(), () => 0.5);
        for (var topic = 0; topic < 100; topic++)
        {
            for (var i = 0; i < 5000; i++)
                peers.Found(new PublicKey(Topics.Of(i + 1).Span), Topics.Of(topic), [Stranger, Stranger, Stranger]);
        }
        var held = (GC.GetTotalMemory(forceFullCollection: true) - before) / 1024;
        TestContext.Current.TestOutputHelper!.WriteLine($"{peers.All.Count} peers found: {held} kB are kept");
        Assert.InRange(held, 0, 12_000);
        GC.KeepAlive(peers);
    }

    private void Send(IEnumerable<(UdpAddress From, byte[] Bytes)> packets)
    {
        var count = 0;
        foreach (var (from, bytes) in packets)
        {
            _node.Node.Receive(new SocketId(1), from, bytes, _network.Now);
            if (++count % 1000 == 0) _node.Advance(_network.Now);
        }
        _node.Advance(_network.Now);
        _node.Sent.Clear();
        _node.Sent.TrimExcess();
    }

    private IEnumerable<(UdpAddress From, byte[] Bytes)> Of(string kind)
    {
        var token = AskForToken();
        for (var i = 0; ; i++)
        {
            var from = Stranger with { Port = (ushort)(1000 + i) };
            switch (kind)
            {
                case "arbitrary bytes": yield return (from, _random.Bytes(_random.Next(1500))); break;
                case "pings of hole punchers": yield return (from, [0]); break;
                case "packets of no stream": yield return (from, [0xff, 1, (byte)i, 0, .. _random.Bytes(400)]); break;
                case "replies nobody waits for": yield return (from, [0x13, (byte)i, .. _random.Bytes(200)]); break;
                case "requests of every command": yield return (from, Encode((ulong)i % 12, i % 3 == 0, _random.Bytes(_random.Next(300)))); break;
                case "wishes to be answered later": yield return (from, Encode(RpcInternalCommand.DelayedPing, true, [0x10, 0x27, 0, 0])); break;
                case "claims of many to be nodes":
                    from = new UdpAddress((Stranger.Host & 0xffff_0000) | (uint)_random.Next(65_536), 1000);
                    yield return (from, Encode(RpcInternalCommand.Ping, true, [], id: RpcNodeId.Of(from)));
                    break;
                case "holepunch messages": yield return (from, Encode((ulong)DhtCommand.PeerHolepunch, false, Holepunch(i))); break;
                case "handshakes that are none": yield return (from, Encode((ulong)DhtCommand.PeerHandshake, false, Handshake(_random.Bytes(116)))); break;
                case "handshakes of many keys": yield return (from, Encode((ulong)DhtCommand.PeerHandshake, false, Handshake(Call(i)))); break;
                case "announces without token": yield return (from, Encode((ulong)DhtCommand.Announce, false, Announce(i, token))); break;
                case "announces nobody signed": yield return (from, Encode((ulong)DhtCommand.Announce, false, Announce(i, default), token)); break;
                case "announces of many keys": yield return (from, Encode((ulong)DhtCommand.Announce, false, Announce(i, token), token)); break;
                case "values":
                    var value = _random.Bytes(ProtocolLimits.DhtValueStoredBytesMax);
                    yield return (from, Encode((ulong)DhtCommand.ImmutablePut, false, value, token, new Bytes32(Blake2b.Hash256(value).Span)));
                    break;
            }
        }
    }

    private Bytes32 AskForToken()
    {
        _node.Node.Receive(new SocketId(1), Stranger, Encode((ulong)DhtCommand.Lookup, false, []), _network.Now);
        Assert.True(RpcReplyMessage.TryDecode(_node.Sent[^1].Bytes, out var reply));
        return reply.Token!.Value;
    }

    private byte[] Encode(ulong command, bool isInternal, byte[] value, Bytes32? token = null, Bytes32? target = null, Bytes32? id = null)
    {
        var output = new ArrayBufferWriter<byte>();
        new RpcRequestMessage
        {
            Tid = (ushort)_random.Next(), To = _node.Address, Id = id, Command = command, IsInternal = isInternal, Token = token,
            Target = target ?? DhtSignatures.TargetOf(_node.Keys.PublicKey), HasValue = true, Value = value,
        }.Write(output);
        return output.WrittenSpan.ToArray();
    }

    private byte[] Holepunch(int i) => new HolepunchEnvelope(EnvelopeMode.FromRelay, (ulong)i, _random.Bytes(100), Stranger).Encode();

    private static byte[] Handshake(byte[] noise) => new HandshakeEnvelope(EnvelopeMode.FromRelay, noise, Stranger).Encode();

    /// <summary>A first message that is right; of the many that come only some may be looked at.</summary>
    private byte[] Call(int i)
    {
        using var keys = KeyPair.FromSeed(new SeededRandom((ulong)i % 1000).Bytes(KeyPair.SeedBytes));
        using var noise = new NoiseIkInitiator(
            keys, KeyPair.FromSeed(_random.Bytes(KeyPair.SeedBytes)), _node.Keys.PublicKey, DhtSignatures.PeerHandshake.Span);
        Assert.True(noise.TryCall(new NoisePayload { Udx = new UdxOffer((uint)i), HasSecretStream = true }.Encode(), out var message));
        return message;
    }

    private byte[] Announce(int i, Bytes32 token)
    {
        using var keys = KeyPair.FromSeed(new SeededRandom((ulong)i).Bytes(KeyPair.SeedBytes));
        var relays = Enumerable.Range(1, 3).Select(port => Stranger with { Port = (ushort)port }).ToArray();
        return DhtSignatures.SignAnnounce(
            DhtSignatures.Announce, keys, DhtSignatures.TargetOf(_node.Keys.PublicKey), _node.Node.Rpc.Id, token,
            new PeerRecord(keys.PublicKey, relays), bump: 1_700_000_000_000).Encode();
    }
}
