using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Reads back what a <see cref="Documents.PdfDocument"/> has printed. Written again, it fills the same lines. Nothing
/// here shows that a file has no other content.
/// </summary>
internal sealed partial class PrintedText(byte[] pdf)
{
    private readonly List<Piece> _pieces =
    [
        .. Shown().Matches(CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetString(pdf)).Select(PieceOf)
            .Where(piece => piece.Size != PageNumberSize),
    ];

    /// <summary>Whether it has letters of an embedded font, which are not read, or the codes of letters.</summary>
    public bool HasOtherLetters =>
        _pieces.Exists(piece => piece.Text == Unread || piece.Text.Contains("[U+", StringComparison.Ordinal));

    /// <summary>All text in one line.</summary>
    public string All => field ??= string.Join(' ', _pieces.Select(piece => piece.Text));

    /// <returns>Null without such a row, and if it has other letters.</returns>
    public string? Row(string name) => After(name, TextSize) is { } rest
        ? Readable(string.Join(' ', rest.TakeWhile(piece => !piece.IsBold && piece.X != Left).Select(one => one.Text)))
        : null;

    /// <summary>A section with one paragraph in each line. A new page begins a new paragraph.</summary>
    /// <returns>Empty without such a section, and null if it has other letters.</returns>
    public string? Section(string heading)
    {
        var text = new StringBuilder();
        var above = 0.0;
        foreach (var piece in (After(heading, HeadingSize) ?? []).TakeWhile(piece => !piece.IsBold))
        {
            text.Append(above - piece.Y is > 0 and < ParagraphStep ? ' ' : '\n').Append(piece.Text);
            above = piece.Y;
        }
        return Readable($"{text}".Trim());
    }

    private IEnumerable<Piece>? After(string label, string size) =>
        _pieces.FindIndex(piece => piece.IsBold && piece.Size == size && piece.Text == label) is >= 0 and var place
            ? _pieces.Skip(place + 1)
            : null;

    public static string? Readable(string text) => text.Contains(Unread, StringComparison.Ordinal) ? null : text;

    private static Piece PieceOf(Match shown)
    {
        var piece = new Piece(shown.Groups["font"].Value == "F2", shown.Groups["size"].Value, "", 0, Unread);
        return !shown.Groups["text"].Success ? piece : piece with
        {
            X = shown.Groups["x"].Value,
            Y = double.Parse(shown.Groups["y"].Value, CultureInfo.InvariantCulture),
            Text = Escape().Replace(shown.Groups["text"].Value, "$1"),
        };
    }

    [GeneratedRegex(@"^BT /(?<font>\w+) (?<size>[0-9.]+) Tf "
        + @"(?:(?<x>[0-9.]+) (?<y>[0-9]{1,3}(?:\.[0-9]+)?) Td \((?<text>.*)\) Tj|.*) ET$", RegexOptions.Multiline)]
    private static partial Regex Shown();

    [GeneratedRegex(@"\\(.)")]
    private static partial Regex Escape();

    private sealed record Piece(bool IsBold, string Size, string X, double Y, string Text);

    private const string Unread = "\uFFFD", Left = "56", TextSize = "9.5", HeadingSize = "11.5", PageNumberSize = "8";

    // The lines of a paragraph are 12.8 points apart, and paragraphs 16.8.
    private const double ParagraphStep = 15;
}
