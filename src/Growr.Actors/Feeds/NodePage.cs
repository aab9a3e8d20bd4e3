using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using RocksDbSharp;

namespace Growr.Actors.Feeds;

/// <summary>
/// Tree nodes that lie in one row: a subtree of six depths, which is 63 nodes over 32 of the lowest. Pages of level 0 stand on the
/// leaves, those of level 1 on the nodes above their tops, and so on. A page is rewritten whenever nodes come to it.
/// </summary>
/// <remarks>
/// Row: which nodes are held, one bit each in the order of their indexes (8 bytes, little endian); bytes of a size (1, from 1 to 8);
/// hashes of the nodes held (32 each); their sizes, little endian.
/// </remarks>
internal sealed class NodePage : ISpanDeserializer<bool?>
{
    public const int Nodes = 63;

    /// <summary>Enough for every log: its indexes stay below 2^53.</summary>
    public const int Levels = 9;

    private readonly TreeNode[] _nodes = new TreeNode[Nodes];
    private ulong _held;

    /// <summary>Where a node lies.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static (int Level, ulong Page, int Position) PlaceOf(ulong index)
    {
        var depth = FlatTree.Depth(index);
        var (level, inside) = Math.DivRem(depth, Depths);
        var offset = FlatTree.Offset(index);
        var (page, column) = (offset >> (Depths - 1 - inside), offset & (Wide(inside) - 1));
        return (level, page, (int)FlatTree.Index(inside, column));
    }

    /// <summary>How many blocks lie below a page of a level, as a power of two.</summary>
    public static int BlocksLog2(int level) => level * Depths + Depths - 1;

    /// <summary>How many blocks lie below one of the lowest nodes of a level, as a power of two.</summary>
    public static int BlocksOfLowestLog2(int level) => level * Depths;

    /// <summary>The node at a position of a row, which is empty when there is none.</summary>
    public static PageRead Read(ReadOnlySpan<byte> row, int position, out ulong sizeBytes, out Hash hash)
    {
        (sizeBytes, hash) = (0, default);
        if (row.IsEmpty) return PageRead.Absent;
        if (!IsWhole(row, out var held, out var count, out var width)) return PageRead.Damaged;
        if ((held >> position & 1) == 0) return PageRead.Absent;
        var rank = BitOperations.PopCount(held & ((1UL << position) - 1));
        hash = new Hash(row.Slice(HeaderBytes + rank * Bytes32.Size, Bytes32.Size));
        sizeBytes = ReadSize(row.Slice(HeaderBytes + count * Bytes32.Size + rank * width, width));
        return PageRead.Held;
    }

    public bool IsEmpty => _held == 0;

    /// <summary>Makes the page what a row says, or empty.</summary>
    /// <returns>False for bytes that nobody wrote.</returns>
    public bool TryLoad(ReadOnlySpan<byte> row)
    {
        _held = 0;
        if (row.IsEmpty) return true;
        if (!IsWhole(row, out var held, out var count, out var width)) return false;
        var hashes = row[HeaderBytes..];
        var sizes = hashes[(count * Bytes32.Size)..];
        _held = held;
        for (; held != 0; held &= held - 1, hashes = hashes[Bytes32.Size..], sizes = sizes[width..])
            _nodes[BitOperations.TrailingZeroCount(held)] = new TreeNode(0, ReadSize(sizes[..width]), new Hash(hashes[..Bytes32.Size]));
        return true;
    }

    /// <summary>The same, straight from native memory.</summary>
    bool? ISpanDeserializer<bool?>.Deserialize(ReadOnlySpan<byte> row) => TryLoad(row);

    /// <summary>Puts a node to its position.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Put(int position, in TreeNode node)
    {
        _nodes[position] = node;
        _held |= 1UL << position;
    }

    /// <summary>Forgets every node that lies over a block from one on.</summary>
    /// <param name="block">The first block that is dropped, counted from the first below the page.</param>
    /// <param name="level">The page's level.</param>
    public void DropFrom(ulong block, int level)
    {
        for (var position = 0; position < Nodes; position++)
        {
            var end = (FlatTree.RightSpan((ulong)position) / 2 + 1) << (level * Depths);
            if (end > block) _held &= ~(1UL << position);
        }
    }

    /// <summary>Bytes of the row.</summary>
    public int SizeBytes => HeaderBytes + BitOperations.PopCount(_held) * (Bytes32.Size + Width());

    /// <summary>Writes the row, of <see cref="SizeBytes"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Write(Span<byte> row)
    {
        var (count, width) = (BitOperations.PopCount(_held), Width());
        BinaryPrimitives.WriteUInt64LittleEndian(row, _held);
        row[sizeof(ulong)] = (byte)width;
        var (hash, size) = (HeaderBytes, HeaderBytes + count * Bytes32.Size);
        Span<byte> whole = stackalloc byte[sizeof(ulong)];
        for (var held = _held; held != 0; held &= held - 1, hash += Bytes32.Size, size += width)
        {
            ref readonly var node = ref _nodes[BitOperations.TrailingZeroCount(held)];
            node.Hash.Span.CopyTo(row[hash..]);
            BinaryPrimitives.WriteUInt64LittleEndian(whole, node.SizeBytes);
            whole[..width].CopyTo(row[size..]);
        }
    }

    /// <summary>Bytes that the largest size takes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Width()
    {
        var all = 0UL;
        for (var held = _held; held != 0; held &= held - 1) all |= _nodes[BitOperations.TrailingZeroCount(held)].SizeBytes;
        return (BitOperations.Log2(all) >> 3) + 1;
    }

    private static bool IsWhole(ReadOnlySpan<byte> row, out ulong held, out int count, out int width)
    {
        (held, count, width) = (0, 0, 0);
        if (row.Length < HeaderBytes) return false;
        held = BinaryPrimitives.ReadUInt64LittleEndian(row);
        (count, width) = (BitOperations.PopCount(held), row[sizeof(ulong)]);
        return held >> Nodes == 0 && width is >= 1 and <= sizeof(ulong) && row.Length == HeaderBytes + count * (Bytes32.Size + width);
    }

    private static ulong ReadSize(ReadOnlySpan<byte> bytes)
    {
        var size = 0UL;
        for (var i = bytes.Length - 1; i >= 0; i--) size = size << 8 | bytes[i];
        return size;
    }

    private static ulong Wide(int inside) => 1UL << (Depths - 1 - inside);

    private const int Depths = 6;
    private const int HeaderBytes = sizeof(ulong) + 1;
}
