using System.Globalization;
using System.Text;

namespace Growr.Features.Documents;

/// <summary>The glyphs of one font that a document uses, as the document takes them in.</summary>
/// <remarks>Source: PDF 1.4, 5.6 (composite fonts) and 5.9 (ToUnicode, by which readers search and copy).</remarks>
internal sealed class PdfFont(FontFace face, string name)
{
    /// <summary>How many objects a font is.</summary>
    public const int Objects = 5;

    // The first one stands for missing characters.
    private readonly List<PlacedGlyph> _glyphs = [default];

    public FontFace Face => face;

    public string Name => name;

    /// <summary>The number of a glyph in the document.</summary>
    public int NumberOf(PlacedGlyph glyph)
    {
        var known = _glyphs.FindIndex(one => one.Id == glyph.Id);
        if (known >= 0)
            return known;
        _glyphs.Add(glyph);
        return _glyphs.Count - 1;
    }

    /// <param name="first">Number of the first object.</param>
    public IEnumerable<string> Write(int first)
    {
        var (file, called) = (
            Encoding.Latin1.GetString(face.File.With([.. _glyphs.Select(glyph => glyph.Id)])),
            $"GROWR{(char)('A' + name[^1] - '0')}+{face.Name}"
        );
        int PerThousand(int units) => units * 1000 / face.File.UnitsPerEm;
        yield return $"<< /Type /Font /Subtype /Type0 /BaseFont /{called} /Encoding /Identity-H /DescendantFonts [{Text(first + 1)} 0 R] /ToUnicode {Text(first + 4)} 0 R >>";
        yield return $"<< /Type /Font /Subtype /CIDFontType2 /BaseFont /{called} /CIDSystemInfo << /Registry (Adobe) /Ordering (Identity) /Supplement 0 >> /CIDToGIDMap /Identity"
            + $" /FontDescriptor {Text(first + 2)} 0 R /W [0 [{string.Join(' ', _glyphs.Select(glyph => Text(PerThousand(face.File.WidthOf(glyph.Id)))))}]] >>";
        yield return $"<< /Type /FontDescriptor /FontName /{called} /Flags 4 /FontBBox [-1000 -1000 3000 2000] /ItalicAngle 0 /Ascent {Text(PerThousand(face.File.Ascent))}"
            + $" /Descent {Text(PerThousand(face.File.Descent))} /CapHeight 700 /StemV 80 /FontFile2 {Text(first + 3)} 0 R >>";
        yield return $"<< /Length1 {Text(file.Length)} /Length {Text(file.Length)} >>\nstream\n{file}\nendstream";
        var letters = string.Concat(
            _glyphs.Skip(1).Select((glyph, i) => $"1 beginbfchar\n<{i + 1:X4}> <{glyph.Character:X4}>\nendbfchar\n")
        );
        var map =
            $"/CIDInit /ProcSet findresource begin\n12 dict begin\nbegincmap\n/CMapName /Letters def\n/CMapType 2 def\n1 begincodespacerange\n<0000> <FFFF>\nendcodespacerange\n{letters}endcmap\nend\nend\n";
        yield return $"<< /Length {Text(map.Length)} >>\nstream\n{map}endstream";
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
