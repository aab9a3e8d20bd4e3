using System.Buffers;
using Growr.Hypercore.Mux;
using Growr.Hypercore.Noise;

namespace Growr.Hypercore.Tests.Fuzz;

/// <summary>
/// Says tapes to nodes, and here and there something else, encrypted as it should be: an input is a frame that is not on the
/// tape. A connection goes on until the tape ends or the node has had enough.
/// </summary>
internal sealed class SessionWorker(IReadOnlyList<SessionTape> tapes, int worker, bool isMutated) : FuzzWorker
{
    private const long BytesMax = 256 * 1024;
    private const long BytesPerByteMax = 64;

    private static readonly Instant Now = new(0);

    private readonly SeededRandom _random = FuzzRun.Random(worker + (isMutated ? 100 : 0));
    private readonly FuzzInput _input = new(FuzzRun.Random(worker + 1000), [.. tapes.SelectMany(tape => tape.Frames)]);
    private readonly ArrayBufferWriter<byte> _wire = new();
    private byte[] _last = [];

    public override ReadOnlyMemory<byte> Last => _last;

    protected override void Go()
    {
        var tape = _random.Pick(tapes);
        using var node = tape.CreateNode(tape);
        using var speaker = tape.OpenStream(isNodes: false);
        var changePercent = _random.Pick([25, 60, 90]);
        foreach (var frame in tape.Frames)
        {
            var isChanged = _random.Chance(changePercent);
            if (_random.Chance(3)) continue;
            _last = isChanged ? Changed(frame) : frame;
            Say(node, speaker);
            if (node.IsOver || Fault is not null) return;
            if (!isChanged) continue;
            Done++;
            Accepted++;
        }
    }

    private void Say(TapedNode node, SecretStream speaker)
    {
        speaker.Send(_last, Now);
        _wire.ResetWrittenCount();
        speaker.TryPollTransmit(_wire);
        var before = GC.GetAllocatedBytesForCurrentThread();
        node.Hear(_wire.WrittenSpan);
        var heard = _wire.WrittenCount;
        _wire.ResetWrittenCount();
        node.Speak(_wire);
        Spent(GC.GetAllocatedBytesForCurrentThread() - before, BytesMax + BytesPerByteMax * heard);
        if (node.IsOver) Done++;
    }

    private byte[] Changed(byte[] frame)
    {
        if (isMutated && _random.Chance(70)) return ItemChanged(frame);
        return (isMutated ? _input.Mutated(frame) : Noise()).ToArray();
    }

    /// <summary>Noise alone ends a connection at its first byte: most of it is dressed as a message of the first channel.</summary>
    private ReadOnlyMemory<byte> Noise()
    {
        var noise = _input.Random();
        return _random.Chance(20) ? noise : (byte[])[1, (byte)_random.Next(11), .. noise.Span];
    }

    /// <summary>One message of a frame is changed, and the lengths around it made right again.</summary>
    private byte[] ItemChanged(byte[] frame)
    {
        var items = Items(frame);
        var writer = new MuxBatchWriter();
        var place = _random.Next(items.Count);
        for (var i = 0; i < items.Count; i++)
            writer.Add((uint)items[i].Channel, items[i].Type, i == place ? _input.Mutated(items[i].Body.Span).Span : items[i].Body.Span);
        var output = new ArrayBufferWriter<byte>();
        writer.TryTake(output);
        return output.WrittenSpan.ToArray();
    }

    private static List<MuxItem> Items(byte[] frame)
    {
        var (items, reader) = (new List<MuxItem>(), new MuxFrameReader());
        reader.Start(frame);
        while (reader.TryPeek(out var item) == MuxFrameReader.Found.Item)
        {
            items.Add(item);
            reader.Advance();
        }
        return items;
    }
}
