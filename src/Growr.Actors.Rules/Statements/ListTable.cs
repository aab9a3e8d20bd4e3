using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>One table of a list: which column is where, and how it writes its dates and amounts.</summary>
internal sealed class ListTable
{
    private readonly Row _headings;
    private readonly ListHeading[] _found;
    private readonly StatementHints _hints;
    private readonly Amounts _amounts;
    private ListHeading[] _reviewed;
    private ILookup<string, int> _places;
    private ImmutableArray<OpenColumn> _open = [];
    private Dates _dates;
    private Dates _birthdays;

    private ListTable(
        Row headings, ListHeading[] found, ListHeading[] reviewed, int sheet, StatementHints hints, bool isCommaDecimal)
    {
        _headings = headings;
        _found = found;
        _hints = hints;
        Sheet = sheet;
        Take([.. reviewed.Select((one, place) =>
            one.Contains is not null && Array.FindIndex(reviewed, other => other.Contains == one.Contains) < place
                ? ListHeading.Unused(headings[place]).RivalOf(one.Contains)
                : one)]);
        _amounts = new Amounts(hints.Currency, hints.DecimalSeparator, isCommaDecimal);
        _dates = new Dates(hints.DateOrder, Ever);
        _birthdays = new Dates(hints.DateOrder, hints.Today, hints.Today.Year);
    }

    /// <summary>Of the workbook, from 1.</summary>
    public int Sheet { get; }

    public IEnumerable<ListHeading> Headings =>
        _reviewed.Select((one, place) => one with { Heading = _headings[place] }).Where(one => one.Heading.Length > 0);

    public ImmutableArray<SentColumn> ColumnsOver(IReadOnlyCollection<Row> rows) =>
        SentColumn.In(Sheet, _headings, rows, place => _reviewed[place]);

    /// <summary>How many columns are known.</summary>
    public int KnownCount => _places.Count;

    public bool Has(string column) => _places.Contains(column);

    public int PlaceOf(string column) => _places[column].FirstOrDefault(-1);

    /// <summary>Several if the sender has added columns together, but then only those that have a value.</summary>
    public IEnumerable<string> CellsOf(string column, Row row) => _places[column].Count() > 1
        ? _places[column].Select(place => row[place]).Where(cell => !Figure.IsNothing(cell) || Figure.IsUnknown(cell))
        : _places[column].Select(place => row[place]);

    /// <summary>The first cell of a used column that has lost its value.</summary>
    public (string Heading, string Value)? ErrorIn(Row row)
    {
        for (var place = 0; place < Count; place++)
            if (_reviewed[place].Contains is not null && LostCells.IsError(row[place]))
                return (OpenColumn.NameOf(_headings[place], place), row[place]);
        return null;
    }

    private bool IsFigure(string cell) => LooseFigure.IsIn(cell, _hints.Currency);

    /// <summary>As the file has it, or as its sender has answered.</summary>
    public string HeadingOf(string column) => Has(column) ? _found[PlaceOf(column)].Heading : "";

    /// <summary>The columns that are not used, except those that the sender has chosen to leave out.</summary>
    public IEnumerable<(int Place, string Heading)> Unused =>
        from place in Enumerable.Range(0, Count)
        where _reviewed[place].Contains is null && _found[place].Heading.Length > 0
        select (place, _headings[place]);

    /// <summary>The same with those that have no heading, which go by their letters.</summary>
    public IEnumerable<(int Place, string Heading)> Unread =>
        from place in Enumerable.Range(0, Count)
        where _reviewed[place].Contains is null && AnswerAt(place) is not ""
        select (place, OpenColumn.NameOf(_headings[place], place));

    public int PlaceBeside(string column) =>
        Has(column) && _headings[PlaceOf(column) + 1].Length == 0 ? PlaceOf(column) + 1 : -1;

    public int Count => _headings.Cells.Length;

    /// <summary>The first table of this kind, and what comes below its headings; null when no row has them.</summary>
    public static (ListTable Table, IEnumerable<Row> Rows)? In(
        IEnumerable<Row> rows,
        ListForm form,
        int sheet,
        StatementHints hints,
        bool isCommaDecimal,
        MissingColumns missing
    )
    {
        var rest = rows.GetEnumerator();
        for (var titles = 0; titles < TitlesMax && rest.MoveNext(); titles++)
        {
            if (rest.Current.Cells.Any(IsNumber))
                continue;
            var found = Found(rest.Current, form, sheet, hints);
            var reviewed = form.Review(found, hints.Currency);
            // With a heading that only looks right it is still the table, and the sender is told what is wrong with it.
            var names = found.Concat(reviewed).Select(one => one.Contains).ToHashSet();
            if (form.Needed.All(group => group.Any(names.Contains)))
                return (new ListTable(rest.Current, found, reviewed, sheet, hints, isCommaDecimal), Rest(rest));
            missing.Note(rest.Current.Line, names, SentColumn.In(sheet, rest.Current, [], place => reviewed[place]));
        }
        rest.Dispose();
        return null;
    }

