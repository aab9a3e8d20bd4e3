using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// Copies of other nodes' books, in a database of their own that is made when the first is stored. So nothing that a
/// stranger names or signs reaches the node's own books, their backup or their alarms. A copy is in memory only while
/// somebody holds a <see cref="CopyLease"/>. Safe for many threads.
/// </summary>
internal sealed class CopyStorage(string folder, Action<string> warn) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<CoreKey, CopiedCore> _open = [];
    private readonly HashSet<CoreKey> _damaged = [];
    private RocksCoreStorage? _disk;
    private bool _isDisposed;

    public int OpenCount
    {
        get { lock (_gate) return _open.Count; }
    }

    /// <summary>The copy of a book; an empty one if none is stored, or if the stored one was damaged.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    public CopyLease Lease(CoreKey key, bool givesBlocks = true, Action? changed = null)
    {
        lock (_gate)
        {
            if (_damaged.Contains(key)) Delete(key);
            if (!_open.TryGetValue(key, out var copy)) _open[key] = copy = new CopiedCore(key, Load(key), this);
            var lease = new CopyLease(copy, this, givesBlocks, changed);
            copy.Leases = copy.Leases.Add(lease);
            return lease;
        }
    }

    public void Release(CopyLease lease)
    {
        lock (_gate)
        {
            var copy = lease.Copy;
            copy.Leases = copy.Leases.Remove(lease);
            if (!copy.Leases.IsEmpty || copy.IsOver) return;
            copy.End();
            _open.Remove(copy.Key);
        }
    }

    public void Delete(CoreKey key)
    {
        lock (_gate)
        {
            if (_open.Remove(key, out var copy)) copy.End();
            if (Directory.Exists(folder)) ((IDeletesCores)Disk).Delete(key);
            _damaged.Remove(key);
        }
    }

    /// <summary>Takes a copy out of use. It is deleted when it is next asked for.</summary>
    public void Condemn(CopiedCore copy, string found)
    {
        lock (_gate)
        {
            if (copy.IsOver) return;
            _damaged.Add(copy.Key);
            _open.Remove(copy.Key);
            copy.End();
        }
        WarnOfDamage(found);
    }

    /// <summary>Gives an empty copy its place on the disk.</summary>
    public void Place(CopiedCore copy)
    {
        lock (_gate)
            if (!copy.IsStored && !copy.IsOver) copy.Core = Disk.OpenUnkept(copy.Key);
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            foreach (var copy in _open.Values) copy.End();
            _open.Clear();
            _disk?.Dispose();
        }
    }

    private RocksCoreStorage Disk => _isDisposed
        ? throw new IOException("The copies of books are closed, because the node stops.")
        : _disk ??= OpenDisk();

    private RocksCoreStorage OpenDisk()
    {
        try { return RocksCoreStorage.Open(folder); }
        catch (CorruptCoreException damage)
        {
            // They may be the last copies of a lender that has vanished, so they are not deleted.
            var aside = Enumerable.Range(1, int.MaxValue).Select(number => $"{folder}.damaged-{number}")
                .First(path => !Directory.Exists(path));
            Directory.Move(folder, aside);
            FolderFlush.Flush(Path.GetDirectoryName(Path.GetFullPath(aside))!);
            warn($"{damage.Found} The folder was moved to {aside}, and books are copied again.");
            return RocksCoreStorage.Open(folder);
        }
    }

    private RocksCoreStore? Load(CoreKey key)
    {
        if (!Directory.Exists(folder) || !Disk.Has(key)) return null;
        try
        {
            var core = Disk.OpenUnkept(key);
            CoreCheck.Verify(core);
            return core;
        }
        catch (CoreDamagedException)
        {
            WarnOfDamage($"Core {key}: its head fails verification.");
            Delete(key);
            return null;
        }
    }

    private void WarnOfDamage(string found) => warn($"{found} This copy of another node's book is copied again.");
}
