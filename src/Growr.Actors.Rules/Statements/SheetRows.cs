using ExcelDataReader;
using ExcelDataReader.Exceptions;

namespace Growr.Actors.Statements;

/// <summary>
/// The rows of a workbook: xlsx or xls. Sheet after sheet, since some programs begin a new one each month.
/// </summary>
internal static class SheetRows
{
    /// <summary>Whether a file begins like a workbook.</summary>
    public static bool IsWorkbook(Stream file)
    {
        Span<byte> start = stackalloc byte[4];
        file.Position = 0;
        return file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false) == start.Length
            && (start.SequenceEqual("PK\u0003\u0004"u8) || start.SequenceEqual(OldWorkbook));
    }

    /// <exception cref="StatementException">Not a workbook that can be read, or one that passes a limit.</exception>
    public static IEnumerable<Worksheet> Read(WatchedFile file, CellNumbers numbers)
    {
        var outlines = Guarded(() => LookThrough(file));
        using var book = Guarded(() => Open(file));
        if (book.ResultsCount > SheetsMax)
            throw new StatementException($"This workbook has more than {SheetsMax} sheets. Send it in parts.");
        var content = new FileContent(file.Stop);
        var cells = new SheetCells(book, numbers);
        var number = 0;
        do
        {
            var outline = outlines.ElementAtOrDefault(number++) ?? new SheetOutline();
            var rows = Rows(book, cells, outline).Select(row => content.Counted(row, book.FieldCount));
            yield return new Worksheet(number, book.Name ?? "", rows)
            {
                IsHidden = book.VisibleState is "hidden" or "veryhidden",
                HiddenColumns = Enumerable.Range(0, Math.Min(book.FieldCount, outline.Width))
                    .Where(place => outline.HiddenColumns.Contains(place) || book.GetColumnWidth(place) == 0)
                    .ToHashSet(),
            };
        }
        while (Guarded(book.NextResult));
    }

    private static IEnumerable<Row> Rows(IExcelDataReader book, SheetCells cells, SheetOutline outline)
    {
        if (book.FieldCount > SheetColumnsMax)
            throw new StatementException(
                $"A sheet has more than {SheetColumnsMax} columns. Open it in a spreadsheet, and save it again.");
        for (var line = 1; line <= outline.LastLine && Guarded(book.Read); line++)
        {
            if (line > LinesMax)
                throw new StatementException(
                    $"A sheet has more than {LinesMax} lines. Delete those below the last entry, and save it again."
                );
            yield return Guarded(() => cells.RowAt(line, outline));
        }
    }

    private static List<SheetOutline> LookThrough(WatchedFile file)
    {
        file.Position = 0;
        return file.ReadByte() == 'P'
            ? WorkbookParts.Check(file)
            : XlsLostCells.In(file).ConvertAll(lost => new SheetOutline { Lost = lost });
    }

    private static IExcelDataReader Open(WatchedFile file)
    {
        _ = CodePages.Windows; // the reader asks for it
        file.Position = 0;
        return ExcelReaderFactory.CreateReader(file, new ExcelReaderConfiguration { LeaveOpen = true });
    }

    private static T Guarded<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception wrong) when (IsOfFile(wrong))
        {
            throw NotRead(wrong);
        }
    }

    /// <summary>Damaged files show up wherever the reader happens to be.</summary>
    private static bool IsOfFile(Exception wrong) =>
        wrong
            is ExcelReaderException
                or InvalidDataException
                or IOException
                or System.Xml.XmlException
                or FormatException
                or OverflowException
                or ArgumentException
                or IndexOutOfRangeException
                or NullReferenceException
                or KeyNotFoundException
                or InvalidOperationException
                or InvalidCastException;

    private static StatementException NotRead(Exception wrong) =>
        wrong is InvalidPasswordException
            ? new StatementException("This workbook is locked with a password. Save it without one, and send it again.")
            : new StatementException(
                "This workbook cannot be read. Open it in a spreadsheet, save it as CSV or xlsx, and send that."
            );

    private static ReadOnlySpan<byte> OldWorkbook => [0xD0, 0xCF, 0x11, 0xE0];

    // A sheet for each day of a year, and as many columns as spreadsheets have.
    public const int SheetsMax = 400;
    private const int SheetColumnsMax = 16_384;
    private const int LinesMax = 200_000;
}
