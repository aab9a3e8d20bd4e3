using System.IO.Compression;
using System.Security;

namespace Growr.Actors.Tests.Statements;

/// <summary>Workbooks whose parts a test writes itself.</summary>
internal static class WrittenWorkbook
{
    public static string Texts(params string[] texts) =>
        string.Concat(texts.Select(text => $"<c t=\"inlineStr\"><is><t>{text}</t></is></c>"));

    /// <summary>A cell with the format that <see cref="WithFormat(MemoryStream, string)"/> gives.</summary>
    public static string Number(string stored) => $"<c s=\"1\"><v>{stored}</v></c>";

    public static MemoryStream WithFormat(this MemoryStream book, string code) => book.WithFormat(164).With(
        "xl/styles.xml",
        "<cellXfs",
        $"<numFmts><numFmt numFmtId=\"164\" formatCode=\"{SecurityElement.Escape(code)}\"/></numFmts><cellXfs");

    public static MemoryStream WithFormat(this MemoryStream book, int builtIn) =>
        book.With("xl/styles.xml", "numFmtId=\"14\"", $"numFmtId=\"{builtIn}\"");

    /// <summary>Hides the first sheet.</summary>
    public static MemoryStream Hiding(this MemoryStream book, string state) =>
        book.With("xl/workbook.xml", "name=\"S0\"", $"name=\"S0\" state=\"{state}\"");

    /// <summary>Replaces a text in one part.</summary>
    public static MemoryStream With(this MemoryStream book, string part, string text, string replacement)
    {
        using var parts = new ZipArchive(book, ZipArchiveMode.Update, leaveOpen: true);
        using var content = parts.GetEntry(part)!.Open();
        var before = new StreamReader(content).ReadToEnd();
        Assert.Contains(text, before, StringComparison.Ordinal);
        content.SetLength(0);
        using var after = new StreamWriter(content);
        after.Write(before.Replace(text, replacement, StringComparison.Ordinal));
        return book;
    }
}
