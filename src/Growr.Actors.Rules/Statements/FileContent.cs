namespace Growr.Actors.Statements;

/// <summary>
/// Counts what a file unpacks to while it is read. Its bytes say little of that: a workbook stores a text once, however
/// many cells have it. Each method throws <see cref="StatementException"/> when a limit is passed.
/// </summary>
internal sealed class FileContent(CancellationToken stop)
{
    /// <summary>Those to the right of them are left out.</summary>
    public const int ColumnsMax = 200;

    private long _lines;
    private long _values;
    private long _characters;
    private long _blankCells;

    /// <summary>The reader of workbooks pays for the sheet's whole width in each line, even in an empty one.</summary>
    public Row Counted(Row row, int sheetWidth) => row.IsBlank && (_blankCells += sheetWidth) > BlankCellsMax
        ? throw new StatementException(
            "A sheet has many empty lines, and formatted cells far to the right. Copy its table into a new workbook, "
                + "and send that.")
        : Counted(row);

    public Row Counted(Row row)
    {
        stop.ThrowIfCancellationRequested();
        if (++_lines > LinesMax)
            throw new StatementException($"This file has more than {LinesMax} lines. Send it in parts.");
        foreach (var cell in row.Cells)
            if (cell.Length > 0)
            {
                if (++_values > ValuesMax)
                    throw TooManyValues;
                Count(cell);
            }
        return row;
    }

    public void Count(string text)
    {
        if ((_characters += text.Length) > CharactersMax)
            throw new StatementException(
                $"This file has more than {CharactersMax} characters of text. Leave out long texts, or send it in "
                    + "parts.");
    }

    public static StatementException TooManyValues =>
        new($"This file has more than {ValuesMax} values. Leave out columns, or send it in parts.");

    // For each of 50,000 entries: ten lines, 50 values and 640 characters.
    private const int LinesMax = 500_000;
    public const int ValuesMax = 2_500_000;
    private const int CharactersMax = 32_000_000;

    // 3,000 empty lines of the widest sheet.
    private const int BlankCellsMax = 50_000_000;
}
