using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;

namespace Growr.Hypercore.Tests.HyperDht;

/// <summary>
/// What the shortest request of each kind makes a full node send, when its table and its store have all they can have. The first answers are what
/// the protocol makes them; whoever speaks in the name of others soon gets no more back than he sends.
/// </summary>
[Slow]
public sealed class AmplificationTests
{
    private static readonly UdpAddress Victim = new(0x0707_0707, 7777);

    private readonly DhtNetwork _network = new(8);
    private readonly DhtHost _node;
    private readonly Bytes32 _topic;
    private readonly Bytes32 _value;
    private readonly Bytes32 _serverKeyHash;
    private uint _stranger = 0x0606_0000;

    public AmplificationTests()
    {
        _node = _network.AddFullNodes(40)[1];
        _network.Run(TimeSpan.FromMinutes(6));
        _node.Listen();
        _serverKeyHash = DhtSignatures.TargetOf(_node.Keys.PublicKey);
        _topic = new Bytes32(_network.Random.Bytes(32));
        var (store, relays) = (_node.Node.Context.Store, Enumerable.Range(1, 3).Select(i => new UdpAddress(0x0b00_0000u + (uint)i, 1)).ToArray());
        for (var i = 0; i < ProtocolLimits.DhtRecordsSentMax; i++)
        {
            using var keys = KeyPair.FromSeed(_network.Random.Bytes(KeyPair.SeedBytes));
            var message = DhtSignatures.SignAnnounce(
                DhtSignatures.Announce, keys, _topic, _node.Node.Rpc.Id, default, new PeerRecord(keys.PublicKey, relays), bump: 1_700_000_000_000);
            Assert.True(store.TryAnnounce(message, _topic, _node.Node.Rpc.Id, default, Victim, 1_700_000_000_000, _network.Now));
        }
        var value = _network.Random.Bytes(ProtocolLimits.DhtValueStoredBytesMax);
        _value = new Bytes32(Blake2b.Hash256(value).Span);
        Assert.True(store.TryPutImmutable(value, _value, _network.Now));
        var record = DhtSignatures.SignMutable(_node.Keys, 1, value);
        Assert.True(store.TryPutMutable(_node.Keys.PublicKey, record, _serverKeyHash, _network.Now, out _));
    }

    [Fact]
    public void Each_request_is_answered_by_no_more_than_was_measured_and_soon_by_no_more_than_itself()
    {
        foreach (var (name, request, bytesMax) in Requests())
        {
            _network.Run(TimeSpan.FromMinutes(1));
            var (first, last) = (Send(request, times: 1), 0);
            for (var i = 0; i < 40; i++) last = Send(request, times: 1000);
            TestContext.Current.TestOutputHelper!.WriteLine($"{name}: {request.Length} bytes, answered by {first}, {(double)first / request.Length:0.0} times as much");
            Assert.True(first <= bytesMax, $"{name}: {first} bytes, not {bytesMax}");
            Assert.True(last <= 1000 * request.Length, $"{name}: {last} bytes for {1000 * request.Length}");
            _stranger++;
        }
    }

