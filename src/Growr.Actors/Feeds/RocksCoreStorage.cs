using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Text;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// All cores of a node in one RocksDB database. The feed actors write through it, replication reads it from any thread.
/// Everything committed survives a restart and loss of power; one process at a time may have the folder open.
/// </summary>
public sealed class RocksCoreStorage : ICoreStorage, IDeletesCores
{
    private readonly RocksDatabase _database;
    private readonly Lock _catalogGate = new();
    private readonly ConcurrentDictionary<CoreKey, uint> _numbers = new();
    private readonly ConcurrentDictionary<DiscoveryKey, CoreKey> _keys = new();
    private readonly ConcurrentDictionary<CoreKey, RecentCoreStore> _open = new();
    private readonly RecentBlocks _recent = new();
    private uint _numberLast;
    private int _generation;

    private RocksCoreStorage(RocksDatabase database)
    {
        _database = database;
        LoadCatalog();
    }

    /// <summary>Opens the database in a folder, making both when they are not there.</summary>
    /// <exception cref="StorageLockedException">Another process, or this one, has it open already.</exception>
    /// <exception cref="CorruptCoreException">What is stored is damaged.</exception>
    /// <exception cref="IOException">The disk refuses; the message names the folder and the mend.</exception>
    public static RocksCoreStorage Open(string folder)
    {
        var database = RocksDatabase.Open(folder);
        try { return new RocksCoreStorage(database); }
        catch
        {
            database.Dispose();
            throw;
        }
    }

    /// <summary>The folder, as a full path.</summary>
    public string Folder => _database.Folder;

    public IReadOnlyList<CoreKey> Keys => [.. _numbers.Keys];

    /// <summary>The oldest release that may use the node's data; null for any.</summary>
    public Version? OldestRelease { get; private set; }

    /// <summary>Raises <see cref="OldestRelease"/>, durably.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    public void RequireRelease(Version oldest)
    {
        lock (_catalogGate)
        {
            if (oldest <= OldestRelease) return;
            _database.EnsureWritable(NewCoreBytes);
            using var batch = new RocksBatch();
            batch.Put(RocksKeys.Format, FormatFor(oldest));
            _database.Write(batch);
            OldestRelease = oldest;
        }
    }

    public ICoreStore Open(CoreKey key)
    {
        if (_open.TryGetValue(key, out var open)) return open;
        lock (_catalogGate)
        {
            if (_open.TryGetValue(key, out open)) return open;
            if (!_numbers.ContainsKey(key)) AddToCatalog(key);
            return _open[key] = new RecentCoreStore(new RocksCoreStore(key, _numbers[key], _database), _recent);
        }
    }

    internal bool Has(CoreKey key) => _numbers.ContainsKey(key);

    /// <summary>Opens a core and keeps nothing of it in memory. The caller has at most one for each key.</summary>
    internal RocksCoreStore OpenUnkept(CoreKey key)
    {
        lock (_catalogGate)
        {
            if (!Has(key)) AddToCatalog(key);
            return new RocksCoreStore(key, _numbers[key], _database);
        }
    }

    public bool TryFind(DiscoveryKey discoveryKey, out ICoreStore? core)
    {
        core = _keys.TryGetValue(discoveryKey, out var key) ? Open(key) : null;
        return core is not null;
    }

    /// <summary>
    /// Writes everything that is stored here into a new folder, but of some cores no more than that they exist and what they
    /// owe: once that folder stands in place of this one, their writers write them anew. Nothing here is changed.
    /// </summary>
    /// <param name="emptied">Cores to be emptied; of these nothing is read that could be damaged.</param>
    /// <param name="folder">A folder that does not exist yet.</param>
    /// <exception cref="CorruptCoreException">Something else is damaged, too; the message names the core.</exception>
    /// <exception cref="IOException">The disk refuses.</exception>
    public void RewriteWithout(IReadOnlySet<CoreKey> emptied, string folder)
    {
        foreach (var key in emptied)
            if (_numbers.TryGetValue(key, out var number) && IsInConflict(number))
                throw new IOException($"Core {key} is in conflict and cannot be rebuilt: its key signed two logs, and "
                    + "a rebuild would remove the evidence. Run \"growr book recover\" instead.");
        using var target = RocksDatabase.Open(folder);
        _database.CopyTo(target, RocksKeys.OfCore(0));
        foreach (var (key, number) in _numbers)
        {
            if (!emptied.Contains(key)) Copy(key, number, target);
            else
            {
                using var batch = new RocksBatch();
                batch.Put(RocksKeys.Head(number), CoreRecord.Empty.Encode());
                if (Pledge(key) is { } pledge) batch.Put(RocksKeys.UserData(number, RebuildPledge.Name), pledge);
                target.Write(batch);
            }
        }
    }

    /// <summary>
    /// Writes into a new folder what must never be forgotten of the cores in another one: which there are, and what
    /// their keys have signed. Their writers write the blocks again, and come to the same or stop. The cores can be
    /// open in another process.
    /// </summary>
    /// <param name="cores">The folder of the cores.</param>
    /// <param name="folder">A folder that does not exist yet.</param>
    /// <param name="scratch">A folder for notes, to be removed afterwards.</param>
    /// <param name="look">Is shown each core whose head can be read.</param>
    /// <returns>The <see cref="OldestRelease"/> of the cores.</returns>
    /// <exception cref="CorruptCoreException">The catalog of cores is damaged.</exception>
    /// <exception cref="IOException">The disk refuses.</exception>
    public static Version? WritePledges(string cores, string folder, string scratch, Action<ICoreReader> look)
    {
        using var storage = new RocksCoreStorage(RocksDatabase.OpenBeside(cores, scratch));
        using var target = RocksDatabase.CreateSmall(folder);
        storage._database.CopyTo(target, RocksKeys.OfCore(0));
        foreach (var (key, number) in storage._numbers) storage.WritePledge(key, number, target);
        foreach (var key in storage.Keys)
            try { look(storage.Open(key)); }
            catch (CoreDamagedException) { }        // a damaged head binds nobody, and its book is written again
        return storage.OldestRelease;
    }

