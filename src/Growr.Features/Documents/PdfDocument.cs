using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Documents;

/// <summary>
/// Text as PDF 1.4 on A4 pages. The same text and time give the same bytes, on every machine and in every release of a runtime: nothing in
/// it is compressed, drawn by chance or read from a clock. Its fonts are the standard ones that every reader has, for the letters of Latin-1.
/// </summary>
/// <param name="letters">For other letters; without it they are written as their code points, such as [U+12A0].</param>
internal sealed class PdfDocument(PdfLetters? letters = null)
{
    private readonly List<string> _pages = [];
    private readonly StringBuilder _page = new();
    private double _y = Top;

    /// <summary>Whether each page says on top that it was made to try things out.</summary>
    public bool IsSandbox { get; init; }

    /// <summary>Whether the standard fonts have all letters of a text.</summary>
    public static bool IsLatin(string text) => text.EnumerateRunes().All(rune => rune.Value is >= ' ' and <= '~' or >= 0xa1 and <= 0xff || Rune.IsWhiteSpace(rune));

    public void Title(string text) => Add(text, "F2", 17, before: 0, after: 10);

    public void Heading(string text) => Add(text, "F2", 11.5, before: 10, after: 3);

    public void Paragraph(string text) => Add(text, "F1", 9.5, before: 0, after: 4);

    /// <summary>A name and its value side by side; what is long goes on below.</summary>
    public void Row(string name, string value)
    {
        var lines = Wrap(Plain(value), Right - ValueLeft, 9.5, 1);
        if (_y - lines.Count * 9.5 * Leading < Bottom) Break();
        Draw(Plain(name), "F2", 9.5, Left, _y - 9.5);
        foreach (var line in lines) Draw(line, "F1", 9.5, ValueLeft, (_y -= 9.5 * Leading) + 9.5 * (Leading - 1));
        _y -= 2;
    }

    /// <summary>Cells in columns of one width, aligned right.</summary>
    public void Cells(bool isHead, params IReadOnlyList<string> cells)
    {
        if (_y - 9 * Leading < Bottom) Break();
        _y -= 9 * Leading;
        var width = (Right - Left) / cells.Count;
        for (var i = 0; i < cells.Count; i++)
        {
            var text = Plain(cells[i]);
            Draw(text, isHead ? "F2" : "F1", 9, Left + (i + 1) * width - WidthOf(text, 9, isHead ? Bold : 1), _y);
        }
    }

    /// <summary>Begins a new page unless so many lines still fit: a heading does not stay behind alone.</summary>
    public void Keep(int lines)
    {
        if (_y - lines * 9.5 * Leading < Bottom) Break();
    }

    /// <summary>A heading and its paragraphs, on one page where they fit.</summary>
    public void Section(string heading, params IReadOnlyList<string> paragraphs)
    {
        Keep(3 + 2 * paragraphs.Count);
        Heading(heading);
        foreach (var one in paragraphs) Paragraph(one);
    }

    /// <summary>Rows of cells under a head that each page repeats; the last row is a sum.</summary>
    public void Table(IReadOnlyList<string> head, IReadOnlyList<IReadOnlyList<string>> rows)
    {
        Cells(isHead: true, head);
        for (var i = 0; i < rows.Count; i++)
        {
            if (_y - 9 * Leading < Bottom)
            {
                Break();
                Cells(isHead: true, head);
            }
            Cells(isHead: i == rows.Count - 1, rows[i]);
        }
        _y -= 4;
    }