    private IEnumerable<(string Name, byte[] Request, int BytesMax)> Requests()
    {
        var (closer, noise) = (new Bytes32(_network.Random.Bytes(32)), Array.Empty<byte>());
        yield return ("PING", Internal(RpcInternalCommand.Ping), 42);
        yield return ("PING_NAT", Internal(RpcInternalCommand.PingNat, value: [1, 1]), 42);
        yield return ("FIND_NODE", Internal(RpcInternalCommand.FindNode, closer), 163);
        yield return ("DOWN_HINT", Internal(RpcInternalCommand.DownHint, value: new byte[6]), 42);
        yield return ("DELAYED_PING", Internal(RpcInternalCommand.DelayedPing, value: new byte[4]), 42);
        yield return ("an internal command nobody knows", Internal(99, closer), 164);
        yield return ("PEER_HANDSHAKE for nobody", Handshake(closer, new(EnvelopeMode.FromClient, noise)), 163);
        yield return ("PEER_HANDSHAKE to be passed on", Handshake(closer, new(EnvelopeMode.FromClient, noise, RelayAddress: Victim)), 85);
        yield return ("PEER_HANDSHAKE on its way back", Handshake(closer, new(EnvelopeMode.FromServer, noise, PeerAddress: Victim)), 52);
        yield return ("PEER_HANDSHAKE that is none, for a server of ours", Handshake(_serverKeyHash, new(EnvelopeMode.FromClient, noise)), 0);
        yield return ("PEER_HOLEPUNCH for nobody", Holepunch(closer, new(EnvelopeMode.FromClient, 0, noise)), 163);
        yield return ("PEER_HOLEPUNCH to be passed on", Holepunch(closer, new(EnvelopeMode.FromClient, 0, noise, Victim)), 86);
        yield return ("FIND_PEER", Request(DhtCommand.FindPeer, _serverKeyHash), 231);
        yield return ("LOOKUP", Request(DhtCommand.Lookup, _topic), 1230);
        yield return ("ANNOUNCE without a token", Request(DhtCommand.Announce, _topic, value: []), 0);
        yield return ("ANNOUNCE with a false one", Request(DhtCommand.Announce, _topic, token: closer, value: []), 196);
        yield return ("UNANNOUNCE without a token", Request(DhtCommand.Unannounce, _topic, value: []), 0);
        yield return ("MUTABLE_PUT without a token", Request(DhtCommand.MutablePut, _serverKeyHash, value: []), 0);
        yield return ("MUTABLE_GET", Request(DhtCommand.MutableGet, _serverKeyHash, value: [0]), 1266);
        yield return ("IMMUTABLE_PUT without a token", Request(DhtCommand.ImmutablePut, _value, value: []), 0);
        yield return ("IMMUTABLE_GET", Request(DhtCommand.ImmutableGet, _value), 1198);
        yield return ("PLUGIN", Request(DhtCommand.Plugin, closer), 164);
        yield return ("a reply nobody waits for", [0x13, 0, 0, 0, 0, 0, 0, 0, 0, 0], 0);
        yield return ("a ping of a hole puncher", [0], 0);
        yield return ("a packet of no stream", [0xff, 1, 1, .. new byte[17]], 0);
        yield return ("nothing", [], 0);
    }

    /// <summary>Bytes that left for the stranger or his victim; what is asked of him beside is less than once a second.</summary>
    private int Send(byte[] request, int times)
    {
        _node.Sent.Clear();
        for (var i = 0; i < times; i++) _node.Receive(new SocketId(1), new UdpAddress(_stranger, 1000), request, _network.Now);
        return _node.Sent.Where(sent => sent.To.Host == _stranger || sent.To == Victim).Sum(sent => sent.Bytes.Length);
    }

    private static byte[] Internal(ulong command, Bytes32? target = null, byte[]? value = null) =>
        Encode(new RpcRequestMessage { To = Victim, IsInternal = true, Command = command, Target = target, HasValue = value is not null, Value = value });

    private static byte[] Request(DhtCommand command, Bytes32 target, Bytes32? token = null, byte[]? value = null) =>
        Encode(new RpcRequestMessage { To = Victim, Command = (ulong)command, Target = target, Token = token, HasValue = value is not null, Value = value });

    private static byte[] Handshake(Bytes32 target, HandshakeEnvelope envelope) => Request(DhtCommand.PeerHandshake, target, value: envelope.Encode());

    private static byte[] Holepunch(Bytes32 target, HolepunchEnvelope envelope) => Request(DhtCommand.PeerHolepunch, target, value: envelope.Encode());

    private static byte[] Encode(in RpcRequestMessage message)
    {
        var output = new ArrayBufferWriter<byte>();
        message.Write(output);
        return output.WrittenSpan.ToArray();
    }
}
