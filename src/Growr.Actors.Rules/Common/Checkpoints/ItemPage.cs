using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Growr.Actors.Common.Checkpoints;

/// <summary>One node of an <see cref="ItemTree"/>.</summary>
internal sealed class ItemPage(byte[] bytes)
{
    public byte[] Bytes => bytes;

    /// <summary>0 for a page of items. Above it, each entry is the first key and the link of a page.</summary>
    public int Level => bytes[0];

    /// <summary>In the order of their keys.</summary>
    public ItemEntry[] Entries =>
        field ??= [.. Parts().Select(part => new ItemEntry(Encoding.UTF8.GetString(part.Key), part.Value))];

    public static ItemPage Of(int level, ItemEntry[] entries)
    {
        using var buffer = new MemoryStream(entries.Sum(entry => entry.SizeBytes) + sizeof(int));
        using var writer = new BinaryWriter(buffer);
        writer.Write((byte)level);
        writer.Write7BitEncodedInt(entries.Length);
        foreach (var (key, value) in entries)
        {
            writer.Write(key);
            writer.Write7BitEncodedInt(value.Count);
            writer.Write(value.AsSpan());
        }
        return new(buffer.ToArray());
    }

    /// <summary>Most pages of items are read for one key, so this makes no text of the others.</summary>
    public ItemEntry? Find(string key)
    {
        var wanted = Encoding.UTF8.GetBytes(key);
        foreach (var part in Parts())
            if (part.Key.AsSpan().SequenceEqual(wanted)) return new(key, part.Value);
        return null;
    }

    /// <summary>The last entry that is not behind a key, or else the first one.</summary>
    public int PlaceOf(string key) =>
        Array.BinarySearch(Entries, new(key, default), ByKey) is var at && at >= 0 ? at : Math.Max(0, ~at - 1);

    private IEnumerable<(ArraySegment<byte> Key, ArraySegment<byte> Value)> Parts()
    {
        using var reader = new BinaryReader(new MemoryStream(bytes) { Position = 1 });
        for (var left = reader.Read7BitEncodedInt(); left > 0; left--) yield return (Next(reader), Next(reader));
    }

    private ArraySegment<byte> Next(BinaryReader reader)
    {
        var length = reader.Read7BitEncodedInt();
        var part = new ArraySegment<byte>(bytes, (int)reader.BaseStream.Position, length);
        reader.BaseStream.Position += length;
        return part;
    }

    private static readonly Comparer<ItemEntry> ByKey =
        Comparer<ItemEntry>.Create((one, other) => string.CompareOrdinal(one.Key, other.Key));
}

/// <summary>A key with its bytes. Among changes, one without an array removes the item.</summary>
internal readonly record struct ItemEntry(string Key, ArraySegment<byte> Value)
{
    public int SizeBytes => Key.Length + Value.Count + 3;

    public PageLink Link => new(
        BinaryPrimitives.ReadInt64LittleEndian(Value), BinaryPrimitives.ReadInt64LittleEndian(Value[sizeof(long)..]));

    public static ItemEntry Of(string key, PageLink link)
    {
        var bytes = new byte[2 * sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, link.Number);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(sizeof(long)), link.Hash);
        return new(key, bytes);
    }
}

/// <summary>Where a page is, and what it must contain. The hash finds accidents, not attacks.</summary>
internal sealed record PageLink(long Number, long Hash)
{
    public static long HashOf(ReadOnlySpan<byte> bytes) =>
        BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(bytes));
}
