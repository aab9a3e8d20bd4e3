using System.Buffers.Binary;
using System.Text;

namespace Growr.Features.Documents;

/// <summary>A TrueType font: how wide its glyphs are, where their ink begins, and a font of some of them alone.</summary>
/// <remarks>Source: OpenType 1.9, tables head, hhea, hmtx, loca, glyf and maxp.</remarks>
internal sealed class TrueTypeFile
{
    private readonly byte[] _file;
    private readonly Dictionary<string, (int Start, int Length)> _tables = [];
    private readonly bool _hasLongPlaces;
    private readonly int _widths;

    public TrueTypeFile(byte[] file)
    {
        _file = file;
        for (var i = 0; i < Short(4); i++)
            _tables[Encoding.ASCII.GetString(file, 12 + 16 * i, 4)] = (
                (int)Long(12 + 16 * i + 8),
                (int)Long(12 + 16 * i + 12)
            );
        _hasLongPlaces = Short(_tables["head"].Start + 50) == 1;
        _widths = Short(_tables["hhea"].Start + 34);
        UnitsPerEm = Short(_tables["head"].Start + 18);
        (Ascent, Descent) = ((short)Short(_tables["hhea"].Start + 4), (short)Short(_tables["hhea"].Start + 6));
    }

    public int UnitsPerEm { get; }
    public int Ascent { get; }
    public int Descent { get; }

    /// <summary>How far the next glyph is, in units of the font.</summary>
    public int WidthOf(int glyph) => Short(_tables["hmtx"].Start + 4 * Math.Min(glyph, _widths - 1));

    /// <summary>The left and upper end of a glyph's ink; null for one without ink.</summary>
    public (int Left, int Top)? InkOf(int glyph)
    {
        var ink = Outline(glyph);
        return ink.IsEmpty
            ? null
            : (BinaryPrimitives.ReadInt16BigEndian(ink[2..]), BinaryPrimitives.ReadInt16BigEndian(ink[8..]));
    }

    /// <summary>A font with some glyphs, numbered in the order in which they are given; the first must be 0, the one for missing characters.</summary>
    public byte[] With(IReadOnlyList<int> glyphs)
    {
        var kept = glyphs.ToList(); // grows by the parts of composed glyphs
        var (outlines, places, widths) = (new MemoryStream(), new MemoryStream(), new MemoryStream());
        for (var i = 0; i < kept.Count; i++)
        {
            Put(places, outlines.Position, 4);
            outlines.Write(Renumbered(Outline(kept[i]).ToArray(), kept));
            while (outlines.Position % 4 != 0)
                outlines.WriteByte(0);
            Put(widths, WidthOf(kept[i]), 2);
            Put(widths, InkOf(kept[i])?.Left ?? 0, 2);
        }
        Put(places, outlines.Position, 4);
        var (head, hhea, maxp) = (Table("head"), Table("hhea"), Table("maxp"));
        BinaryPrimitives.WriteInt16BigEndian(head.AsSpan(50), 1);
        BinaryPrimitives.WriteUInt16BigEndian(hhea.AsSpan(34), (ushort)kept.Count);
        BinaryPrimitives.WriteUInt16BigEndian(maxp.AsSpan(4), (ushort)kept.Count);
        return Written([
            ("glyf", outlines.ToArray()),
            ("head", head),
            ("hhea", hhea),
            ("hmtx", widths.ToArray()),
            ("loca", places.ToArray()),
            ("maxp", maxp),
        ]);
    }

    private ReadOnlySpan<byte> Outline(int glyph)
    {
        var (loca, glyf) = (_tables["loca"].Start, _tables["glyf"].Start);
        int Place(int index) => _hasLongPlaces ? (int)Long(loca + 4 * index) : 2 * Short(loca + 2 * index);
        return _file.AsSpan(glyf + Place(glyph), Place(glyph + 1) - Place(glyph));
    }

    /// <summary>Composed glyphs name their parts by number.</summary>
    private static byte[] Renumbered(byte[] outline, List<int> kept)
    {
        if (outline.Length == 0 || BinaryPrimitives.ReadInt16BigEndian(outline) >= 0)
            return outline;
        for (int at = 10, flags = MoreParts; (flags & MoreParts) != 0;)
        {
            flags = BinaryPrimitives.ReadUInt16BigEndian(outline.AsSpan(at));
            var part = BinaryPrimitives.ReadUInt16BigEndian(outline.AsSpan(at + 2));
            if (!kept.Contains(part))
                kept.Add(part);
            BinaryPrimitives.WriteUInt16BigEndian(outline.AsSpan(at + 2), (ushort)kept.IndexOf(part));
            at +=
                4
                + ((flags & 0x0001) != 0 ? 4 : 2)
                + (
                    (flags & 0x0008) != 0 ? 2
                    : (flags & 0x0040) != 0 ? 4
                    : (flags & 0x0080) != 0 ? 8
                    : 0
                );
        }
        return outline;
    }

    private static byte[] Written((string Name, byte[] Content)[] tables)
    {
        using var file = new MemoryStream();
        Put(file, 0x00010000, 4);
        foreach (var number in (int[])[tables.Length, 64, 2, 16 * tables.Length - 64])
            Put(file, number, 2);
        var place = 12 + 16 * tables.Length;
        foreach (var (name, content) in tables)
        {
            file.Write(Encoding.ASCII.GetBytes(name));
            Put(file, Sum(content), 4);
            Put(file, place, 4);
            Put(file, content.Length, 4);
            place += (content.Length + 3) / 4 * 4;
        }
        foreach (var (_, content) in tables)
        {
            file.Write(content);
            while (file.Position % 4 != 0)
                file.WriteByte(0);
        }
        return file.ToArray();
    }

    private static uint Sum(byte[] content)
    {
        var sum = 0u;
        for (var i = 0; i < content.Length; i++)
            sum = unchecked(sum + ((uint)content[i] << (24 - i % 4 * 8)));
        return sum;
    }

    private static void Put(MemoryStream file, long number, int bytes)
    {
        for (var i = bytes - 1; i >= 0; i--)
            file.WriteByte((byte)(number >> (8 * i)));
    }

    private byte[] Table(string name) => _file.AsSpan(_tables[name].Start, _tables[name].Length).ToArray();

    private ushort Short(int at) => BinaryPrimitives.ReadUInt16BigEndian(_file.AsSpan(at));

    private uint Long(int at) => BinaryPrimitives.ReadUInt32BigEndian(_file.AsSpan(at));

    private const int MoreParts = 0x0020;
}
