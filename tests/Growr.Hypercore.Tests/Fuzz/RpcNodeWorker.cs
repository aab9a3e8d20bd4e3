using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.Tests.DhtRpc;

namespace Growr.Hypercore.Tests.Fuzz;

/// <summary>
/// Throws datagrams at a living node, from many addresses and in the midst of its own questions, some of them dressed so that the
/// node's own checks let them through: answers have the number and the source of a request, ids belong to their address.
/// </summary>
internal sealed class RpcNodeWorker : FuzzWorker, IDatagramSender, IRpcCommands
{
    private const int InputsPerNode = 20_000;
    // A query and its requests may begin with any datagram.
    private const long BytesMax = 256 * 1024;
    private const int RequestsMax = 500;
    private const long HeldBytesMax = 200 * 1024 * 1024;

    private static readonly SocketId Server = new(1);
    private static readonly SocketId Client = new(2);

    private readonly bool _isMutated;
    private readonly SeededRandom _random;
    private readonly FuzzInput _input;
    private readonly List<(ushort Tid, UdpAddress To)> _asked = [];
    private RpcNode? _node;
    private RpcQuery? _query;
    private Instant _now = new(1_000_000);
    private byte[] _last = [];

    public RpcNodeWorker(int worker, bool isMutated)
    {
        _isMutated = isMutated;
        _random = FuzzRun.Random(worker + (isMutated ? 100 : 0));
        _input = new FuzzInput(FuzzRun.Random(worker + 1000), [.. RecordedNetwork.All.Select(packet => packet.Bytes)]);
    }

    public override ReadOnlyMemory<byte> Last => _last;

    public void Send(SocketId socket, UdpAddress to, ReadOnlySpan<byte> datagram, byte ttl)
    {
        if (datagram.Length > ProtocolLimits.DatagramBytesMax) Fault = $"{datagram.Length} bytes are sent";
        if (!RpcRequestMessage.TryDecode(datagram, out var request)) return;
        if (_asked.Count == 100) _asked.RemoveAt(0);
        _asked.Add((request.Tid, to));
    }

    public bool Handle(in RpcCall call)
    {
        switch (call.Command % 5)
        {
            case 0: call.Reply(); break;
            case 1: call.Reply(call.Value[..Math.Min(call.Value.Length, ProtocolLimits.RpcValueBytesMax)]); break;
            case 2: call.Relay(call.To, call.Value[..Math.Min(call.Value.Length, ProtocolLimits.RpcValueBytesMax)]); break;
            case 3: call.Refuse(call.Command); break;
            default: return false;
        }
        return true;
    }

    protected override void Go()
    {
        if (_node is null || Done % InputsPerNode == 0) Begin();
        var before = GC.GetAllocatedBytesForCurrentThread();
        if (_query?.IsOver != false && _random.Chance(1)) Ask();
        _last = Dressed(_isMutated ? _input.Mutated() : _input.Random());
        var from = _last.Length > 0 && _last[0] == RpcReplyMessage.Type && _asked.Count > 0 && _random.Chance(80) ? Answer() : Stranger();
        if (_random.Chance(20) && _last.Length >= 10 + Bytes32.Size && (_last[1] & 1) == 1) RpcNodeId.Of(from).Span.CopyTo(_last.AsSpan(10));
        if (_node!.Receive(_random.Chance(50) ? Server : Client, from, _last, _now)) Accepted++;
        _now += TimeSpan.FromMilliseconds(_random.Next(30));
        _node.Advance(_now);
        while (_node.TryPollEvent(out _))
        {
        }
        Spent(GC.GetAllocatedBytesForCurrentThread() - before, BytesMax);
        Done++;
        if (Done % InputsPerNode == 0) CheckHeld();
    }

    private void Begin()
    {
        _asked.Clear();
        _query = null;
        _node = new RpcNode(new RpcNodeOptions
        {
            ServerSocket = Server, ClientSocket = Client, ServerPort = 4000, Mode = _random.Pick([RpcNodeMode.Adaptive, RpcNodeMode.Persistent]),
            Bootstrap = [Stranger(), Stranger()], Commands = this,
        }, this, _random.Branch(), _now);
        _node.Start(_now);
    }

    private void Ask() => _query = _node!.Query(new RpcQueryOptions(new Bytes32(_random.Bytes(Bytes32.Size)), 3) { Commit = _ => new RpcCommit(4, new byte[8]) }, _now);

    /// <summary>Noise gets as far as its first byte: most of it is given one that is read, and a head.</summary>
    private byte[] Dressed(ReadOnlyMemory<byte> input)
    {
        if (_isMutated || _random.Chance(20)) return input.ToArray();
        var head = _random.Bytes(10);
        (head[0], head[1]) = (_random.Chance(50) ? RpcRequestMessage.Type : RpcReplyMessage.Type, (byte)(head[1] & 0x1f));
        return [.. head, .. input.Span];
    }

    private UdpAddress Answer()
    {
        var (tid, to) = _random.Pick(_asked);
        if (_last.Length >= 4) BitConverter.TryWriteBytes(_last.AsSpan(2), tid);
        return to;
    }

    private UdpAddress Stranger() => new(0x0a000000 | (uint)_random.Next(5000), (ushort)(1 + _random.Next(3)));

    private void CheckHeld()
    {
        if (_node!.RequestsCount > RequestsMax) Fault = $"{_node.RequestsCount} requests are open";
        if (GC.GetTotalMemory(forceFullCollection: true) > HeldBytesMax) Fault = $"{GC.GetTotalMemory(false)} bytes are held";
    }
}
