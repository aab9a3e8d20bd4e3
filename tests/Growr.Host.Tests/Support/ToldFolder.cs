using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Host.Books;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;
using RocksDbSharp;

[assembly: AssemblyFixture(typeof(ToldFolder))]

namespace Growr.Host.Tests.Support;

/// <summary>The data folder of a demo that was told and stopped, once for all tests; each takes a copy and does to it what it likes.</summary>
public sealed class ToldFolder : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly OnDemand _shared;

    public ToldFolder() => _shared = new OnDemand(async () => Report = (await GrowrProcess.RunAsync("demo", "--data", Source, "--json")).Json);

    /// <summary>The object the demo printed.</summary>
    public JsonElement Report { get { _shared.Wait(); return field; } private set; }

    public void Dispose() => _folder.Dispose();

    /// <summary>Key of a book as the demo printed it.</summary>
    public CoreKey Key(string name, bool isPublic)
    {
        var book = Report.GetProperty("books").EnumerateArray().First(book =>
            book.GetProperty("name").GetString() == name && book.GetProperty("public").GetBoolean() == isPublic);
        Assert.True(CoreKey.TryParse(book.GetProperty("key").GetString(), out var key));
        return key;
    }

    public TestFolder Copy()
    {
        _shared.Wait();
        var copy = new TestFolder();
        foreach (var folder in Directory.EnumerateDirectories(Source, "*", SearchOption.AllDirectories)) Directory.CreateDirectory(Target(folder));
        foreach (var file in Directory.EnumerateFiles(Source, "*", SearchOption.AllDirectories)) File.Copy(file, Target(file));
        return copy;

        string Target(string path) => Path.Combine(copy.Path, Path.GetRelativePath(Source, path));
    }

    /// <summary>Changes what a stopped node has stored of a core.</summary>
    /// <param name="folder">The data folder.</param>
    /// <param name="core">The core.</param>
    /// <param name="kind">H the head, B a block, N a tree node.</param>
    /// <param name="index">Of the block or node.</param>
    /// <param name="change">Makes the new bytes from the old ones; null removes them.</param>
    public static void Change(TestFolder folder, CoreKey core, char kind, ulong? index, Func<byte[], byte[]?> change)
    {
        using var database = RocksDb.Open(new DbOptions(), Path.Combine(folder.Path, "cores"));
        var number = database.Get([0, 0, 0, 0, (byte)'C', .. core.Span]);
        byte[] page = [.. number, .. kind switch { 'B' => StoredRows.BlockPageKey(index!.Value), 'N' => StoredRows.NodePageKey(index!.Value), _ => [(byte)kind] }];
        var row = database.Get(page);
        if (kind == 'N') database.Put(page, StoredRows.ChangeNode(row, index!.Value, change));
        else if (kind == 'B' && row is not null && StoredRows.ChangeBlock(row, index!.Value, change) is { } changedPage) database.Put(page, changedPage);
        else
        {
            var key = kind == 'B' ? [.. number, .. StoredRows.BlockKey(index!.Value)] : page;
            if (change(database.Get(key)) is { } changed) database.Put(key, changed);
            else database.Remove(key);
        }
    }

    /// <summary>Leaves a book of a stopped node in conflict: a log of one other block, signed with the same key, was shown.</summary>
    public static CoreConflict Contradict(TestFolder folder, string name, bool isPublic)
    {
        using var books = new StoredBooks(folder.Path);
        using var keys = KeyStore.Open(folder.Path, mayCreate: false);
        var kind = AllBooks.Kinds.Single(kind => kind.Name == name && kind.IsPublic == isPublic);
        var writer = keys.Writer(BookCores.NameOf(new OrganizationFile(folder.Path).Read().Single().Id, kind));
        using var elsewhere = new MemoryCoreStorage();
        var (core, other) = (books.Cores.Open(writer.CoreKey), elsewhere.Open(writer.CoreKey));
        other.Commit(Feed.PlanAppend(other, writer.Manifest, writer.KeyPair, [new byte[] { 1 }]));
        Assert.True(SignedLog.TryRead(other, other.Head, 1, out var shown));
        Assert.Null(CoreConflict.Compare(core, fork: 0, lengthBlocks: 1, shown!, out var conflict, out _));
        Assert.Equal(CommitOutcome.Committed, core.Commit(new CoreCommit { Expected = core.Head, Conflict = conflict }));
        return conflict!;
    }

    /// <summary>Flips a bit in the middle of what it is given.</summary>
    public static byte[] Flip(byte[] bytes)
    {
        var flipped = bytes.ToArray();
        flipped[bytes.Length / 2] ^= 4;
        return flipped;
    }

    private string Source => Path.Combine(_folder.Path, "data");
}
