using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>Which column of a table contains what, as its headings tell.</summary>
internal sealed class Columns
{
    private readonly int[][] _places;
    private readonly string[] _headings;

    private Columns(Row headings, IEnumerable<(StatementColumn Contains, int Place)> columns, StatementLayout? layout)
    {
        (Line, _headings, Layout) = (headings.Line, headings.Cells, layout);
        var places = columns.ToLookup(column => column.Contains, column => column.Place);
        _places = [.. Enum.GetValues<StatementColumn>().Select(column => places[column].ToArray())];
        Dates = [.. All(StatementColumn.ValueDate), .. All(StatementColumn.Date)];
        Sums = [.. All(StatementColumn.Amount), .. All(StatementColumn.MoneyIn), .. All(StatementColumn.MoneyOut)];
        Figures = [.. Sums, .. All(StatementColumn.Fee), .. All(StatementColumn.Balance)];
    }

    /// <summary>Of the headings.</summary>
    public int Line { get; }

    /// <summary>The organization's own, by which they were found; null when they speak for themselves.</summary>
    public StatementLayout? Layout { get; }

    public int Count => _headings.Length;

    /// <summary>The place of a column; -1 when there is none.</summary>
    public int this[StatementColumn column] => All(column) is [var first, ..] ? first : -1;

    public int[] All(StatementColumn column) => _places[(int)column];

    /// <summary>Dates, the value date first.</summary>
    public int[] Dates { get; }

    /// <summary>What moved.</summary>
    public int[] Sums { get; }

    /// <summary>All that is written like an amount.</summary>
    public int[] Figures { get; }

    /// <summary>How many are known.</summary>
    public int KnownCount => _places.Sum(places => places.Length);

    /// <summary>Whether anything in a row can tell which payment it is.</summary>
    public bool HaveReferences =>
        this[StatementColumn.Reference] >= 0
        || this[StatementColumn.TransactionId] >= 0
        || this[StatementColumn.Description] >= 0;

    /// <summary>Whether a column has numbers in it.</summary>
    public bool IsOfNumbers(int place) => Figures.Contains(place);

    /// <summary>The places of the columns that are not known.</summary>
    public IEnumerable<int> Unknown => Enumerable.Range(0, Count).Except(_places.SelectMany(places => places));

    public string HeadingOf(int place) => _headings[place];

    /// <summary>The currency that a heading names, such as "Montant (XAF)".</summary>
    public Currency? CurrencyOf(int place, Currency usual) => CurrencyNames.In(_headings[place], usual);

    /// <summary>Whether a row repeats the headings, as printed pages do.</summary>
    public bool AreRepeatedBy(Row row) => row.Cells.SequenceEqual(_headings);

    /// <summary>What a row of headings says; null when this row is none.</summary>
    /// <exception cref="StatementException">Two columns can be the amount.</exception>
    public static Columns? Of(Row row, ImmutableArray<StatementLayout> layouts)
    {
        if (row.Cells.Any(IsValue))
            return null;
        var keys = row.Cells.Select(Headings.Key).ToList();
        var layout = layouts
            .Where(one => one.Columns.All(column => keys.Contains(Headings.Key(column.Heading))))
            .MaxBy(one => one.Columns.Length);
        var found = row
            .Cells.Select(
                (heading, place) =>
                    (Contains: Told(layout, keys[place], heading, out var isPlain), Place: place, IsPlain: isPlain)
            )
            .Where(column => column.Contains is not null)
            .ToList();
        var columns = new Columns(row, found.Select(column => (column.Contains!.Value, column.Place)), layout);
        if (columns[StatementColumn.Date] < 0 && columns[StatementColumn.ValueDate] < 0)
            return null;
        if (columns[StatementColumn.MoneyIn] >= 0 || columns[StatementColumn.MoneyOut] >= 0)
            return columns;
        var amounts = found.FindAll(column => column.Contains == StatementColumn.Amount);
        if (amounts.Count == 0)
            return null;
        if (amounts.Count == 1)
            return columns;
        var plain = amounts.FindAll(column => column.IsPlain && !Vague.Contains(keys[column.Place]));
        if (plain.Count != 1)
            throw new StatementException(
                $"Line {row.Line}: \"{row[amounts[0].Place]}\" and \"{row[amounts[1].Place]}\" can both be "
                    + "the amount. Save a layout that says which one counts: saveStatementLayout."
            );
        return new Columns(
            row,
            found
                .Where(column => column.Contains != StatementColumn.Amount || column == plain[0])
                .Select(column => (column.Contains!.Value, column.Place)),
            layout
        );
    }

    private static StatementColumn? Told(StatementLayout? layout, string key, string heading, out bool isPlain)
    {
        isPlain = true;
        return layout?.Columns.FirstOrDefault(column => Headings.Key(column.Heading) == key)?.Contains
            ?? Headings.Of(heading, out isPlain);
    }

    /// <summary>Dates and amounts are not headings.</summary>
    private static bool IsValue(string cell) =>
        cell.Any(char.IsAsciiDigit)
        && cell.All(c => char.IsAsciiDigit(c) || c is '.' or ',' or '/' or '-' or ':' or ' ' or '+');

    // Names of an amount that are also names of something else.
    private static readonly string[] Vague = ["valor", "value", "total", "sum"];
}
