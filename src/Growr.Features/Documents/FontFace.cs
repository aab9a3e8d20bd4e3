using System.Collections.Concurrent;
using System.Numerics;
using System.Text;
using SixLabors.Fonts;
using SixLabors.Fonts.Unicode;

namespace Growr.Features.Documents;

/// <summary>
/// One of the fonts that the program brings for letters beyond Latin-1. It finds the glyphs of a text and their places: Arabic letters join, vowel signs
/// stand where they belong. Measured in the font's own units, so that the same text gives the same numbers on every machine.
/// </summary>
internal sealed class FontFace
{
    private static readonly ConcurrentDictionary<string, Lazy<FontFace>> Faces = new();

    private readonly Font _font;

    private FontFace(string name)
    {
        using var resource = typeof(FontFace).Assembly.GetManifestResourceStream($"fonts/{name}.ttf")!;
        var bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        (Name, File) = (name, new TrueTypeFile(bytes));
        _font = new FontCollection().Add(new MemoryStream(bytes)).CreateFont(File.UnitsPerEm);
    }

    public string Name { get; }

    public TrueTypeFile File { get; }

    /// <summary>The font that has a character; null when none has.</summary>
    public static FontFace? Of(Rune rune)
    {
        var name = Scripts.FirstOrDefault(script => rune.Value >= script.First && rune.Value <= script.Last).Font
            ?? "NotoSans";
        var face = Faces.GetOrAdd(name, key => new Lazy<FontFace>(() => new FontFace(key))).Value;
        return
            face._font.TryGetGlyphs(new CodePoint(rune.Value), out var glyphs)
            && glyphs[0].GlyphMetrics.GlyphType != GlyphType.Fallback
            ? face
            : null;
    }

    /// <summary>The glyphs of a text from left to right, and how long it is.</summary>
    public (IReadOnlyList<PlacedGlyph> Glyphs, int Width) Place(string text)
    {
        var found = new Recorder();
        TextRenderer.RenderTextTo(
            found,
            text,
            new TextOptions(_font)
            {
                Dpi = 72,
                KerningMode = KerningMode.None,
                HintingMode = HintingMode.None,
            }
        );
        // The font for Chinese has no space, and would show that something is missing.
        var drawn = found
            .Glyphs.Where(one => one.Character != ' ' && File.InkOf(one.Id) is not null)
            .Select(one => (one.Id, one.Character, one.X, one.Y, Ink: File.InkOf(one.Id)!.Value))
            .ToList();
        var baseline = drawn.Where(one => File.WidthOf(one.Id) > 0).Select(one => one.Y + one.Ink.Top).FirstOrDefault();
        return (
            [
                .. drawn.Select(one => new PlacedGlyph(
                    one.Id,
                    one.Character,
                    (int)MathF.Round(one.X - one.Ink.Left),
                    (int)MathF.Round(baseline - one.Y - one.Ink.Top)
                )),
            ],
            found.Glyphs.Sum(one => File.WidthOf(one.Id))
        );
    }

    // What is not listed is looked for in Noto Sans: Latin, Greek and Cyrillic.
    private static readonly (int First, int Last, string Font)[] Scripts =
    [
        (0x0600, 0x08FF, "NotoSansArabic"),
        (0xFB50, 0xFDFF, "NotoSansArabic"),
        (0xFE70, 0xFEFE, "NotoSansArabic"),
        (0x0900, 0x097F, "NotoSansDevanagari"),
        (0x0980, 0x09FF, "NotoSansBengali"),
        (0x0A80, 0x0AFF, "NotoSansGujarati"),
        (0x0B80, 0x0BFF, "NotoSansTamil"),
        (0x0C00, 0x0C7F, "NotoSansTelugu"),
        (0x0D80, 0x0DFF, "NotoSansSinhala"),
        (0x0E00, 0x0E7F, "NotoSansThai"),
        (0x0E80, 0x0EFF, "NotoSansLao"),
        (0x1000, 0x109F, "NotoSansMyanmar"),
        (0x1780, 0x17FF, "NotoSansKhmer"),
        (0x1200, 0x139F, "NotoSansEthiopic"),
        (0x2D80, 0x2DDF, "NotoSansEthiopic"),
        (0xAB00, 0xAB2F, "NotoSansEthiopic"),
        (0x3000, 0x30FF, "DroidSansFallback"),
        (0x3400, 0x9FFF, "DroidSansFallback"),
        (0xFF00, 0xFFEF, "DroidSansFallback"),
    ];

    /// <summary>Hears where the library would draw.</summary>
    private sealed class Recorder : IGlyphRenderer
    {
        public List<(int Id, int Character, float X, float Y)> Glyphs { get; } = [];

        public bool BeginGlyph(in FontRectangle bounds, in GlyphRendererParameters parameters)
        {
            Glyphs.Add((parameters.GlyphId, parameters.CodePoint.Value, bounds.X, bounds.Y));
            return false;
        }

        public TextDecorations EnabledDecorations() => TextDecorations.None;

        public void BeginText(in FontRectangle bounds) { }

        public void EndText() { }

        public void EndGlyph() { }

        public void BeginFigure() { }

        public void EndFigure() { }

        public void MoveTo(Vector2 point) { }

        public void LineTo(Vector2 point) { }

        public void QuadraticBezierTo(Vector2 secondControlPoint, Vector2 point) { }

        public void CubicBezierTo(Vector2 secondControlPoint, Vector2 thirdControlPoint, Vector2 point) { }

        public void SetDecoration(TextDecorations textDecorations, Vector2 start, Vector2 end, float thickness) { }
    }
}

/// <summary>A glyph and where it begins, in units of its font.</summary>
/// <param name="Id">In the font.</param>
/// <param name="Character">What it shows, or the first character of that.</param>
/// <param name="X">From the beginning of the text.</param>
/// <param name="Y">Above the line.</param>
internal readonly record struct PlacedGlyph(int Id, int Character, int X, int Y);
