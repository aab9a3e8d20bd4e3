using Growr.Actors.Feeds;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Tests.Fuzz;
using static Growr.Actors.Tests.Feeds.Commits;

namespace Growr.Actors.Tests.Feeds;

/// <summary>What lies on the disk may have been changed there: every decoder of stored bytes, tried as those of strangers' bytes are.</summary>
public sealed class StoredRecordFuzzTests
{
    private static readonly FuzzTarget[] Targets =
    [
        new("stored core record", input => CoreRecord.TryDecode(input.Span, out _), Records()),
        new("stored page of blocks", IsPageOfBlocks, [BlockRow(0), BlockRow(0, 3, 4, 5), BlockRow([.. Enumerable.Range(0, BlockPage.Blocks)])])
        {
            BytesMax = 4096,
        },
        new("stored page of nodes", IsPageOfNodes, [NodeRow(0), NodeRow(0, 1, 2, 62), NodeRow([.. Enumerable.Range(0, NodePage.Nodes)])])
        {
            BytesMax = 8192,
        },
        new("stored log", input => RocksLog.Inspect(input.Span) == RocksLog.Finding.Whole, [Log()]),
    ];

    public static TheoryData<string> Names => [.. Targets.Select(target => target.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Any_stored_bytes_are_read_or_refused_without_exception_end_or_memory_beyond_the_limit(string name) =>
        FuzzRun.Run(Targets.Single(target => target.Name == name));

    // Block by block, what is one that is read must lie in the row; and a page that loads has no damaged block.
    private static bool IsPageOfBlocks(ReadOnlyMemory<byte> row)
    {
        var page = new BlockPage();
        var isLoaded = page.TryLoad(row);
        for (var position = 0; position < BlockPage.Blocks; position++)
        {
            var found = BlockPage.Read(row.Span, position, out var place);
            if (found == PageRead.Held) _ = row.Span[place];
            if (isLoaded && (found == PageRead.Damaged || found == PageRead.Held != page.Has(position)))
                throw new InvalidOperationException($"Block {position} of a page that loads is {found}.");
        }
        return isLoaded;
    }

    private static bool IsPageOfNodes(ReadOnlyMemory<byte> row)
    {
        var isLoaded = new NodePage().TryLoad(row.Span);
        for (var position = 0; position < NodePage.Nodes; position++)
            if (isLoaded == (NodePage.Read(row.Span, position, out _, out _) == PageRead.Damaged))
                throw new InvalidOperationException($"Node {position} of a page is damaged, or the page is, and not both.");
        return isLoaded;
    }

    private static byte[][] Records()
    {
        using var writer = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var manifest = Manifest.ForWriter(writer.PublicKey);
        var core = new MemoryCoreStorage().Open(manifest.DeriveKey());
        core.Commit(Feed.PlanAppend(core, manifest, writer, [Bytes("one"), Bytes("two")]));
        return [CoreRecord.Empty.Encode(), new CoreRecord(core.Head, core.Manifest, core.ContiguousLengthBlocks).Encode()];
    }

    private static byte[] BlockRow(params int[] positions)
    {
        var page = new BlockPage();
        foreach (var position in positions) Assert.True(page.TryPut(position, new byte[position * 7 % 40]));
        var row = new byte[page.SizeBytes];
        page.Write(row);
        return row;
    }

    private static byte[] NodeRow(params int[] positions)
    {
        var page = new NodePage();
        foreach (var position in positions) page.Put(position, new TreeNode((ulong)position, 100UL << position % 30, MerkleTree.EmptyHash));
        var row = new byte[page.SizeBytes];
        page.Write(row);
        return row;
    }

    private static byte[] Log()
    {
        using var folder = new TempFolder();
        using (var storage = RocksCoreStorage.Open(folder.Path))
        {
            var core = storage.Open(Key("a"));
            foreach (var size in new[] { 10, 300, 3 }) core.Commit(Append(core, new string('x', size)));
        }
        return File.ReadAllBytes(Directory.GetFiles(folder.Path, "*.log").Single());
    }
}
