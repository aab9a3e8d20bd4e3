using System.Text;
using System.Text.RegularExpressions;
using Growr.Features.Documents;
using Growr.Node.Documents;

namespace Growr.Host.Tests.Features.Documents;

public sealed partial class PdfDocumentTests
{
    private static readonly DateTimeOffset At = new(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void The_same_text_gives_the_same_bytes_and_another_text_others()
    {
        Assert.Equal("0f443a71", Hash("Same")[..8]);
        Assert.NotEqual(Hash("Same"), Hash("same"));

        static string Hash(string text) => SignableDocument.HashOf(Write(pdf => pdf.Paragraph(text)));
    }

    [Fact]
    public void Every_object_stands_where_the_table_says_and_every_stream_has_its_length()
    {
        var text = Encoding.Latin1.GetString(Write(pdf => { for (var i = 0; i < 200; i++) pdf.Paragraph($"Paragraph {i} of several pages."); }));
        var table = int.Parse(StartXref().Match(text).Groups[1].Value, System.Globalization.CultureInfo.InvariantCulture);
        Assert.StartsWith("xref\n", text[table..], StringComparison.Ordinal);
        var places = Entries().Matches(text[table..]).Select(entry => int.Parse(entry.Groups[1].Value, System.Globalization.CultureInfo.InvariantCulture)).ToList();
        Assert.True(places.Count > 9, $"{places.Count} objects");
        for (var i = 0; i < places.Count; i++) Assert.StartsWith($"{i + 1} 0 obj\n", text[places[i]..], StringComparison.Ordinal);
        var streams = Streams().Matches(text);
        Assert.True(streams.Count > 2, $"{streams.Count} pages");
        foreach (Match stream in streams) Assert.Equal(stream.Groups[1].Value, stream.Groups[2].Length.ToString(System.Globalization.CultureInfo.InvariantCulture));
    }

    [Fact]
    public void What_would_end_a_text_early_is_escaped()
    {
        var text = Encoding.Latin1.GetString(Write(pdf => pdf.Paragraph(@"a) Tj ET (b \ c")));
        Assert.Contains(@"(a\) Tj ET \(b \\ c) Tj", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Letters_the_fonts_lack_are_written_as_their_code_points()
    {
        var text = Encoding.Latin1.GetString(Write(pdf => pdf.Paragraph("Zürich, ሰላም, \ud83d\udc10\n!")));
        Assert.Contains("(Zürich, [U+1230][U+120B][U+121D], [U+1F410] !)", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Cœur d’Afrique", @"\(C\x9cur d\x92Afrique\)", "")]
    [InlineData("تعاونية القاهرة", "", "NotoSansArabic")]
    [InlineData("የገበሬዎች ማህበር", "", "NotoSansEthiopic")]
    [InlineData("北京合作社", "", "DroidSansFallback")]
    [InlineData("किसान समिति", "", "NotoSansDevanagari")]
    [InlineData("Nguye\u0302\u0303n", "", "NotoSans ")]
    [InlineData("\ud83d\udc10", @"\(\[U\+1F410\]\)", "")]
    public void Letters_of_other_scripts_are_shown_by_an_embedded_font(string text, string shown, string font)
    {
        var written = Encoding.Latin1.GetString(Write(pdf => pdf.Paragraph(text), new PdfLetters()));
        Assert.Matches(shown, written);
        Assert.Equal(font.Length > 0, written.Contains("/FontFile2", StringComparison.Ordinal));
        Assert.Contains(font, written, StringComparison.Ordinal);
    }

    [Fact]
    public void What_is_shown_in_other_scripts_can_be_searched()
    {
        var written = Encoding.Latin1.GetString(Write(pdf => pdf.Paragraph("北京"), new PdfLetters()));
        Assert.Contains("<0001> <5317>", written, StringComparison.Ordinal);
        Assert.Contains("<0002> <4EAC>", written, StringComparison.Ordinal);
    }

    [Fact]
    public void A_word_longer_than_a_line_is_cut_and_nothing_of_it_lost()
    {
        var word = new string('w', 500);
        var text = Encoding.Latin1.GetString(Write(pdf => { pdf.Paragraph(word); pdf.Row("Key", word); }));
        Assert.Equal(1_000, Shown().Matches(text).Sum(match => match.Groups[1].Value.Count(c => c == 'w')));
    }

    private static byte[] Write(Action<PdfDocument> fill, PdfLetters? letters = null)
    {
        var pdf = new PdfDocument(letters);
        fill(pdf);
        return pdf.Write("Title", At);
    }

    [GeneratedRegex(@"startxref\n(\d+)\n")]
    private static partial Regex StartXref();

    [GeneratedRegex(@"(\d{10}) 00000 n ")]
    private static partial Regex Entries();

    [GeneratedRegex(@"/Length (\d+) >>\nstream\n(.*?)endstream", RegexOptions.Singleline)]
    private static partial Regex Streams();

    [GeneratedRegex(@"\((w+)\) Tj")]
    private static partial Regex Shown();
}
