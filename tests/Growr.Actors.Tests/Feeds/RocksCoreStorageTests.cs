using Growr.Actors.Feeds;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using RocksDbSharp;
using static Growr.Actors.Tests.Feeds.Commits;

namespace Growr.Actors.Tests.Feeds;

public sealed class RocksCoreStorageTests : CoreStorageContract, IDisposable
{
    private readonly TempFolder _folder = new();
    private RocksCoreStorage _storage;

    public RocksCoreStorageTests() => _storage = RocksCoreStorage.Open(_folder.Path);

    private protected override ICoreStorage Storage => _storage;

    public void Dispose()
    {
        _storage.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void Everything_committed_is_there_after_a_restart()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "one", "two") with { Manifest = Bytes("manifest"), UserData = Offset("17") });
        _storage.Open(Key("b"));
        var head = core.Head;
        Reopen();
        Assert.Equal([Key("a"), Key("b")], _storage.Keys.OrderBy(key => key == Key("b")));
        Assert.True(_storage.TryFind(DiscoveryKey.Of(Key("a")), out var again));
        Assert.True(head.IsSameAs(again!.Head));
        Assert.Equal(head.SizeBytes, again.Head.SizeBytes);
        Assert.Equal("signed 2", Text(again.Head.Signature));
        Assert.Equal("manifest", Text(again.Manifest));
        Assert.Equal("17", again.UserData("offset"));
        Assert.Equal("two", again.Block(1));
        Assert.True(again.TryGetNode(2, out var node));
        Assert.Equal(Leaf(1, "two"), node);
        Assert.Equal(2UL, again.ContiguousLengthBlocks);
        Assert.Equal(CommitOutcome.Committed, again.Commit(Append(again, "three")));
    }

    [Fact]
    public void What_a_fork_dropped_stays_gone_after_a_restart()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "zero", "one", "two") with { Nodes = Nodes(5) });
        core.Commit(Fork(core.Head, 1, 1));
        core.Commit(new CoreCommit { Expected = core.Head, Cleared = new ClearedBlocks(0, 1) });
        Reopen();
        core = _storage.Open(Key("a"));
        Assert.Equal((1UL, 1UL, 0UL), (core.Head.Fork, core.Head.LengthBlocks, core.ContiguousLengthBlocks));
        Assert.Null(core.Block(0) ?? core.Block(1) ?? core.Block(2));
        Assert.Equal("0", string.Join(' ', Enumerable.Range(0, 5).Where(i => core.TryGetNode((ulong)i, out _))));
    }

    [Fact]
    public void A_block_of_the_fork_that_was_left_is_not_read_again()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "zero", "one"));
        Assert.Equal("one", core.Block(1));
        core.Commit(Fork(core.Head, 1, 1));
        Assert.Null(core.Block(1));
        core.Commit(Append(core, "other"));
        Assert.Equal(("zero", "other"), (core.Block(0), core.Block(1)));
        core.Commit(new CoreCommit { Expected = core.Head, Cleared = new ClearedBlocks(0, 1) });
        Assert.Equal((null, "other"), (core.Block(0), core.Block(1)));
    }

    [Fact]
    public void Who_looks_for_damage_reads_the_disk()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "one"));
        Assert.Equal("one", core.Block(0));
        _storage.Dispose();
        Assert.Equal("one", core.Block(0));
        Assert.Throws<ObjectDisposedException>(() => CoreCheck.Stored(core).TryGetBlock(0, out _));
    }

    [Fact]
    public void A_conflict_is_known_after_a_restart()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "one") with { Conflict = Contradiction() });
        Reopen();
        core = _storage.Open(Key("a"));
        Assert.Equal(Contradiction().Encode(), core.Conflict!.Encode());
        Assert.Equal(CommitOutcome.InConflict, core.Commit(Append(core, "two")));
    }

    [Fact]
    public void Damaged_evidence_of_a_conflict_is_refused_naming_the_core()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "one") with { Conflict = Contradiction() });
        _storage.Dispose();
        Overwrite(RocksKeys.Conflict(1), [1]);
        _storage = RocksCoreStorage.Open(_folder.Path);
        var refused = Assert.Throws<CorruptCoreException>(() => _storage.Open(Key("a")));
        Assert.Contains(Key("a").ToId(), refused.Message, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_damaged_page_of_one_core_keeps_no_other_from_being_found_copied_or_written()
    {
        using var source = new TempFolder();
        for (var start = 0; start < 4; start++)         // each leaves a table, enough to be merged
        {
            using var storage = RocksCoreStorage.Open(source.Path);
            storage.Open(Key("a")).Commit(Append(storage.Open(Key("a")), Noise(start)));
            storage.Open(Key("b")).Commit(Append(storage.Open(Key("b")), "small"));
        }
        var table = Directory.GetFiles(source.Path, "*.sst").MaxBy(path => new FileInfo(path).LastWriteTimeUtc)!;
        var bytes = File.ReadAllBytes(table);
        bytes[bytes.Length / 2] ^= 16;
        File.WriteAllBytes(table, bytes);

        using var damaged = RocksCoreStorage.Open(source.Path);
        Assert.Equal(2, damaged.Keys.Count);
        var other = damaged.Open(Key("b"));
        var patience = TimeProvider.System.GetTimestamp();
        while (TryAppend() && TimeProvider.System.GetElapsedTime(patience) < Patience.Time) { }
        for (var i = 0; i < 200; i++) Assert.True(TryAppend());
        damaged.RewriteWithout(new HashSet<CoreKey> { Key("a") }, Path.Combine(source.Path, "rebuilt"));
        using var rebuilt = RocksCoreStorage.Open(Path.Combine(source.Path, "rebuilt"));
        Assert.Equal((0UL, other.Head.LengthBlocks), (rebuilt.Open(Key("a")).Head.LengthBlocks, rebuilt.Open(Key("b")).ContiguousLengthBlocks));

        bool TryAppend()
        {
            try { return other.Commit(Append(other, "small")) == CommitOutcome.Committed; }
            catch (IOException cause)
            {
                Assert.Contains("growr book audit", cause.Message, StringComparison.Ordinal);
                return false;
            }
        }

        static string Noise(int seed)
        {
            var random = new Random(seed);
            return string.Create(200_000, random, (text, from) => { foreach (ref var letter in text) letter = (char)from.Next('0', 'z'); });
        }
    }

    [Fact]
    public void Cores_made_after_a_restart_do_not_touch_those_before()
    {
        foreach (var name in new[] { "a", "b" }) Write(name);
        Reopen();
        foreach (var name in new[] { "c", "d" }) Write(name);
        Reopen();
        foreach (var name in new[] { "a", "b", "c", "d" })
            Assert.Equal($"only block of {name}", _storage.Open(Key(name)).Block(0));

        void Write(string name)
        {
            var core = _storage.Open(Key(name));
            core.Commit(Append(core, $"only block of {name}"));
        }
    }

    [Fact]
    public void A_second_opening_of_the_folder_is_refused_with_what_to_do()
    {
        var refused = Assert.Throws<StorageLockedException>(() => RocksCoreStorage.Open(_folder.Path));
        Assert.Equal($"Another growr process is using {_folder.Path}. Stop it, or choose another --data "
            + "folder.", refused.Message);
        var core = _storage.Open(Key("a"));
        Assert.Equal(CommitOutcome.Committed, core.Commit(Append(core, "still ours")));
    }

    [Fact]
    public void A_folder_that_is_a_file_is_refused_by_name()
    {
        var file = Path.Combine(_folder.Path, "file");
        File.WriteAllText(file, "");
        var refused = Assert.Throws<IOException>(() => RocksCoreStorage.Open(file));
        Assert.Contains(file, refused.Message, StringComparison.Ordinal);
        Assert.Contains("Choose another --data folder", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_damaged_head_is_refused_naming_the_core()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "one"));
        _storage.Open(Key("b"));
        _storage.Dispose();
        Overwrite(RocksKeys.Head(1), [1, 0, 5]);
        _storage = RocksCoreStorage.Open(_folder.Path);
        var refused = Assert.Throws<CorruptCoreException>(() => _storage.Open(Key("a")));
        Assert.Contains(Key("a").ToId(), refused.Message, StringComparison.Ordinal);
        Assert.Contains(_folder.Path, refused.Message, StringComparison.Ordinal);
        Assert.Equal(0UL, _storage.Open(Key("b")).Head.LengthBlocks);
    }

    [Fact]
    public void A_damaged_tree_node_is_refused_naming_the_core()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "one"));
        _storage.Dispose();
        var key = new byte[RocksKeys.NodePageBytes];
        RocksKeys.WriteNodePage(key, 1, 0, 0);
        Overwrite(key, [1]);
        _storage = RocksCoreStorage.Open(_folder.Path);
        var damaged = _storage.Open(Key("a"));
        foreach (var refused in new[]
        {
            Assert.Throws<CorruptCoreException>(() => damaged.TryGetNode(0, out _)),
            Assert.Throws<CorruptCoreException>(() => damaged.Commit(Append(damaged, "two"))),
        })
            Assert.Contains(Key("a").ToId(), refused.Message, StringComparison.Ordinal);
        Assert.Equal((1UL, "one"), (damaged.Head.LengthBlocks, damaged.Block(0)));
    }

    [Fact]
    public void A_damaged_page_of_blocks_is_refused_naming_the_core_and_the_block()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "zero", "one", "two", "three"));
        _storage.Dispose();
        var key = new byte[RocksKeys.IndexedBytes];
        RocksKeys.WriteBlockPage(key, 1, 0);
        Overwrite(key, [15, 0, 0, 0]);
        _storage = RocksCoreStorage.Open(_folder.Path);
        var damaged = _storage.Open(Key("a"));
        for (var attempt = 0; attempt < 3; attempt++)
            Assert.StartsWith($"Block 2 of core {Key("a")}", Assert.Throws<CorruptCoreException>(() => damaged.Block(2)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Who_looks_for_damage_reads_past_the_pages_that_are_kept()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "zero", "one", "two", "three"));
        _storage.Dispose();
        using (var database = RocksDatabase.Open(_folder.Path))
        {
            var store = new RocksCoreStore(Key("a"), 1, database);
            for (var read = 0; read < 12; read++) Assert.Equal("two", store.Block(2));
            var key = new byte[RocksKeys.IndexedBytes];
            RocksKeys.WriteBlockPage(key, 1, 0);
            using var changed = new RocksBatch();
            changed.Put(key, [15, 0, 0, 0]);
            database.Write(changed);
            Assert.Equal("two", store.Block(2));
            Assert.Throws<CorruptCoreException>(() => new StoredCore(store).Block(2));
        }
        _storage = RocksCoreStorage.Open(_folder.Path);
    }

    [Fact]
    public void A_page_that_was_read_again_and_again_is_not_what_it_was_after_a_commit()
    {
        var core = _storage.Open(Key("a"));
        core.Commit(Append(core, "zero", "one", "two", "three", "four"));
        for (var read = 0; read < 12; read++) Assert.Equal("three", core.Block(3));
        core.Commit(Fork(core.Head, 3, 3));
        Assert.Null(core.Block(3));
        core.Commit(Append(core, "new 3", "new 4", "new 5", "new 6"));
        for (var read = 0; read < 12; read++) Assert.Equal("two, new 3", $"{core.Block(2)}, {core.Block(3)}");
    }

    [Fact]
    public void A_database_of_another_program_is_refused()
    {
        _storage.Dispose();
        Overwrite(RocksKeys.Format, [3]);
        var newer = Assert.Throws<IOException>(() => RocksCoreStorage.Open(_folder.Path));
        Assert.Contains("a newer growr", newer.Message, StringComparison.Ordinal);
        Overwrite(RocksKeys.Format, [1]);
        var older = Assert.Throws<IOException>(() => RocksCoreStorage.Open(_folder.Path));
        Assert.Contains("an older growr", older.Message, StringComparison.Ordinal);
        Overwrite(RocksKeys.Format, [2]);
        _storage = RocksCoreStorage.Open(_folder.Path);
    }

    [Fact]
    public void After_disposal_nothing_is_read_or_written()
    {
        var core = _storage.Open(Key("a"));
        _storage.Dispose();
        Assert.Throws<ObjectDisposedException>(() => core.TryGetBlock(0, out _));
        Assert.Throws<ObjectDisposedException>(() => core.Commit(Append(core, "one")));
    }

    private void Reopen()
    {
        _storage.Dispose();
        _storage = RocksCoreStorage.Open(_folder.Path);
    }

    private void Overwrite(byte[] key, byte[] value)
    {
        using var database = RocksDb.Open(new DbOptions(), _folder.Path);
        database.Put(key, value);
    }
}
