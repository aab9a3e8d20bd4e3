using Growr.Hypercore.Datagrams;
using Growr.Hypercore.Udx;

namespace Growr.Hypercore.Tests.Fuzz;

/// <summary>
/// Throws datagrams at a machine with streams in every state: with packets on their way, silent, not yet connected, ended, over,
/// and a relay. The numbers in headers are mostly near what is expected, since what is far off is refused at once.
/// </summary>
internal sealed class UdxWorker(IReadOnlyList<byte[]> samples, int worker, bool isMutated) : FuzzWorker, IDatagramSender
{
    private const int Streams = 8;
    private const int InputsPerMachine = 500;
    private const long ReceiveBytesMax = 100_000;

    /// <summary>What one datagram may make a stream set up: its tables at full size.</summary>
    private const long BytesMax = 256 * 1024;

    private readonly SeededRandom _random = FuzzRun.Random(worker + (isMutated ? 100 : 0));
    private readonly FuzzInput _input = new(FuzzRun.Random(worker + 1000), samples);
    private byte[] _last = [];
    private long _now;
    private int _sent;

    public override ReadOnlyMemory<byte> Last => _last;

    public void Send(SocketId socket, UdpAddress to, ReadOnlySpan<byte> datagram, byte ttl)
    {
        _sent++;
        if (datagram.Length > UdxLimits.DatagramBytesMax) Fault = $"a datagram of {datagram.Length} bytes was sent";
    }

    protected override void Go()
    {
        var machine = Machine();
        for (var left = InputsPerMachine; left > 0 && Fault is null; left--) Try(machine);
    }

    private void Try(UdxStreams machine)
    {
        _last = Datagram();
        _now += _random.Chance(90) ? _random.Next(3) : _random.Next(3000);
        _sent = 0;
        var before = GC.GetAllocatedBytesForCurrentThread();
        if (machine.Receive(new SocketId(_random.Next(2)), UdxFuzzPeer, _last, new Instant(_now))) Accepted++;
        machine.Advance(new Instant(_now));
        Spent(GC.GetAllocatedBytesForCurrentThread() - before, BytesMax);
        Own(machine);
        Done++;
        if (machine.ReceivedBytes > ReceiveBytesMax + (Streams * 64 * 1024)) Fault = $"{machine.ReceivedBytes} bytes are held";
        if (_sent > Streams * 2 * UdxLimits.PacketsInFlightMax) Fault = $"{_sent} datagrams were sent";
    }

    /// <summary>What owners do.</summary>
    private void Own(UdxStreams machine)
    {
        while (machine.TryPollReady(out var stream))
            while (stream.TryPollEvent(out _)) { }
        if (!_random.Chance(5) || !machine.TryFind((uint)_random.Next(Streams), out var picked)) return;
        switch (_random.Next(8))
        {
            case 0: picked.Write(new byte[_random.Next(20_000)]); break;
            case 1: picked.End(); break;
            case 2: picked.ChangeRemote(new SocketId(1), 5, UdxFuzzPeer); break;
            case 3: picked.TrySendMessage([1]); break;
            case 4: while (picked.TryTakeMessage(out _)) { } break;
            default: picked.Skip(picked.ReadableBytes); break;
        }
    }

    private UdxStreams Machine()
    {
        var machine = new UdxStreams(this, _random, ReceiveBytesMax);
        for (var id = 0u; id < Streams; id++)
        {
            var stream = machine.Create(id, new UdxStreamOptions { Firewall = (_, _) => true });
            if (id != 1) stream.Connect(new SocketId(0), id + 100, UdxFuzzPeer);
            if (id is 2 or 3) stream.Write(new byte[60_000]);
            if (id == 4) stream.End();
            if (id == 5) stream.Destroy();
        }
        if (machine.TryFind(6, out var left) && machine.TryFind(7, out var right))
        {
            left.RelayTo(right);
            right.RelayTo(left);
        }
        machine.Advance(new Instant(_now));
        return machine;
    }

    private byte[] Datagram()
    {
        var input = (isMutated ? _input.Mutated() : _input.Random()).ToArray();
        if (_random.Chance(10)) return input;
        var body = isMutated && input.Length > UdxHeader.Size ? input[UdxHeader.Size..] : input;
        var flags = isMutated && input.Length > 2 && _random.Chance(60) ? (UdxFlags)input[2] : (UdxFlags)_random.Next(64);
        // A stream that is destroyed takes nothing more.
        if (_random.Chance(95)) flags &= ~UdxFlags.Destroy;
        if ((flags & UdxFlags.Sack) != 0 && _random.Chance(70)) body = Ranges();
        var datagram = new byte[UdxHeader.Size + Math.Min(body.Length, 2028)];
        new UdxHeader(flags, _random.Chance(80) ? (byte)0 : (byte)_random.Next(256), (uint)_random.Next(Streams), Number(4_194_304), Number(40), Number(40)).Write(datagram);
        body.AsSpan(0, datagram.Length - UdxHeader.Size).CopyTo(datagram.AsSpan(UdxHeader.Size));
        return datagram;
    }

    private byte[] Ranges()
    {
        var ranges = new byte[_random.Next(250) * UdxSacks.RangeSize];
        for (var place = 0; place < ranges.Length; place += UdxSacks.RangeSize)
        {
            var start = Number(60);
            UdxSacks.Write(ranges.AsSpan(place), start, start + Number(10));
        }
        return ranges;
    }

    private uint Number(int near) => _random.Next(10) switch
    {
        0 => (uint)_random.Next(),
        1 => (uint)_random.Next(5000),
        2 => uint.MaxValue - (uint)_random.Next(3),
        _ => (uint)_random.Next(near),
    };

    private static readonly UdpAddress UdxFuzzPeer = new(0x7f000001, 4000);
}