    /// <summary>A column that the sender has given a meaning takes it from any other.</summary>
    private static ListHeading[] Found(Row headings, ListForm form, int sheet, StatementHints hints)
    {
        var answers = headings.Cells.Select((_, place) => SentColumn.AnswerIn(hints, sheet, headings, place)).ToList();
        var chosen = answers.OfType<string>().Where(answer => answer is [not '+', ..]).Select(Alone)
            .Where(column => column is not null).ToList();
        return [.. headings.Cells.Zip(answers, (cell, answer) => form.Find(answer switch
        {
            null => chosen.Count > 0 && chosen.Contains(Alone(cell)) ? "" : cell,
            ['+', ..] => "",
            _ => answer,
        }))];

        string? Alone(string heading) => form.Review([form.Find(heading)], hints.Currency)[0].Contains;
    }

    /// <summary>Takes further columns by their values and by the sender's answers, and notes those that stay open.
    /// </summary>
    public void ReviewValues(IReadOnlyCollection<Row> rows, ListForm form)
    {
        var reviewed = form.ReviewValues(_reviewed, place => rows.Select(row => row[place]), _hints.Currency);
        Take([.. reviewed.Select((one, place) =>
            AnswerAt(place) is ['+', .. var column] ? form.AdditionTo(column) ?? one : one)]);
        var lacksNumbers = !form.Numbers.All(Has);
        // A rival has the values of the column that is used, or else the list is refused.
        _open =
        [
            .. from place in Enumerable.Range(0, Count)
               let heading = _reviewed[place]
               where heading is { Contains: null, Rival: null } or { IsGuessed: true } && AnswerAt(place) is not ""
               where OpenColumn.HasFigures(rows, place, _hints.Currency)
                   || (lacksNumbers && OpenColumn.HasNumbers(rows, place))
               select new OpenColumn(OpenColumn.NameOf(_headings[place], place), place),
        ];
    }

    public IEnumerable<FileQuestion> QuestionsAbout(IReadOnlyCollection<Row> rows, ListForm form) =>
        from column in _open
        let first = rows.First(row => IsFigure(row[column.Place]) || OpenColumn.IsNumber(row[column.Place]))
        let answers = AnswersAt(column.Place, [ListHeading.Unused(""), .. form.Meanings])
        select new FileQuestion(first.Line, first[column.Place], answers)
        {
            Heading = column.Name,
            Advice = _reviewed[column.Place].ReasonForDisuse,
        };

    /// <summary>Asks about headings that leave it open what these rows mean.</summary>
    /// <exception cref="StatementException">There is one, or a column that is needed cannot be used.</exception>
    public void RequireClear(IReadOnlyCollection<Row> rows, ListForm form)
    {
        foreach (var (place, heading) in _reviewed.Index())
            if (AnswerAt(place) is [_, ..] answer && (heading.Contains ?? _found[place].Contains) is null)
                throw SentColumn.Unknown(answer, form.Meanings.Select(one => one.Heading));
        foreach (var (place, heading) in _reviewed.Index())
        {
            var question = heading.Rival is null
                ? heading.Question
                : SentColumn.BothMeant(_headings, PlaceOf(heading.Rival), place);
            if (question is not null && rows.FirstOrDefault(row => heading.Rival is { } rival
                    ? row[place].Length > 0 && row[place] != row[PlaceOf(rival)]
                    : row[place].Any(c => char.IsDigit(c) && char.GetNumericValue(c) > 0)) is { } first)
                throw new StatementException(question, "file") { Question = QuestionAt(place, first, form) };
        }
        foreach (var group in form.Needed.Where(group => !group.Any(Has)))
        {
            var aside = _reviewed[Array.FindIndex(_found, one => one.Contains is { } name && group.Contains(name))];
            throw new StatementException(
                aside.Question
                    ?? $"The column {TypedText.Quoted(aside.Heading)} is not the one that is needed. {aside.Meaning} "
                        + $"A list has these columns: {form.Example}.",
                "file")
            {
                Columns = ColumnsOver(rows),
            };
        }
    }