    /// <summary>Whether the disk has refused the last write.</summary>
    public bool IsRefusing => _database.IsRefusing;

    void IDeletesCores.Delete(CoreKey key)
    {
        lock (_catalogGate)
        {
            if (!_numbers.TryGetValue(key, out var number)) return;
            var (start, end) = (RocksKeys.OfCore(number), RocksKeys.OfCore(number + 1));
            _database.EnsureWritable(NewCoreBytes);
            using var batch = new RocksBatch();
            batch.Delete(RocksKeys.CatalogEntry(key));
            batch.DeleteRange(start, end);
            _database.Write(batch);
            _open.TryRemove(key, out _);
            _keys.TryRemove(DiscoveryKey.Of(key), out _);
            _numbers.TryRemove(key, out _);
            _database.Purge(start, end);
        }
    }

    /// <inheritdoc cref="RocksDatabase.DropCache"/>
    public void DropCache() => _database.DropCache();

    public void Dispose() => _database.Dispose();

    private void WritePledge(CoreKey key, uint number, RocksDatabase target)
    {
        var conflict = RocksKeys.Conflict(number);
        var shown = RocksKeys.UserData(number, FeedContinuity.AnotherHeadName);
        using var batch = new RocksBatch();
        batch.Put(RocksKeys.Head(number), CoreRecord.Empty.Encode());
        // A core that stands still because of evidence goes on standing still.
        if (IsInConflict(number)) batch.Put(conflict, _database.Get(conflict));
        try
        {
            if (Pledge(key) is { } pledge) batch.Put(RocksKeys.UserData(number, RebuildPledge.Name), pledge);
        }
        catch (IOException) when (_database.Has(shown)) { batch.Put(shown, _database.Get(shown)); }
        target.Write(batch);
    }

    private bool IsInConflict(uint number)
    {
        try { return _database.Has(RocksKeys.Conflict(number)); }
        catch (CorruptCoreException) { return false; }      // nothing but the rebuild would mend that page
    }

    private void Copy(CoreKey key, uint number, RocksDatabase target)
    {
        try { _database.CopyTo(target, RocksKeys.OfCore(number)); }
        catch (CorruptCoreException cause)
        {
            throw new CorruptCoreException($"Core {key} is damaged, too, and must be rebuilt together with the "
                + $"others: {cause.Found}", cause);
        }
    }

    private byte[]? Pledge(CoreKey key)
    {
        try { return RebuildPledge.For(Open(key)); }
        catch (CoreDamagedException) { return null; }       // its head cannot even be read
    }

    private void AddToCatalog(CoreKey key)
    {
        _database.EnsureWritable(NewCoreBytes);
        if (_generation != _database.Generation) LoadCatalog();
        if (_numbers.ContainsKey(key)) return;
        var number = checked(_numberLast + 1);
        var value = new byte[RocksKeys.NumberBytes];
        BinaryPrimitives.WriteUInt32BigEndian(value, number);
        using var batch = new RocksBatch();
        batch.Put(RocksKeys.Format, FormatFor(OldestRelease));
        batch.Put(RocksKeys.CatalogEntry(key), value);
        batch.Put(RocksKeys.Head(number), CoreRecord.Empty.Encode());
        _database.Write(batch);
        Remember(key, number);
    }

    // Also after the database was reopened: an entry that a full disk refused may be there after all, and owns its number.
    private void LoadCatalog()
    {
        _generation = _database.Generation;
        var format = _database.Get(RocksKeys.Format) ?? Format;
        if (format is [_, .. var text] && Version.TryParse(Encoding.ASCII.GetString(text), out var oldest))
            OldestRelease = oldest;
        if (!format.AsSpan().SequenceEqual(FormatFor(OldestRelease)))
            throw new IOException($"{Folder} was written by {Other(format)} growr. Use that release, or choose "
                + "another --data folder.");
        foreach (var (key, value) in _database.List(RocksKeys.Catalog))
        {
            var name = key.AsSpan(RocksKeys.Catalog.Length);
            if (name.Length != Bytes32.Size || value.Length != RocksKeys.NumberBytes)
                throw new CorruptCoreException($"The catalog of cores in {Folder} is damaged.");
            Remember(new CoreKey(name), BinaryPrimitives.ReadUInt32BigEndian(value));
        }
    }

    private void Remember(CoreKey key, uint number)
    {
        _numberLast = Math.Max(_numberLast, number);
        _keys[DiscoveryKey.Of(key)] = key;
        _numbers[key] = number;
    }

    // The first release knows no release numbers, but it refuses a format with anything behind it as a newer one.
    private static byte[] FormatFor(Version? oldest) => [.. Format, .. Encoding.ASCII.GetBytes($"{oldest}")];

    private static string Other(byte[] format) => format.Length == 1 && format[0] < Format[0] ? "an older" : "a newer";

    /// <summary>1 had a row for each block and each tree node.</summary>
    private static readonly byte[] Format = [2];
    private const int NewCoreBytes = 256;
}
