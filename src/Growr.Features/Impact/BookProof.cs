using System.Collections.Immutable;
using System.Text;
using Growr.Actors.Books;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Features.Impact;

/// <summary>A part of a book, with everything that ties it to the book's key. Bytes are in Base64.</summary>
/// <param name="Manifest">Names the key that signs; its hash is the book's key.</param>
/// <param name="LengthBlocks">Number of blocks that were signed.</param>
/// <param name="Fork">How often the book was cut back; 0 for the books of this node.</param>
/// <param name="TreeHash">The hash over all blocks, in hex.</param>
/// <param name="Signature">The signature of length and hash, as Hypercore sends it.</param>
/// <param name="Blocks">The blocks that a reader of the rows passes, starting from the newest.</param>
/// <param name="Nodes">The roots of the tree of hashes, and the nodes that lead from each block to its root.</param>
internal sealed record BookProof(
    string Manifest, long LengthBlocks, long Fork, string TreeHash, string Signature,
    ImmutableArray<ProvenBlock> Blocks, ImmutableArray<ProofNode> Nodes)
{
    public const int RowsMax = 500;

    public static BookProof Of(ICoreReader core, string prefix, string? after, ulong sinceBlocks) =>
        Of(core, core.Head, prefix, after, sinceBlocks, long.MaxValue);

    /// <summary>The same of a copy, whose writer chooses how large its blocks are.</summary>
    /// <exception cref="BeeBlockMissingException">The copy lacks a block.</exception>
    /// <exception cref="InvalidDataException">It lacks a node of its tree, or the blocks have more bytes.</exception>
    public static BookProof Of(
        ICoreReader core, LogHead head, string prefix, string? after, ulong sinceBlocks, long bytesMax)
    {
        var range = BookReader.Below(prefix, RowsMax);
        if (after?.StartsWith(prefix, StringComparison.Ordinal) == true)
            range = range with { Gte = null, Gt = Encoding.UTF8.GetBytes(after) };
        var passed = new PassedBlocks(core, head.LengthBlocks, bytesMax);
        _ = BeeTree.Newest(passed).Range(range).Count();
        var needed = FlatTree.FullRoots(head.LengthBlocks).ToHashSet();
        var earlier = sinceBlocks <= head.LengthBlocks ? FlatTree.FullRoots(sinceBlocks) : [];
        foreach (var start in passed.All.Keys.Select(FlatTree.Leaf).Concat(earlier))
            for (var node = start; needed.Add(node); node = FlatTree.Parent(node))
                needed.Add(FlatTree.Sibling(node));
        return new(
            Convert.ToBase64String(core.Manifest.Span), (long)head.LengthBlocks, (long)head.Fork, head.TreeHash.ToHex(),
            Convert.ToBase64String(head.Signature.Span),
            [.. passed.All.Select(block => new ProvenBlock((long)block.Key, block.Value))],
            [.. needed.Order().Select(index => ProofNode.Of(core, index))]);
    }

    private sealed class PassedBlocks(ICoreReader core, ulong length, long bytesLeft) : IBeeBlocks
    {
        public SortedDictionary<ulong, string> All { get; } = [];

        public ulong LengthBlocks => length;

        public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block)
        {
            if (!core.TryGetBlock(index, out block))
                return false;
            if (!All.ContainsKey(index) && (bytesLeft -= block.Length) < 0)
                throw new InvalidDataException($"The blocks of core {core.Key} are too large.");
            All[index] = Convert.ToBase64String(block.Span);
            return true;
        }
    }
}

/// <summary>A block of a book.</summary>
/// <param name="Index">Its place in the book, from 0.</param>
/// <param name="Bytes">Its content.</param>
internal sealed record ProvenBlock(long Index, string Bytes);

/// <summary>A node of a book's tree of hashes.</summary>
/// <param name="Index">Its place in the flat tree; block n is node 2n.</param>
/// <param name="SizeBytes">Size of all blocks below it.</param>
/// <param name="Hash">Its hash, in hex.</param>
internal sealed record ProofNode(long Index, long SizeBytes, string Hash)
{
    public static ProofNode Of(ICoreReader core, ulong index) => core.TryGetNode(index, out var node)
        ? new((long)index, (long)node.SizeBytes, node.Hash.ToHex())
        : throw new InvalidDataException($"Core {core.Key} lacks tree node {index}.");
}
