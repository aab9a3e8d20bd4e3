using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>
/// What the workbook of a list stores, but does not show. People approve what they see, so none of it counts before the
/// sender has said so. It follows one sheet at a time.
/// </summary>
internal sealed class HiddenParts(HiddenAnswers answers)
{
    private readonly List<string> _notes = [];
    private readonly SortedSet<int> _columns = [];
    private string _sheet = "";
    private Row? _firstRow;
    private int _rowCount;

    /// <summary>What was left out, included or rounded, in sentences.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>Whether a row of the present sheet had a value.</summary>
    public bool HasValues { get; private set; }

    public void LeaveOut(Worksheet sheet) => _notes.Add(
        $"The sheet {TypedText.Quoted(sheet.Name)} is hidden, so it is left out. Unhide it if it belongs to the list.");

    /// <summary>The rows of the next sheet, without what the sender has left out.</summary>
    public IEnumerable<Row> RowsOf(Worksheet sheet)
    {
        _sheet = TypedText.Quoted(sheet.Name);
        _firstRow = null;
        _rowCount = 0;
        _columns.Clear();
        HasValues = false;
        foreach (var row in sheet.Rows.Where(row => !row.IsBlank))
        {
            HasValues = true;
            if (row.IsHidden)
            {
                _firstRow ??= row;
                _rowCount++;
            }
            if (row.IsHidden && answers.Rows == HiddenAnswer.LeaveOut)
                continue;
            _columns.UnionWith(sheet.HiddenColumns.Where(place => row[place].Length > 0));
            yield return answers.Columns == HiddenAnswer.LeaveOut ? row.Without(sheet.HiddenColumns) : row;
        }
    }

    /// <summary>A row that waits for an answer does not count, not even towards the limit of rows.</summary>
    public bool Counts(Row row) => !row.IsHidden || answers.Rows == HiddenAnswer.Include;

    /// <summary>Looks at the table of the present sheet, once all its rows are read.</summary>
    /// <exception cref="StatementException">The sender must say whether something hidden counts.</exception>
    public void Review(IReadOnlyCollection<Row> rows, IEnumerable<SentColumn> columns)
    {
        var used = columns.Where(column => column.Read.Contains is not null).ToList();
        ReviewRows();
        ReviewColumns(rows, used);
        foreach (var column in used)
            ReviewDecimals(rows, column);
    }

    private void ReviewRows()
    {
        if (_firstRow is not { } first)
            return;
        if (answers.Rows is null)
            throw Question(HiddenAnswers.RowsField, first.Line, first.Text,
                $"The sheet {_sheet} has hidden or filtered rows, {_rowCount} in all. The first is line {first.Line}. "
                + $"Send hiddenRows: LEAVE_OUT or INCLUDE.");
        _notes.Add(answers.Rows == HiddenAnswer.LeaveOut
            ? $"The hidden rows of the sheet {_sheet} are left out, {_rowCount} in all."
            : $"The hidden rows of the sheet {_sheet} are included, {_rowCount} in all.");
    }

    private void ReviewColumns(IReadOnlyCollection<Row> rows, List<SentColumn> used)
    {
        if (answers.Columns == HiddenAnswer.LeaveOut && _columns.Count > 0)
        {
            var letters = string.Join(", ", _columns.Select(place => OpenColumn.NameOf("", place)));
            _notes.Add($"These hidden columns of the sheet {_sheet} are left out: {letters}.");
        }
        foreach (var column in used.Where(column => _columns.Contains(column.Place)))
        {
            if (rows.FirstOrDefault(row => row[column.Place].Length > 0) is not { } first)
                continue;
            var heading = TypedText.Quoted(column.Read.Heading);
            if (answers.Columns is null)
                throw Question(HiddenAnswers.ColumnsField, first.Line, column.Read.Heading,
                    $"The column {heading} of the sheet {_sheet} is hidden. Send hiddenColumns: LEAVE_OUT or INCLUDE.");
            _notes.Add($"The hidden column {heading} of the sheet {_sheet} is included.");
        }
    }

    private void ReviewDecimals(IReadOnlyCollection<Row> rows, SentColumn column)
    {
        var heading = TypedText.Quoted(column.Read.Heading);
        var cells = (
            from row in rows
            from rounding in row.Roundings
            where rounding.Place == column.Place
            select new { row.Line, Read = row[column.Place], rounding.Stored, rounding.IsWholeCents }).ToList();
        if (answers.Decimals is null && cells.Find(cell => cell.IsWholeCents) is { } open)
            throw Question(HiddenAnswers.DecimalsField, open.Line, $"{open.Stored} → {open.Read}",
                $"Line {open.Line} shows {open.Read} under {heading}, but stores {open.Stored}. Send hiddenDecimals: "
                + $"LEAVE_OUT or INCLUDE.");
        if (cells is [var first, ..])
            _notes.Add($"Values under {heading} in the sheet {_sheet} are rounded, {cells.Count} in all. For example, "
                + $"line {first.Line} stores {first.Stored}, and is read as {first.Read}.");
    }

    private static StatementException Question(string field, int line, string cell, string message) =>
        new(message, field)
        {
            Question = new(line, cell, [.. Enum.GetValues<HiddenAnswer>().Select(one => AnswerOf(field, one))]),
        };

    private static FileAnswer AnswerOf(string field, HiddenAnswer answer) => new(field, $"{answer}", answer);
}
