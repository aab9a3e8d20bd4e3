using System.Buffers.Binary;
using RocksDbSharp;

namespace Growr.Actors.Feeds;

/// <summary>
/// The native database of one folder. Readers share it and never wait for a write; only reopening and disposing
/// exclude them, because the native handle changes. After a write the disk refused, RocksDB accepts no other: the next
/// writer reopens the folder first, and what that finds on the disk is the truth. RocksDB merges tables in the background, and refuses all writes
/// once it meets damage there, whichever core's: then the tables are left as they are until the process ends.
/// </summary>
internal sealed class RocksDatabase : IDisposable
{
    private readonly ReaderWriterLockSlim _handle = new();
    private readonly WriteOptions _synced = new WriteOptions().SetSync(true);
    private readonly Cache _cache = Cache.CreateLru(CacheBytes);
    private RocksDb? _database;
    private bool _isDisposed;
    private volatile bool _isRefusing;
    private volatile bool _isMerging = true;
    private int _generation;

    private RocksDatabase(string folder, Func<Cache, RocksDb> open) => (Folder, _database) = (folder, open(_cache));

    public string Folder { get; }

    /// <summary>Counts reopenings. Who loaded state under an older generation loads it again.</summary>
    public int Generation => Volatile.Read(ref _generation);

    /// <exception cref="StorageLockedException">Somebody else has the folder open.</exception>
    /// <exception cref="CorruptCoreException">The files contradict themselves.</exception>
    /// <exception cref="IOException">The folder cannot be made, read or written.</exception>
    public static RocksDatabase Open(string folder)
    {
        folder = Path.GetFullPath(folder);
        CreateFolder(folder);
        return new RocksDatabase(folder, cache => OpenNative(folder, cache));
    }

    /// <summary>Makes a database for a few rows. It reserves no space ahead, which could fill a tight disk.</summary>
    /// <inheritdoc cref="Open"/>
    public static RocksDatabase CreateSmall(string folder)
    {
        CreateFolder(folder);
        return new RocksDatabase(folder, cache =>
        {
            var options = Options(Recovery.TolerateCorruptedTailRecords, cache, merges: true);
            RocksDbSharp.Native.Instance.rocksdb_options_set_allow_fallocate(options.Handle, 0);
            return Opened(folder, () => RocksDb.Open(options, folder));
        });
    }

    /// <summary>
    /// Opens a folder to read what is committed at this moment, also while another process writes there.
    /// </summary>
    /// <param name="folder">The folder.</param>
    /// <param name="scratch">A folder of the caller, for the notes that RocksDB makes about itself.</param>
    /// <inheritdoc cref="Open"/>
    public static RocksDatabase OpenBeside(string folder, string scratch)
    {
        folder = Path.GetFullPath(folder);
        CreateFolder(scratch);
        for (var tries = 1; ; tries++)
        {
            // The writer may merge tables, and delete the old ones, just while they are looked up.
            try { return new RocksDatabase(folder, _ => Opened(folder, Beside)); }
            catch (IOException) when (tries < TriesMax) { }
        }

        RocksDb Beside() => RocksDb.OpenAsSecondary(new DbOptions(), folder, scratch);
    }

    public byte[]? Get(ReadOnlySpan<byte> key)
    {
        _handle.EnterReadLock();
        try { return Native.Get(key); }
        catch (RocksDbException cause) { throw CannotRead(cause); }
        finally { _handle.ExitReadLock(); }
    }

    /// <summary>What a reader makes of a value's bytes, which are not copied; its default when there is no value.</summary>
    public T? Get<T>(ReadOnlySpan<byte> key, ISpanDeserializer<T> reader)
    {
        _handle.EnterReadLock();
        try { return Native.Get(key, reader); }
        catch (RocksDbException cause) { throw CannotRead(cause); }
        finally { _handle.ExitReadLock(); }
    }

    public bool Has(ReadOnlySpan<byte> key)
    {
        _handle.EnterReadLock();
        try { return Native.HasKey(key); }
        catch (RocksDbException cause) { throw CannotRead(cause); }
        finally { _handle.ExitReadLock(); }
    }

    /// <summary>Everything under a prefix, in order of key. For the catalog, not for blocks.</summary>
    public List<(byte[] Key, byte[] Value)> List(byte[] prefix)
    {
        var found = new List<(byte[], byte[])>();
        _handle.EnterReadLock();
        try
        {
            using var rows = Native.NewIterator();
            for (rows.Seek(prefix); rows.Valid() && rows.GetKeySpan().StartsWith(prefix); rows.Next())
                found.Add((rows.Key(), rows.Value()));
            // An iterator ends at damage as it does at the end.
            RocksDbSharp.Native.Instance.rocksdb_iter_get_error(rows.Handle);
        }
        catch (RocksDbException cause) { throw CannotRead(cause); }
        finally { _handle.ExitReadLock(); }
        return found;
    }

