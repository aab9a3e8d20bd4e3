using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Growr.Features.Documents;
using Growr.Features.Exports;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office;

/// <summary>Tables of figures. The page, the PDF and the workbook are all made from this.</summary>
/// <param name="Title">With the period.</param>
/// <param name="Of">The organization.</param>
/// <param name="On">The day that the PDF bears.</param>
/// <param name="Tables">In order.</param>
public sealed record Report(string Title, string Of, DateOnly On, IReadOnlyList<ReportTable> Tables)
{
    /// <summary>The same, said to be of one branch; null for all.</summary>
    internal Report In(NamedItem? branch) => branch is null ? this : this with { Of = $"{Of}, {branch.Name}" };

    /// <summary>The file that the address asks for; null for the page.</summary>
    internal async Task<Download?> FileAsync(Visit visit, string name)
    {
        var isSandbox = visit.Organization!.IsSandbox;
        return visit.Asked("as") switch
        {
            "pdf" => new($"{name}.pdf", "application/pdf", Pdf(visit.Words, isSandbox)),
            "xlsx" => new(isSandbox ? $"{ExportTable.SandboxMark}-{name}.xlsx" : $"{name}.xlsx", XlsxExport.MediaType,
                await XlsxExport.ReportAsync(Sheet(visit.Words, name, isSandbox), visit.Stop)),
            _ => null,
        };
    }

    private byte[] Pdf(Words T, bool isSandbox)
    {
        var pdf = new PdfDocument(new PdfLetters()) { IsSandbox = isSandbox };
        pdf.Title(Title);
        pdf.Paragraph(Of);
        foreach (var table in Tables)
        {
            pdf.Keep(Math.Min(30, 7 + table.Rows.Count * 3 / 2));
            pdf.Heading(table.Title);
            pdf.Figures(table.Head,
                [.. table.WithTotal(T["Total"]).Select(row => ReportTable.Texts(T, row))], table.Total is not null);
            if (table.Note is not null)
                pdf.Paragraph(table.Note);
        }
        return pdf.Write(Title, new DateTimeOffset(On, default, TimeSpan.Zero));
    }

    private ExportTable Sheet(Words T, string name, bool isSandbox)
    {
        List<object?[]> rows = [[Of]];
        foreach (var table in Tables)
        {
            rows.Add([]);
            rows.Add([new XlsxExport.Bold(table.Title)]);
            rows.Add([.. table.Head.Select(text => new XlsxExport.Bold(text))]);
            rows.AddRange(table.WithTotal(new XlsxExport.Bold(T["Total"])));
            if (table.Note is not null)
                rows.Add([table.Note]);
        }
        var mark = isSandbox ? $"{ExportTable.SandboxMark} " : "";
        return new(mark + name, [mark + Title, .. Enumerable.Repeat("", rows.Max(row => row.Length) - 1)], rows);
    }
}

/// <summary>One table of a report. A row is a name, and then amounts, rates, whole numbers or texts.</summary>
public sealed record ReportTable(string Title, string[] Head, IReadOnlyList<object?[]> Rows)
{
    /// <summary>For each column but the first.</summary>
    public object?[]? Total { get; init; }

    /// <summary>How to read it.</summary>
    public string? Note { get; init; }

    /// <summary>True if somebody typed the names of the rows.</summary>
    public bool HasNames { get; init; }

    /// <summary>With the sums of all columns of amounts and whole numbers.</summary>
    internal ReportTable Summed() => this with
    {
        Total =
        [
            .. Enumerable.Range(1, Head.Length - 1).Select(object? (at) => Rows is [var first, ..] && first[at] is int
                ? Rows.Sum(row => (int)row[at]!)
                : Rows.Total(row => row[at] as Money?) ?? (object)""),
        ],
    };

    internal IEnumerable<object?[]> WithTotal(object name) => Total is null ? Rows : [.. Rows, [name, .. Total]];

    internal IEnumerable<TableRow> Shown(Words T) =>
        Rows.Select(row => new TableRow($"{row[0]}", [.. Texts(T, row[1..])]) { IsName = HasNames });

    internal static string[] Texts(Words T, object?[] cells) =>
        Array.ConvertAll(cells, cell => cell is Money amount ? T.Number(amount) : T.Of(cell));
}
