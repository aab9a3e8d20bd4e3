using System.IO.Compression;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Growr.Features.Exports;

/// <summary>
/// A table as an Excel workbook, written row by row. Texts are texts, whatever they look like; amounts and days are
/// numbers that the spreadsheet can sum and sort.
/// </summary>
internal static class XlsxExport
{
    public const string MediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    public static Task WriteAsync(ExportTable table, Stream to, CancellationToken stop) =>
        WriteAsync(table, to, isReport: false, stop);

    /// <summary>A short sheet with several tables below its head. The same rows give the same bytes.</summary>
    public static async Task<byte[]> ReportAsync(ExportTable table, CancellationToken stop)
    {
        using var file = new MemoryStream();
        await WriteAsync(table, file, isReport: true, stop);
        await using (var zip = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true))
            foreach (var part in zip.Entries)
                part.LastWriteTime = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);
        return file.ToArray();
    }

    /// <summary>A text in bold letters.</summary>
    public sealed record Bold(string Text);

    private static async Task WriteAsync(ExportTable table, Stream to, bool isReport, CancellationToken stop)
    {
        await using var book = await Spreadsheet.CreateNewAsync(
            to,
            // The properties of a document contain the time.
            isReport
                ? new SpreadCheetahOptions { DocumentProperties = null }
                : new SpreadCheetahOptions { PreserveStringWhitespace = true },
            stop
        );
        var (text, head, day, time) = (
            StyleOf(NumberFormat.Standard(StandardNumberFormat.Text)),
            book.AddStyle(new Style { Font = { Bold = true } }),
            StyleOf(NumberFormat.Custom("yyyy-mm-dd")),
            StyleOf(NumberFormat.Custom("yyyy-mm-dd hh:mm:ss"))
        );
        var amounts = new Dictionary<int, StyleId>();
        var sheet = new WorksheetOptions { FrozenRows = 1 };
        for (var column = 1; column <= table.Head.Length; column++)
            sheet.Column(column).Width = !isReport ? WidthOf(table.Head[column - 1]) : column == 1 ? 56 : 20;
        var sheets = 0;
        await StartSheetAsync();
        await foreach (var row in table.Rows)
        {
            if (book.NextRowNumber > SheetRowsMax)
                await StartSheetAsync();
            await book.AddRowAsync(row.Select(CellOf).ToArray(), stop);
        }
        await book.FinishAsync(stop);

        async Task StartSheetAsync()
        {
            await book.StartWorksheetAsync(++sheets == 1 ? table.Name : $"{table.Name} {sheets}", sheet, stop);
            await book.AddHeaderRowAsync(table.Head.ToArray(), head, stop);
        }

        StyleId StyleOf(NumberFormat format) => book.AddStyle(new Style { Format = format });

        Cell CellOf(object? value) =>
            value switch
            {
                null => new Cell((string?)null),
                Money money => new Cell(
                    (decimal)money.MinorUnits / money.Currency.MinorUnitsPerUnit,
                    AmountStyle(money.Currency.Digits)
                ),
                DateOnly on => new Cell(on.ToDateTime(TimeOnly.MinValue), day),
                DateTime at => new Cell(at, time),
                RateE4 rate => new Cell(rate.Value / 1_000_000m, StyleOf(NumberFormat.Custom("0.00%"))),
                Bold bold => new Cell(bold.Text, head),
                int number => new Cell(number),
                _ => new Cell(Shortened((string)value), text),
            };

        StyleId AmountStyle(int digits)
        {
            if (!amounts.TryGetValue(digits, out var style))
                amounts[digits] = style = StyleOf(
                    NumberFormat.Custom(digits == 0 ? "#,##0" : $"#,##0.{new string('0', digits)}")
                );
            return style;
        }
    }

    // Excel repairs a workbook, and says so, when a cell has more.
    private static string Shortened(string value) => value.Length <= CellCharsMax ? value : value[..CellCharsMax];

    private static double WidthOf(string head) => Math.Max(12, head.Length + 4);

    private const int CellCharsMax = 32_767;

    // Spreadsheets show no more, and the writer does not count them.
    private const int SheetRowsMax = 1_048_576;
}
