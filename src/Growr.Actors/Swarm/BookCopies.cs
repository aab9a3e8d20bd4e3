using System.Collections.Concurrent;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Swarm;

/// <summary>The copies in one folder, and which of them peers may read.</summary>
/// <param name="folder">Is made when the first copy is stored.</param>
/// <param name="warn">Hears of damage.</param>
public sealed class BookCopies(string folder, Action<string> warn) : IBookCopies, IDisposable
{
    /// <summary>The folder's name within a node's data folder.</summary>
    public const string FolderName = "copies";

    private readonly ConcurrentDictionary<DiscoveryKey, CoreKey> _served = new();

    // However many visits there are, only two threads wait for the disk.
    private readonly TaskScheduler _disk =
        new ConcurrentExclusiveSchedulerPair(TaskScheduler.Default, 2).ConcurrentScheduler;

    internal CopyStorage Storage { get; } = new(folder, warn);

    public Task<IBookCopy?> OpenAsync(CoreKey book) =>
        OnDiskAsync<IBookCopy?>(() => Stored(book, null) is { } lease ? new BookCopy(lease) : null);

    public Task ServeAsync(CoreKey book)
    {
        _served[DiscoveryKey.Of(book)] = book;
        return Task.CompletedTask;
    }

    public Task DeleteAsync(CoreKey book)
    {
        _served.TryRemove(DiscoveryKey.Of(book), out _);
        return OnDiskAsync(() => Storage.Delete(book));
    }

    public void Dispose() => Storage.Dispose();

    internal CopyLease? LeaseServed(DiscoveryKey name, Action changed) =>
        _served.TryGetValue(name, out var book) ? Stored(book, changed) : null;

    internal bool IsServed(CoreKey book) => _served.ContainsKey(DiscoveryKey.Of(book));

    internal Task<T> OnDiskAsync<T>(Func<T> work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.RunContinuationsAsynchronously, _disk);

    internal Task OnDiskAsync(Action work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.RunContinuationsAsynchronously, _disk);

    private CopyLease? Stored(CoreKey book, Action? changed)
    {
        var lease = Storage.Lease(book, changed: changed);
        if (lease.Copy.IsStored) return lease;
        lease.Dispose();
        return null;
    }
}

/// <summary>A copy as its readers in this process get it.</summary>
internal sealed class BookCopy(CopyLease ownedLease) : IBookCopy
{
    public ICoreReader Core => ownedLease;

    public ICoreReader? WithRows(string prefix) =>
        ownedLease.Copy.Marked(MarkOf(prefix)) is { } head ? ownedLease.At(head) : null;

    public void MarkRows(string prefix, ulong lengthBlocks) => ownedLease.Copy.Mark(MarkOf(prefix), lengthBlocks);

    public void Dispose() => ownedLease.Dispose();

    private static string MarkOf(string prefix) => $"growr/rows/{prefix}";
}
