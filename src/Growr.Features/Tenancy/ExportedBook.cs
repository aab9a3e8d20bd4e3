using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Features.Tenancy;

/// <summary>A book as it was at one signed head, however much is added while it is read.</summary>
internal sealed class ExportedBook(GrowrNode node, TenantId tenant, BookKind kind, LogHead head)
{
    public string Name => NameOf(kind);

    public static string NameOf(BookKind kind) => kind.IsPublic ? $"{kind.Name}-public" : kind.Name;

    public object Head => new
    {
        Key = Handle.Key.ToHex(),
        Manifest = Convert.ToHexStringLower(Handle.Core.Manifest.Span),
        head.Fork,
        Length = head.LengthBlocks,
        ByteLength = head.SizeBytes,
        TreeHash = Convert.ToHexStringLower(head.TreeHash.Span),
        Signature = Convert.ToHexStringLower(head.Signature.Span),
        IsEncrypted = !kind.IsPublic,
    };

    /// <summary>The blocks as they were signed.</summary>
    public IEnumerable<byte[]> Blocks()
    {
        for (ulong index = 0; index < head.LengthBlocks; index++)
            yield return Handle.Core.TryGetBlock(index, out var block)
                ? block.ToArray()
                : throw new InvalidDataException($"Block {index} of the book {Name} is missing.");
    }

    public IEnumerable<ExportedRow> Rows(string prefix = "")
    {
        if (head.LengthBlocks == 0)
            yield break;
        var range = BookReader.Below(prefix, RowsPerRead);
        while (Read(range) is [.., var last] rows)
        {
            foreach (var row in rows)
                yield return row;
            range = range with { Gte = null, Gt = Encoding.UTF8.GetBytes(last.Key) };
        }
    }

    private List<ExportedRow> Read(BeeRange range) =>
    [
        .. BeeTree.At(BookReader.Plain(Handle.Core, Handle.Encryption), head.LengthBlocks).Range(range)
            .Select(row => new ExportedRow(Encoding.UTF8.GetString(row.Key.Span), JsonNode.Parse(row.Value.Span))),
    ];

    // Asked for each time: books may be closed while a slow client reads.
    private BookHandle Handle => node.BooksOf(tenant).Handles.First(handle => handle.Kind == kind);

    private const int RowsPerRead = 200;
}

internal sealed record ExportedRow(string Key, JsonNode? Value);