    /// <summary>Copies all rows of a core, durably, and reads nothing of any other.</summary>
    public void CopyTo(RocksDatabase target, byte[] prefix)
    {
        _handle.EnterReadLock();
        try
        {
            var end = RocksKeys.OfCore(BinaryPrimitives.ReadUInt32BigEndian(prefix) + 1);
            using var rows = Native.NewIterator(readOptions: new ReadOptions().SetIterateUpperBound(end).SetFillCache(false));
            // Behind the bare prefix, which in an index may still stand for the end of the page before.
            rows.Seek([.. prefix, 1]);
            while (rows.Valid())
            {
                using var batch = new RocksBatch();
                for (var bytes = 0L; rows.Valid() && bytes < CopyBytes; rows.Next())
                {
                    batch.Put(rows.GetKeySpan(), rows.GetValueSpan());
                    bytes += rows.GetKeySpan().Length + rows.GetValueSpan().Length;
                }
                target.Write(batch);
            }
            RocksDbSharp.Native.Instance.rocksdb_iter_get_error(rows.Handle);
        }
        catch (RocksDbException cause) { throw CannotRead(cause); }
        finally { _handle.ExitReadLock(); }
    }

    /// <summary>Call before planning a write: reopens the folder when the disk refused the last one.</summary>
    /// <exception cref="IOException">The disk still refuses; readers go on with what is stored.</exception>
    public void EnsureWritable(long bytes)
    {
        if (!_isRefusing) return;
        _handle.EnterWriteLock();
        try
        {
            if (!_isRefusing) return;
            if (_database is not null) ProbeDisk(bytes + MemoryTableBytes(_database));
            _database?.Dispose();
            _database = null;
            _database = OpenNative(Folder, _cache, _isMerging);
            _generation++;
            _isRefusing = false;
        }
        finally { _handle.ExitWriteLock(); }
    }

    /// <summary>All of a batch or nothing, durable when this returns.</summary>
    /// <exception cref="IOException">The disk refused.</exception>
    public void Write(RocksBatch batch)
    {
        _handle.EnterReadLock();
        try { WriteNative(batch); }
        finally { _handle.ExitReadLock(); }
    }

    /// <summary>
    /// The same while no one reads: for a batch that takes rows away. Whoever then sees them gone, sees too what
    /// <paramref name="publish"/> has told.
    /// </summary>
    /// <exception cref="IOException">The disk refused; nothing is published.</exception>
    public void WriteAlone(RocksBatch batch, Action publish)
    {
        _handle.EnterWriteLock();
        try
        {
            WriteNative(batch);
            publish();
        }
        finally { _handle.ExitWriteLock(); }
    }

    /// <summary>Whether the disk has refused the last write.</summary>
    public bool IsRefusing => _isRefusing;

    /// <summary>Frees what it has kept of the tables.</summary>
    public void DropCache()
    {
        RocksDbSharp.Native.Instance.rocksdb_cache_set_capacity(_cache.Handle, 0);
        RocksDbSharp.Native.Instance.rocksdb_cache_set_capacity(_cache.Handle, (nuint)CacheBytes);
        GC.KeepAlive(_cache);
    }

    /// <summary>Rewrites the files that hold a range of keys, so that deleted rows are gone from them.</summary>
    public void Purge(byte[] start, byte[] end)
    {
        _handle.EnterReadLock();
        try { Native.CompactRange(start, end); }
        finally { _handle.ExitReadLock(); }
    }

    public void Dispose()
    {
        _handle.EnterWriteLock();
        try
        {
            _isDisposed = true;
            _database?.Dispose();
            _database = null;
            DropCache();
        }
        finally { _handle.ExitWriteLock(); }
    }

    private void WriteNative(RocksBatch batch)
    {
        try
        {
            using var rows = batch.ToNative();
            Native.Write(rows, _synced);
        }
        catch (RocksDbException cause)
        {
            if (IsCorruption(cause)) _isMerging = false;
            _isRefusing = true;
            throw CannotWrite(cause);
        }
    }