    /// <summary>Names on the left and figures on the right. What is too long for its column goes on below.</summary>
    public void Figures(IReadOnlyList<string> head, IReadOnlyList<IReadOnlyList<string>> rows, bool hasTotal)
    {
        const double size = 8.5, gap = 3;
        var width = Math.Min(90, (Right - Left - 113) / (head.Count - 1));
        Line(head, isBold: true);
        foreach (var (at, row) in rows.Index())
            Line(row, hasTotal && at == rows.Count - 1);
        _y -= 6;

        void Line(IReadOnlyList<string> cells, bool isBold)
        {
            // Bold digits are no wider than plain ones.
            var (font, weight) = (isBold ? "F2" : "F1", cells == head ? Bold : 1);
            var texts = cells.Select((cell, at) => Wrap(
                Plain(cell), (at == 0 ? Right - Left - width * (cells.Count - 1) : width) - gap, size, weight))
                .ToList();
            var height = texts.Max(lines => lines.Count) * size * Leading + 5;
            if (_y - height < Bottom)
            {
                Break();
                if (cells != head) Line(head, isBold: true);
            }
            foreach (var (at, lines) in texts.Index())
                foreach (var (number, text) in lines.Index())
                    Draw(text, font, size,
                        at == 0 ? Left : Right - (cells.Count - 1 - at) * width - WidthOf(text, size, weight),
                        _y - (number + 1) * size * Leading);
            _y -= height;
            _page.Append(CultureInfo.InvariantCulture, $"0.8 G 0.4 w {Left} {Text(_y)} m {Right} {Text(_y)} l S\n");
        }
    }

    /// <param name="title">Shown by readers.</param>
    /// <param name="at">The time the document bears, to the second.</param>
    public byte[] Write(string title, DateTimeOffset at)
    {
        if (_page.Length > 0) Break();
        using var file = new MemoryStream();
        var places = new List<long>();
        void Put(string text) => file.Write(Encoding.Latin1.GetBytes(text));
        void Object(string body)
        {
            places.Add(file.Position);
            Put($"{places.Count} 0 obj\n{body}\nendobj\n");
        }

        Put("%PDF-1.4\n%\u00e2\u00e3\u00cf\u00d3\n");
        Object("<< /Type /Catalog /Pages 2 0 R >>");
        Object($"<< /Type /Pages /Count {Text(_pages.Count)} /Kids [{string.Join(' ', _pages.Select((_, i) => $"{Text(FixedObjects + 1 + 2 * i)} 0 R"))}] >>");
        Object("<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>");
        Object("<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica-Bold /Encoding /WinAnsiEncoding >>");
        Object($"<< /Title ({Escaped(Latin(title))}) /Producer (Growr) /CreationDate (D:{at.UtcDateTime.ToString("yyyyMMddHHmmss", CultureInfo.InvariantCulture)}Z) >>");
        var further = FixedObjects + 1 + 2 * _pages.Count;
        for (var i = 0; i < _pages.Count; i++)
        {
            Object($"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << /Font << /F1 3 0 R /F2 4 0 R{letters?.Resources(further)} >> >> /Contents {Text(FixedObjects + 2 + 2 * i)} 0 R >>");
            var content = _pages[i] + Shown($"{Text(i + 1)} / {Text(_pages.Count)}", "F1", 8, Right - 20, Bottom - 24);
            if (IsSandbox) content += Shown(SandboxMark, "F2", 9, Left, Top + 20);
            Object($"<< /Length {Text(content.Length)} >>\nstream\n{content}endstream");
        }
        foreach (var font in letters?.Objects(further) ?? []) Object(font);
        var id = Convert.ToHexString(SHA256.HashData(file.ToArray()).AsSpan(0, 16));
        var start = file.Position;
        Put($"xref\n0 {Text(places.Count + 1)}\n0000000000 65535 f \n{string.Concat(places.Select(place => place.ToString("D10", CultureInfo.InvariantCulture) + " 00000 n \n"))}");
        Put($"trailer\n<< /Size {Text(places.Count + 1)} /Root 1 0 R /Info 5 0 R /ID [<{id}> <{id}>] >>\nstartxref\n{Text(start)}\n%%EOF\n");
        return file.ToArray();
    }