    /// <summary>Learns from all rows how dates and amounts are written, before any is read.</summary>
    public void Learn(IReadOnlyCollection<Row> rows, ListForm form)
    {
        var past = new Dates(_hints.DateOrder, _hints.Today);
        foreach (var column in form.Columns)
        {
            if (column.Name is not { } name)
                continue;
            foreach (var cell in _places[name].SelectMany(place => rows.Select(row => row[place])))
            {
                if (column.Value == ListValue.Amount)
                    _amounts.Learn(cell);
                if (column.Value is ListValue.Day or ListValue.PastDay)
                    _dates.Learn(cell);
                if (column.Value == ListValue.Birthday)
                    _birthdays.Learn(cell);
                if (column.Value == ListValue.PastDay)
                    past.Learn(cell);
            }
        }
        if (_dates.Order is null && past.Order is { } order)
            _dates = new Dates(order, Ever);
        if (_birthdays.Order is null && _dates.Order is { } others)
            _birthdays = new Dates(others, _hints.Today, _hints.Today.Year);
    }

    public bool TryBirthday(string cell, int line, out DateOnly day) => _birthdays.TryRead(cell, line, out day);

    public bool TryDay(string column, string cell, int line, out DateOnly day)
    {
        if (!_dates.TryRead(cell, line, out day))
            return false;
        day = ZonedTime.DayOf(day, cell, HeadingOf(column), _hints.Zone);
        return true;
    }

    public bool TryAmount(string column, string cell, int line, out Money amount) =>
        _amounts.TryRead(
            cell,
            line,
            CurrencyNames.In(_headings[PlaceOf(column)], _hints.Currency) ?? _hints.Currency,
            out amount,
            out var isCredit
        )
        // A balance with CR behind it is not owed.
        && isCredit != true;

    /// <summary>Whether a row repeats the headings, as printed pages do, or only draws a line.</summary>
    public bool IsDecoration(Row row) =>
        row.Cells.All(cell => cell.All(c => c is '*' or '-' or '=' or '_' or '.' or '~' or '#' or ' '))
        || row.Cells.SequenceEqual(_headings.Cells);

    private FileQuestion? QuestionAt(int place, Row row, ListForm form)
    {
        if (_reviewed[place].Rival is { } rival)
            return new(row.Line, row[place], [Only(PlaceOf(rival), place), Only(place, PlaceOf(rival)), .. Both(rival)])
            {
                IsBetweenColumns = true,
            };
        if (_reviewed[place].Doubt is not var (at, column))
            return null;
        var answers = AnswersAt(at, [.. form.Readings(column), ListHeading.Unused("")]);
        return new(row.Line, row[at], answers) { Heading = _headings[at] };

        IEnumerable<FileAnswer> Both(string summed) => form.AdditionTo(summed) is { } addition
            ? AnswersAt(place, [addition with { Meaning = $"{_headings[PlaceOf(summed)]} + {_headings[place]}" }])
            : [];

        FileAnswer Only(int kept, int other) =>
            new(HintAt(other), "", $"{_headings[kept]}: {row[kept]}");
    }

    private ImmutableArray<FileAnswer> AnswersAt(int place, IEnumerable<ListHeading> readings) =>
        [.. readings.Select(one => new FileAnswer(HintAt(place), one.Heading, one.Meaning))];

    private string? AnswerAt(int place) => SentColumn.AnswerIn(_hints, Sheet, _headings, place);

    private string HintAt(int place) => SentColumn.HintOf(Sheet, _headings, place);

    [MemberNotNull(nameof(_reviewed), nameof(_places))]
    private void Take(ListHeading[] reviewed)
    {
        _reviewed = reviewed;
        _places = reviewed.Index().Where(one => one.Item.Contains is not null)
            .ToLookup(one => one.Item.Contains!, one => one.Index);
    }

    private static IEnumerable<Row> Rest(IEnumerator<Row> rows)
    {
        using (rows)
            while (rows.MoveNext())
                yield return rows.Current;
    }

    /// <summary>Phone numbers and amounts are not headings, and titles above a table may contain them.</summary>
    private static bool IsNumber(string cell)
    {
        var (run, longest) = (0, 0);
        foreach (var c in cell)
        {
            if (c == ' ')
                continue;
            run = char.IsAsciiDigit(c) ? run + 1 : 0;
            longest = Math.Max(longest, run);
        }
        return longest >= NumberDigitsMin;
    }

    // Offices put their address, notices and a date above the table.
    private const int TitlesMax = 100;

    // More than a day, a month and a year have.
    private const int NumberDigitsMin = 9;

    // Room is left for what dates may be ahead.
    private static readonly DateOnly Ever = DateOnly.MaxValue.AddYears(-1);
}
