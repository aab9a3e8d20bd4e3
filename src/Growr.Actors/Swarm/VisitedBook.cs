using System.Text;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>Decides which blocks of a book a visit asks for.</summary>
internal sealed class VisitedBook(BookExchange exchange, BookCopy ownedCopy, BookCopies copies, IDisposable ownedUse)
    : IVisitedBook
{
    private const int BlocksAtOnce = 256;

    private readonly long _receivedBefore = exchange.ReceivedBytes;

    public ICoreReader Core => ownedCopy.Core;

    public long ReceivedBytes => exchange.ReceivedBytes - _receivedBefore;

    public ICoreReader? WithRows(string prefix) => ownedCopy.WithRows(prefix);

    public async Task<bool> CopyRowsAsync(string prefix, ulong lengthBlocks, long bytesMax, CancellationToken stop)
    {
        await exchange.UntilAsync(() => Core.Head.LengthBlocks >= lengthBlocks, stop);
        var start = Encoding.UTF8.GetBytes(prefix);
        var range = new BeeRange { Gte = start, Lt = (byte[])[.. start, byte.MaxValue] };
        var (passed, before) = (new PassedBlocks(Core, bytesMax, stop), exchange.ReceivedBytes);
        var walk = new BeeRangeBlocks(BeeTree.At(passed, lengthBlocks), range);
        while (walk.NextMissing(BlocksAtOnce) is { Count: > 0 } missing)
        {
            if (IsTooMuch()) return false;
            await FetchAsync(
                [.. missing.Select(exchange.Replica.Want)], () => IsTooMuch() || missing.All(Core.HasBlock), stop);
        }
        await copies.OnDiskAsync(() => ownedCopy.MarkRows(prefix, lengthBlocks));
        return true;

        bool IsTooMuch() => Math.Max(passed.SizeBytes, exchange.ReceivedBytes - before) > bytesMax;
    }

    public Task CopyAllAsync(ulong lengthBlocks, CancellationToken stop) => FetchAsync(
        [exchange.Replica.Want(0, lengthBlocks, DownloadOrder.Linear)],
        () => Core.ContiguousLengthBlocks >= lengthBlocks, stop);

    public Task CopyTreeAsync(ulong lengthBlocks, CancellationToken stop) => HasTree(lengthBlocks)
        ? Task.CompletedTask
        : FetchAsync([exchange.Replica.Want(lengthBlocks - 1)], () => HasTree(lengthBlocks), stop);

    public Task GrownAsync(ulong lengthBlocks, CancellationToken stop) =>
        exchange.UntilAsync(() => Core.Head.LengthBlocks > lengthBlocks, stop, isPatient: true);

    public void Dispose()
    {
        ownedUse.Dispose();
        ownedCopy.Dispose();
    }

    private bool HasTree(ulong lengthBlocks) =>
        lengthBlocks == 0 || SignedLog.TryRead(Core, Core.Head, lengthBlocks, out _);

    private async Task FetchAsync(DemandId[] demands, Func<bool> isDone, CancellationToken stop)
    {
        exchange.Wake();
        try { await exchange.UntilAsync(isDone, stop); }
        finally
        {
            foreach (var demand in demands) exchange.Replica.Cancel(demand);
            while (exchange.Replica.TryPollEvent(out _)) { }
            exchange.Wake();
        }
    }

    /// <summary>Counts held blocks too: otherwise each visit would copy another part of what is too large.</summary>
    private sealed class PassedBlocks(ICoreReader core, long bytesMax, CancellationToken stop) : IBeeBlocks
    {
        private readonly HashSet<ulong> _passed = [];

        public long SizeBytes { get; private set; }

        public ulong LengthBlocks => core.Head.LengthBlocks;

        public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block)
        {
            stop.ThrowIfCancellationRequested();
            block = default;
            if (SizeBytes > bytesMax || !core.TryGetBlock(index, out block)) return false;
            if (_passed.Add(index)) SizeBytes += block.Length;
            return SizeBytes <= bytesMax;
        }
    }
}