    private void Add(string text, string font, double size, double before, double after)
    {
        _y -= before;
        foreach (var line in Wrap(Plain(text), Right - Left, size, font == "F2" ? Bold : 1))
        {
            if (_y - size * Leading < Bottom) Break();
            _y -= size * Leading;
            Draw(line, font, size, Left, _y);
        }
        _y -= after;
    }

    private void Break()
    {
        _pages.Add(_page.ToString());
        _page.Clear();
        _y = Top;
    }

    private void Draw(string text, string font, double size, double x, double y) => _page.Append(Shown(text, font, size, x, y));

    private string Shown(string text, string font, double size, double x, double y)
    {
        if (letters is null) return InStandard(text);
        var shown = new StringBuilder();
        foreach (var (face, part) in PdfLetters.Parts(text))
        {
            shown.Append(face is null ? InStandard(part) : letters.Shown(face, part, size, x, y));
            x += WidthOf(part, size, face is null && font == "F2" ? Bold : 1);
        }
        return shown.ToString();

        string InStandard(string part) => $"BT /{font} {Text(size)} Tf {Text(x)} {Text(y)} Td ({Escaped(part)}) Tj ET\n";
    }

    // Words stay whole where they fit on a line; hashes and DIDs do not and are cut.
    private List<string> Wrap(string text, double width, double size, double weight)
    {
        var (lines, line) = (new List<string>(), "");
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var rest = word;
            if (line.Length > 0 && WidthOf($"{line} {rest}", size, weight) <= width) { line = $"{line} {rest}"; continue; }
            if (line.Length > 0) lines.Add(line);
            while (WidthOf(rest, size, weight) > width)
            {
                var fits = rest.Length;
                while (WidthOf(rest[..fits], size, weight) > width) fits--;
                lines.Add(rest[..fits]);
                rest = rest[fits..];
            }
            line = rest;
        }
        lines.Add(line);
        return lines;
    }

    private double WidthOf(string text, double size, double weight) => letters is null
        ? text.Sum(c => c is >= ' ' and <= '~' ? Widths[c - ' '] : WidestLetter) * size * weight / 1000
        : PdfLetters.Parts(text).Sum(part => part.Face is { } face ? face.Place(part.Text).Width * size / face.File.UnitsPerEm : part.Text.Sum(LatinWidth) * size * weight / 1000);

    // An accent makes no letter wider.
    private static int LatinWidth(char letter) =>
        TypedText.WithoutAccents(letter.ToString())[0] is >= ' ' and <= '~' and var bare ? Widths[bare - ' '] : letter is '\u0092' or '\u0091' ? Widths[0] : Widths['n' - ' '];

    private string Plain(string text) => letters is null ? Latin(text) : PdfLetters.Plain(text);

    private static string Latin(string text)
    {
        var plain = new StringBuilder();
        foreach (var rune in text.EnumerateRunes())
        {
            if (rune.Value is >= ' ' and <= '~' or >= 0xa1 and <= 0xff) plain.Append((char)rune.Value);
            else if (Rune.IsWhiteSpace(rune)) plain.Append(' ');
            else plain.Append(CultureInfo.InvariantCulture, $"[U+{rune.Value:X4}]");
        }
        return plain.ToString();
    }

    private static string Escaped(string text) => text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("(", "\\(", StringComparison.Ordinal).Replace(")", "\\)", StringComparison.Ordinal);

    private static string Text(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);

    private const string SandboxMark =
        "TEST: made in a sandbox. Nobody owes anything by this paper, and no money moved.";
    private const double Left = 56, Right = 539, Top = 786, Bottom = 64, ValueLeft = 190;
    private const double Leading = 1.35;
    private const double Bold = 1.08;
    private const int WidestLetter = 1000;
    private const int FixedObjects = 5;

    // Helvetica, from ' ' to '~', in thousandths of the size.
    private static readonly short[] Widths =
    [
        278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556,
        1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556,
        333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
    ];
}