    private RocksDb Native
    {
        get
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return _database ?? throw new IOException($"{Folder} was closed after the disk refused a write. {Mend}");
        }
    }

    // RocksDB writes what it holds in memory when it opens; closing before there is room for that would end the reading too.
    private void ProbeDisk(long bytes)
    {
        var probe = Path.Combine(Folder, "room.probe");
        try
        {
            using var file = new FileStream(
                probe, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
            var page = new byte[1 << 16];
            for (var left = bytes + ReserveBytes; left > 0; left -= page.Length) file.Write(page);
            file.Flush(flushToDisk: true);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            throw CannotWrite(cause);
        }
    }

    private static long MemoryTableBytes(RocksDb database) =>
        long.TryParse(database.GetProperty("rocksdb.cur-size-all-mem-tables"), out var bytes) ? bytes : 0;

    private static void CreateFolder(string folder)
    {
        try { Directory.CreateDirectory(folder); }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"Cannot make the folder {folder}: {cause.Message.TrimEnd('.')}. "
                + "Choose another --data folder.", cause);
        }
    }

    private static RocksDb OpenNative(string folder, Cache cache, bool merges = true) =>
        Opened(folder, () => OpenOrDropTornCommit(folder, cache, merges));

    private static RocksDb Opened(string folder, Func<RocksDb> open)
    {
        try { return open(); }
        catch (RocksDbException cause) when (IsLock(cause)) { throw new StorageLockedException(folder, cause); }
        catch (RocksDbException cause) when (IsCorruption(cause))
        {
            throw new CorruptCoreException($"The database in {folder} is damaged: {cause.Message}.", cause);
        }
        catch (RocksDbException cause) when (cause.Message.EndsWith("Permission denied", StringComparison.Ordinal))
        {
            throw new IOException($"Cannot open {folder}: {cause.Message}. Correct the file's owner and mode, for "
                + $"example with: chown -R {Environment.UserName} {folder}", cause);
        }
        catch (RocksDbException cause) { throw new IOException($"Cannot open {folder}: {cause.Message}. {Mend}", cause); }
    }

    // A last commit that is merely too short is dropped by RocksDB itself; one with holes makes it refuse the whole folder.
    private static RocksDb OpenOrDropTornCommit(string folder, Cache cache, bool merges)
    {
        try { return RocksDb.Open(Options(Recovery.TolerateCorruptedTailRecords, cache, merges), folder); }
        catch (RocksDbException cause) when (IsCorruption(cause) && RocksLog.IsTornAtEnd(folder))
        {
            return RocksDb.Open(Options(Recovery.PointInTime, cache, merges), folder);
        }
    }

    // With the first key of each page in the index, a list of one core's rows reads no page of another, which may be damaged.
    // With the filter, a key that a table lacks costs no read: a block is looked for under two keys, in each level.
    private static DbOptions Options(Recovery recovery, Cache cache, bool merges) => new DbOptions()
        .SetBlockBasedTableFactory(new BlockBasedTableOptions().SetIndexType(BinarySearchWithFirstKey)
            .SetBlockCache(cache)
            .SetFilterPolicy(BloomFilterPolicy.Create(bits_per_key: 10, use_block_based_builder: false)))
        .SetDisableAutoCompactions(merges ? 0 : 1)
        .SetCreateIfMissing()
        .SetWalRecoveryMode(recovery)
        .SetWriteBufferSize(WriteBufferBytes)
        .SetInfoLogLevel(InfoLogLevel.Warn)
        .SetMaxLogFileSize(1 << 20)
        .SetKeepLogFileNum(4)
        .SetStatsDumpPeriodSec(0);

    private static bool IsLock(RocksDbException cause) => cause.Message.Contains("lock file", StringComparison.OrdinalIgnoreCase)
        || cause.Message.Contains("lock hold by current process", StringComparison.OrdinalIgnoreCase);

    private static bool IsCorruption(RocksDbException cause) => cause.Message.StartsWith("Corruption", StringComparison.Ordinal);

    private Exception CannotRead(RocksDbException cause) => IsCorruption(cause)
        ? new CorruptCoreException($"A value stored in {Folder} is damaged: {cause.Message}.", cause)
        : new IOException($"Cannot read from {Folder}: {cause.Message}. {Mend}", cause);

    private IOException CannotWrite(Exception cause) => cause is RocksDbException damage && IsCorruption(damage)
        ? new($"A damaged table in {Folder} stopped a write: {cause.Message}. Writes continue, but tables are no "
            + "longer merged. Stop the node and run \"growr book audit\" to see which books are damaged. Tables are "
            + "merged again once these are rebuilt.", cause)
        : new($"Cannot write to {Folder}: {cause.Message}. {Mend} Everything that was acknowledged is safe.", cause);

    private const string Mend = "Free space on that disk or repair it, then try again.";
    private const BlockBasedTableIndexType BinarySearchWithFirstKey = (BlockBasedTableIndexType)3;
    private const ulong WriteBufferBytes = 16 << 20;
    private const ulong CacheBytes = 32 << 20;
    private const long ReserveBytes = 1 << 20;
    private const long CopyBytes = 1 << 20;
    private const int TriesMax = 5;
}
