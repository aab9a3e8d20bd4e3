namespace Growr.Hypercore.Tests.Fuzz;

/// <summary>Tries a decoder, each input by itself.</summary>
internal sealed class DecoderWorker(FuzzTarget target, int worker, bool isMutated) : FuzzWorker
{
    private readonly FuzzInput _input = new(FuzzRun.Random(worker + (isMutated ? 100 : 0)), target.Samples);

    public override ReadOnlyMemory<byte> Last => _input.Bytes;

    protected override void Go()
    {
        var input = isMutated ? _input.Mutated() : _input.Random();
        var most = target.BytesMax + (long)target.BytesPerByteMax * input.Length;
        var bytes = Measure(input, out var isAccepted);
        // The runtime allocates too, now and then, for what it does with the code: what an input costs, it costs each time.
        for (var again = 0; again < 3 && bytes > Math.Min(most, MostBytes); again++) bytes = Math.Min(bytes, Measure(input, out _));
        Spent(bytes, most);
        if (isAccepted) Accepted++;
        Done++;
    }

    private long Measure(ReadOnlyMemory<byte> input, out bool isAccepted)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        isAccepted = target.Decode(input);
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
