using System.Globalization;
using ExcelDataReader;
using ExcelDataReader.Exceptions;

namespace Growr.Actors.Statements;

/// <summary>
/// The rows of a workbook: xlsx, xlsb or xls. Sheet after sheet, since some programs begin a new one each month.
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
    public static IEnumerable<IEnumerable<Row>> Read(WatchedFile file)
    {
        var lost = Guarded(() => LookThrough(file));
        using var book = Guarded(() => Open(file));
        if (book.ResultsCount > SheetsMax)
            throw new StatementException($"This workbook has more than {SheetsMax} sheets. Send it in parts.");
        var content = new FileContent(file.Stop);
        var sheet = 0;
        do yield return Rows(book, lost.ElementAtOrDefault(sheet++) ?? new LostCells()).Select(content.Counted);
        while (Guarded(book.NextResult));
    }

    private static IEnumerable<Row> Rows(IExcelDataReader book, LostCells lost)
    {
        if (book.FieldCount > SheetColumnsMax)
            throw new StatementException(
                $"A sheet has more than {SheetColumnsMax} columns. Open it in a spreadsheet, and save it again.");
        for (var line = 1; Guarded(book.Read); line++)
        {
            if (line > LinesMax)
                throw new StatementException(
                    $"A sheet has more than {LinesMax} lines. Delete those below the last entry, and save it again."
                );
            var cells = new string[Math.Min(book.FieldCount, FileContent.ColumnsMax)];
            for (var i = 0; i < cells.Length; i++)
                cells[i] = TextOf(book, i) is { Length: > 0 } text ? text : lost.At(line, i);
            yield return new Row(line, cells);
        }
    }

    private static List<LostCells> LookThrough(WatchedFile file)
    {
        file.Position = 0;
        return file.ReadByte() == 'P' ? WorkbookParts.Check(file) : XlsLostCells.In(file);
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

    /// <summary>A cell that shows 18% has 0.18 in it.</summary>
    private static string TextOf(IExcelDataReader book, int column) =>
        book.GetValue(column) is double part && Math.Abs(part) < 1e18
        && book.GetNumberFormatString(column)?.Contains('%', StringComparison.Ordinal) == true
            ? $"{((decimal)part * 100).ToString("0.####", CultureInfo.InvariantCulture)}%"
            : TextOf(book.GetValue(column));

    /// <summary>As it would be typed. Numbers of a sheet are binary: fifteen digits of them count.</summary>
    private static string TextOf(object? value) =>
        value switch
        {
            null => "",
            string text => Row.Clean(text),
            DateTime at => at.ToString(
                at.TimeOfDay == TimeSpan.Zero ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss",
                CultureInfo.InvariantCulture
            ),
            double number => Decimal(number),
            IFormattable other => other.ToString(null, CultureInfo.InvariantCulture),
            _ => value.ToString() ?? "",
        };

    private static string Decimal(double number)
    {
        if (!(Math.Abs(number) < 1e18))
            return number.ToString(CultureInfo.InvariantCulture);
        var text = ((decimal)number).ToString(CultureInfo.InvariantCulture);
        // With three decimals it could be taken for thousands.
        return text.Length > 4 && text[^4] == '.' ? text + "0" : text;
    }

    private static ReadOnlySpan<byte> OldWorkbook => [0xD0, 0xCF, 0x11, 0xE0];

    // A sheet for each day of a year, and as many columns as spreadsheets have.
    public const int SheetsMax = 400;
    private const int SheetColumnsMax = 16_384;
    private const int LinesMax = 200_000;
}
