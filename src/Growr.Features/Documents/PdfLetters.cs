using System.Globalization;
using System.Text;

namespace Growr.Features.Documents;

/// <summary>
/// Text of a PDF with the letters of all scripts that the program has fonts for. What Windows-1252 has is written in the standard fonts; of the others
/// the document takes in the glyphs that it uses.
/// </summary>
internal sealed class PdfLetters
{
    private readonly List<PdfFont> _fonts = [];

    /// <summary>The text as it can be shown: characters up to U+00FF are bytes of Windows-1252, others have a font, and what has none is its code point.</summary>
    public static string Plain(string text)
    {
        var plain = new StringBuilder();
        foreach (var rune in TypedText.Composed(text).EnumerateRunes())
        {
            if (rune.Value is >= ' ' and <= '~' or >= 0xa1 and <= 0xff)
                plain.Append((char)rune.Value);
            else if (Rune.IsWhiteSpace(rune))
                plain.Append(' ');
            else if (
                rune.IsBmp && Windows1252.IndexOf((char)rune.Value, StringComparison.Ordinal) is >= 0 and var place
            )
                plain.Append((char)(0x80 + place));
            else if (rune.Value is ZeroWidthNonJoiner or ZeroWidthJoiner)
                plain.Append((char)rune.Value);
            else if (TypedText.IsInvisible(rune))
                continue;
            else if (FontFace.Of(rune) is not null)
                plain.Append(rune.ToString());
            else
                plain.Append(CultureInfo.InvariantCulture, $"[U+{rune.Value:X4}]");
        }
        return plain.ToString();
    }

    /// <summary>The stretches of a plain text that are written in one font; null is a standard one.</summary>
    public static IEnumerable<(FontFace? Face, string Text)> Parts(string plain)
    {
        var (start, face) = (0, (FontFace?)null);
        for (var i = 0; i < plain.Length; i++)
        {
            // Spaces and joiners belong to what is around them.
            if (plain[i] is ' ' or ZeroWidthNonJoiner or ZeroWidthJoiner)
                continue;
            var next = plain[i] <= 0xff ? null : FontFace.Of(new Rune(plain[i]));
            if (next == face)
                continue;
            // A space at the end of Arabic would stand on its left.
            var end = plain[start..i].TrimEnd(' ').Length + start;
            if (end > start)
                yield return (face, plain[start..end]);
            if (i > end)
                yield return (null, plain[end..i]);
            (start, face) = (i, next);
        }
        if (start < plain.Length)
            yield return (face, plain[start..]);
    }

    /// <summary>Operators that write a text in an embedded font.</summary>
    public string Shown(FontFace face, string text, double size, double x, double y)
    {
        if (_fonts.Find(one => one.Face == face) is not { } font)
            _fonts.Add(font = new PdfFont(face, $"E{Text(_fonts.Count)}"));
        var shown = new StringBuilder($"BT /{font.Name} {Text(size)} Tf");
        foreach (var glyph in face.Place(text).Glyphs)
            shown.Append(
                CultureInfo.InvariantCulture,
                $" 1 0 0 1 {Text(x + size * glyph.X / face.File.UnitsPerEm)} {Text(y + size * glyph.Y / face.File.UnitsPerEm)} Tm <{font.NumberOf(glyph):X4}> Tj"
            );
        return shown.Append(" ET\n").ToString();
    }

    /// <summary>The fonts as entries of a page's resources.</summary>
    /// <param name="first">Number of the first object of <see cref="Objects"/>.</param>
    public string Resources(int first) =>
        string.Concat(_fonts.Select((font, i) => $" /{font.Name} {Text(first + i * PdfFont.Objects)} 0 R"));

    /// <summary>The fonts as objects of the document, in Latin-1.</summary>
    public IEnumerable<string> Objects(int first) =>
        _fonts.SelectMany((font, i) => font.Write(first + i * PdfFont.Objects));

    private static string Text(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);

    // From 0x80 on; what is missing there is a space, which never gets here.
    private const string Windows1252 =
        "\u20AC \u201A\u0192\u201E\u2026\u2020\u2021\u02C6\u2030\u0160\u2039\u0152 \u017D  \u2018\u2019\u201C\u201D\u2022\u2013\u2014\u02DC\u2122\u0161\u203A\u0153 \u017E\u0178";
    private const char ZeroWidthNonJoiner = '\u200C';
    private const char ZeroWidthJoiner = '\u200D';
}
