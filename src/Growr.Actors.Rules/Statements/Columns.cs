using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>Which column of a table contains what, as its headings tell.</summary>
internal sealed class Columns
{
    private readonly int[][] _places;
    private readonly Row _headings;
    private readonly int _sheet;

    private Columns(Row headings, int sheet, List<Told> columns, StatementLayout? layout)
    {
        (_headings, _sheet, Layout) = (headings, sheet, layout);
        var places = columns.ToLookup(column => column.Contains, column => column.Place);
        _places = [.. Enum.GetValues<StatementColumn>().Select(column => places[column].ToArray())];
        Dates = [.. All(StatementColumn.ValueDate), .. All(StatementColumn.Date)];
        Sums = [.. All(StatementColumn.Amount), .. All(StatementColumn.MoneyIn), .. All(StatementColumn.MoneyOut)];
        Figures = [.. Sums, .. All(StatementColumn.Fee), .. All(StatementColumn.Balance)];
    }

    /// <summary>Of the headings.</summary>
    public int Line => _headings.Line;

    /// <summary>The organization's own, by which they were found; null when they speak for themselves.</summary>
    public StatementLayout? Layout { get; }

    public int Count => _headings.Cells.Length;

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

    /// <summary>Refuses two columns for the same thing.</summary>
    public StatementException BothMeant(int first, int second) => new(SentColumn.BothMeant(_headings, first, second));

    /// <summary>The currency that a heading names, such as "Montant (XAF)".</summary>
    public Currency? CurrencyOf(int place, Currency usual) => CurrencyNames.In(_headings[place], usual);

    /// <summary>Whether a row repeats the headings, as printed pages do.</summary>
    public bool AreRepeatedBy(Row row) => row.Cells.SequenceEqual(_headings.Cells);

    /// <summary>Each with the name of its <see cref="StatementColumn"/>.</summary>
    public ImmutableArray<SentColumn> Over(IReadOnlyCollection<Row> rows) => SentColumn.In(
        _sheet, _headings, rows, place => Array.FindIndex(_places, places => places.Contains(place)) is var at and >= 0
            ? new ListHeading("", $"{(StatementColumn)at}", "")
            : ListHeading.Unused(""));

    /// <summary>What a row of headings says; null when this row is none.</summary>
    public static Columns? Of(Row row, int sheet, StatementHints hints) =>
        !row.Cells.Any(IsValue) && In(row, sheet, hints) is { Dates: [_, ..], Sums: [_, ..] } columns ? columns : null;

    /// <summary>The same for any row, even if it lacks what a statement needs.</summary>
    public static Columns In(Row row, int sheet, StatementHints hints)
    {
        var keys = row.Cells.Select(Headings.Key).ToList();
        var layout = hints.Layouts
            .Where(one => one.Columns.All(column => keys.Contains(Headings.Key(column.Heading))))
            .MaxBy(one => one.Columns.Length);
        var told = Enumerable.Range(0, keys.Count).Select(TellAt).OfType<Told>().ToList();
        return new(row, sheet, told.FindAll(one => !told.Exists(other => other.Displaces(one))), layout);

        Told? TellAt(int place) =>
            SentColumn.AnswerIn(hints, sheet, row, place) is { } answer ? new(place, MeaningOf(answer), Source.Sender)
            : layout?.Columns.FirstOrDefault(column => Headings.Key(column.Heading) == keys[place]) is { } saved
                ? new(place, saved.Contains, Source.Layout)
            : Headings.Of(row[place]) is { } found ? new(place, found, Source.Heading)
            : null;
    }

    private static StatementColumn MeaningOf(string answer) => Headings.Key(answer) is "" or "ignored"
        ? StatementColumn.Ignored
        : Headings.Of(answer)
            ?? throw SentColumn.Unknown(
                answer, Enum.GetNames<StatementColumn>().Select(JsonNamingPolicy.SnakeCaseUpper.ConvertName));

    /// <summary>Dates and amounts are not headings.</summary>
    private static bool IsValue(string cell) =>
        cell.Any(char.IsAsciiDigit)
        && cell.All(c => char.IsAsciiDigit(c) || c is '.' or ',' or '/' or '-' or ':' or ' ' or '+');

    /// <summary>Who says what a column contains. A later one overrules an earlier one.</summary>
    private enum Source { Heading, Layout, Sender }

    private sealed record Told(int Place, StatementColumn Contains, Source By)
    {
        /// <summary>A table has either one amount, or money in and out. Texts and fees can have several columns.
        /// </summary>
        public bool Displaces(Told other) => By > other.By && (Contains, other.Contains) switch
        {
            (StatementColumn.Amount, StatementColumn.MoneyIn or StatementColumn.MoneyOut)
                or (StatementColumn.MoneyIn or StatementColumn.MoneyOut, StatementColumn.Amount) => true,
            (StatementColumn.Reference or StatementColumn.TransactionId or StatementColumn.Description
                or StatementColumn.Fee or StatementColumn.Ignored, _) => false,
            _ => Contains == other.Contains,
        };
    }
}
