using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Noise;
using Growr.Hypercore.Rpc;
using Growr.Hypercore.Tests.Replication;

namespace Growr.Hypercore.Tests.Rpc;

/// <summary>A whole session, whose frames a test writes and reads as they are before encryption.</summary>
internal sealed class CallWire : IDisposable
{
    public const string Protocol = "growr/rpc", OpenFrame = "0001010967726f77722f72706300";

    private readonly KeyPair _identity = TestCores.VectorWriter();
    private readonly SecretStream _stream;

    public CallWire(bool isCaller)
    {
        Node = new PeerNode(isCaller);
        _stream = new SecretStream(!isCaller, _identity, new SeededRandom(1), Node.Now);
        for (var turn = 0; turn < 3; turn++)
        {
            Flush();
            Frames();
        }
        if (isCaller) Calls.Open(Protocol);
        else Calls.Accept(protocol => protocol == Protocol);
    }

    public PeerNode Node { get; }

    public CallSession Calls => Node.Session.Calls;

    public Violation? Violation => (Node.Session.State as SecretStreamState.Closed)?.Reason;

    public List<CallEvent> Give(params IEnumerable<string> frames)
    {
        foreach (var frame in frames) _stream.Send(Convert.FromHexString(frame), Node.Now);
        Flush();
        var events = new List<CallEvent>();
        while (Calls.TryPollEvent(out var news)) events.Add(news);
        return events;
    }

    public List<string> Frames()
    {
        var frames = new List<string>();
        while (Node.Take() is { Length: > 0 } bytes)
        {
            _stream.Receive(bytes, Node.Now);
            while (_stream.TryPollMessage(out var frame)) frames.Add(Convert.ToHexStringLower(frame));
        }
        return frames;
    }

    public void Dispose()
    {
        Node.Dispose();
        _stream.Dispose();
        _identity.Dispose();
    }

    private void Flush()
    {
        var bytes = new ArrayBufferWriter<byte>();
        if (_stream.TryPollTransmit(bytes)) Node.Give(bytes.WrittenSpan.ToArray());
    }
}
