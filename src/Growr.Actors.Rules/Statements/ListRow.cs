using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>One row of a list, read by the names of its columns.</summary>
public sealed class ListRow
{
    private readonly ListTable _table;
    private readonly Row _row;

    internal ListRow(ListTable table, Row row)
    {
        (_table, _row) = (table, row);
        var count = row.Cells.Length;
        while (count > table.Count && row.Cells[count - 1].Length == 0)
            count--;
        IsShifted = count > table.Count;
        if (IsShifted)
            Problem =
                $"This line has {count} values under {table.Count} headings. Put amounts with commas in quotes, "
                + "or save the list as xlsx.";
        else if (table.ErrorIn(row) is var (heading, value))
            Problem =
                $"The value {TypedText.Quoted(value)} under {TypedText.Quoted(heading)} is an error, or a formula "
                + "without a saved result. Open the file in a spreadsheet, correct the cell, and save it.";
    }

    /// <summary>Of its sheet or file, from 1.</summary>
    public int Line => _row.Line;

    /// <summary>Of the workbook, from 1; 1 for other files.</summary>
    public int Sheet => _table.Sheet;

    /// <summary>Why it cannot be taken as it is; null when all its values can be trusted.</summary>
    public string? Problem { get; }

    /// <summary>Whether its values may stand under the wrong headings.</summary>
    public bool IsShifted { get; }

    /// <summary>Whether there is no more than one value, as in notes and sums below a table.</summary>
    public bool IsNote => _row.Cells.Count(cell => cell.Length > 0) <= 1;

    /// <summary>Whether its first word names a sum, such as "Total".</summary>
    public bool IsSum =>
        Headings.Words(_row.Cells.FirstOrDefault(cell => cell.Any(char.IsLetter)) ?? "").Take(2).Any(Sums.Contains);

    /// <summary>All of it, for somebody who looks for it in the file.</summary>
    public string Text => _row.Text;

    /// <summary>Empty where there is no value, or no such column.</summary>
    public string this[string column] => _table.CellsOf(column, _row).FirstOrDefault() ?? "";

    /// <summary>The 105 that a cell stores if its format shows "M-0105" or "00105"; otherwise empty.</summary>
    public string BareNumber(string column) => _row.BareNumbers?.GetValueOrDefault(_table.PlaceOf(column)) ?? "";

    /// <summary>Whether a cell is read with fewer decimals than it stores.</summary>
    public bool IsRounded(string column) => _row.Roundings.Any(rounding => rounding.Place == _table.PlaceOf(column));

    /// <summary>The values of all columns that have this meaning.</summary>
    public IEnumerable<string> All(string column) => _table.CellsOf(column, _row);

    /// <summary>As the file has it; empty where there is no such column.</summary>
    public string HeadingOf(string column) => _table.HeadingOf(column);

    public bool HasColumn(string column) => _table.Has(column);

    /// <summary>The values in columns that are not used, with their headings.</summary>
    public IEnumerable<(string Heading, string Value)> Unused =>
        from column in _table.Unused
        where _row[column.Place].Length > 0
        select (column.Heading, _row[column.Place]);

    /// <summary>The same with the values of columns without a heading.</summary>
    public IEnumerable<(string Heading, string Value)> Unread =>
        from column in _table.Unread
        where _row[column.Place].Length > 0
        select (column.Heading, _row[column.Place]);

    /// <summary>The value to the right of a column, if it has no heading of its own, as a unit may have.</summary>
    public string Beside(string column) => _row[_table.PlaceBeside(column)];

    /// <summary>Whether there is a value in one of these columns.</summary>
    public bool HasAny(params ReadOnlySpan<string> columns)
    {
        foreach (var column in columns)
            if (this[column].Length > 0)
                return true;
        return false;
    }

    /// <returns>False for anything else than a date.</returns>
    /// <exception cref="StatementException">The date can mean two days, and nothing in the file says which.</exception>
    public bool TryDay(string column, out DateOnly day) => _table.TryDay(column, this[column], Line, out day);

    /// <inheritdoc cref="TryDay"/>
    public bool TryBirthday(string column, out DateOnly day) => _table.TryBirthday(this[column], Line, out day);

    /// <returns>False for anything else than an amount.</returns>
    /// <exception cref="StatementException">It can mean two amounts, and nothing in the file says which.</exception>
    public bool TryAmount(string column, out Money amount)
    {
        if (!_table.TryAmount(column, this[column], Line, out amount))
            return false;
        foreach (var cell in _table.CellsOf(column, _row).Skip(1))
        {
            if (!_table.TryAmount(column, cell, Line, out var more) || more.Currency != amount.Currency)
                return false;
            amount += more;
        }
        return true;
    }

    /// <summary>The same for an amount that is only a part of a column's cell.</summary>
    public bool TryAmount(string column, string text, out Money amount) =>
        _table.TryAmount(column, text, Line, out amount);

    // Without those that are also names of people, such as Suma.
    private static readonly string[] Sums =
        Headings.Words("total subtotal totaux totales totais sum somme summe gesamt gesamtsumme insgesamt jumla");
}
