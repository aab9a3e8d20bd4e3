using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>
/// A statement as a table, from a file of any kind. It is read in two steps: first all rows say how the file writes
/// dates, amounts and directions, then each row is read that way.
/// </summary>
internal sealed class TableStatement
{
    private readonly Table _table;
    private readonly StatementHints _hints;
    private readonly Columns _columns;
    private readonly Currency _currency;
    private readonly Dates _dates;
    private readonly Amounts _amounts;
    private readonly TableBalances _ends;
    private readonly List<Row> _rows = [];

    // These lines are called pending by their own text, or by the title of their section.
    private readonly Dictionary<int, string> _pending = [];

    // Where the first movement starts from, and those after sums in between.
    private readonly List<Row> _balances = [];
    private readonly ImmutableArray<SkippedLine>.Builder _skipped = ImmutableArray.CreateBuilder<SkippedLine>();
    private readonly ImmutableArray<StatementEntry>.Builder _entries = ImmutableArray.CreateBuilder<StatementEntry>();

    private TableStatement(Table table, StatementHints hints, bool isCommaDecimal)
    {
        (_table, _hints, _columns) = (table, hints, table.Columns);
        _currency = _columns.Layout?.Currency ?? TitleCurrency() ?? hints.Currency;
        _dates = new Dates(hints.DateOrder ?? _columns.Layout?.DateOrder, hints.Today);
        _amounts = new Amounts(_currency, hints.DecimalSeparator ?? _columns.Layout?.DecimalSeparator, isCommaDecimal);
        _ends = new TableBalances(_columns, _amounts, _currency);
    }

    /// <param name="table">With its headings.</param>
    /// <param name="hints">What is known besides.</param>
    /// <param name="isCommaDecimal">Whether decimals usually begin with a comma where such files come from.</param>
    /// <exception cref="StatementException">Too many entries, or a value that the sender must explain.</exception>
    public static Statement Read(Table table, StatementHints hints, bool isCommaDecimal)
    {
        var statement = new TableStatement(table, hints, isCommaDecimal);
        statement.Learn();
        new RivalColumns(table.Columns, statement._dates, statement._currency).RequireClear(statement._rows);
        statement.ReadRows();
        return statement.Result();
    }

    private void Learn()
    {
        _dates.LearnTitles(_table.Titles.Select(row => string.Join(' ', row.Cells)));
        LearnOpening();
        foreach (var title in _table.Titles)
            _ends.Learn(title, isTitle: true);
        var kinds = new RowKinds(_columns);
        var section = _table.Titles is [.., var last] ? RowKinds.SectionOf(last) : null;
        foreach (var row in _table.Rows.Select(Whole).OfType<Row>())
        {
            if (kinds.Of(row) is var kind && kind == RowKind.Continued && _rows.Count > 0)
                _rows[^1] = RowKinds.With(_rows[^1], row, _columns);
            if (kind == RowKind.Balance)
                _balances.Add(row);
            if (kind == RowKind.Movement)
                _rows.Add(row);
            RequireRoom();
            if (kind == RowKind.Nothing)
                section = RowKinds.SectionOf(row) ?? section;
            else if (kind != RowKind.Balance && _rows.Count > 0
                && row.Cells.Append(section ?? "").Select(PaymentStatus.PendingIn).OfType<string>().FirstOrDefault()
                    is { } mark)
                _pending[_rows[^1].Line] = mark;
            if (kind != RowKind.Movement)
            {
                _ends.Learn(row, isTitle: false);
                continue;
            }
            foreach (var place in _columns.Dates)
                _dates.Learn(row[place]);
            foreach (var place in _columns.Figures)
                _amounts.Learn(row[place]);
        }
        _dates.Settle();
        if (_amounts.IsOpen && _columns[StatementColumn.Balance] >= 0)
            SettleAmounts();
    }

    private void RequireRoom()
    {
        if (_rows.Count + _skipped.Count > _hints.EntriesMax || _balances.Count > _hints.EntriesMax)
            throw StatementException.TooMany(_hints);
    }

    /// <summary>
    /// The balance from which the oldest row starts, as titles tell it: that row can be the first or the last one.
    /// </summary>
    private void LearnOpening()
    {
        var opening = _table.Titles.Where(row => Headings.Words(string.Join(' ', row.Cells)).Any(Opening.Contains));
        var balance = opening
            .SelectMany(row => row.Cells)
            .LastOrDefault(cell => Figure.TryParse(cell, _currency, out _));
        if (balance is null || _columns[StatementColumn.Balance] < 0)
            return;
        var cells = Enumerable.Repeat("", _columns.Count).ToArray();
        cells[_columns[StatementColumn.Balance]] = balance;
        _balances.AddRange([new Row(0, cells), new Row(int.MaxValue, cells)]);
    }

    /// <summary>
    /// Read one way, the amounts may lead from balance to balance, and read the other way not: 500, then 10.000, then
    /// 10.500.
    /// </summary>
    private void SettleAmounts()
    {
        List<Row> rows = [.. _rows.Concat(_balances).OrderBy(row => row.Line)];
        var (byPoint, byComma) = (Explained(DecimalSeparator.Point), Explained(DecimalSeparator.Comma));
        if (byPoint != byComma)
            _amounts.Settle(byPoint > byComma ? DecimalSeparator.Point : DecimalSeparator.Comma);

        int Explained(DecimalSeparator separator) =>
            BalanceSteps.Of(rows, _columns, new Amounts(_currency, separator, false), _currency).Count;
    }

    /// <summary>A row with as many values as there are columns; null for one that cannot be brought to that.</summary>
    private Row? Whole(Row row)
    {
        var count = row.Cells.Length;
        while (count > _columns.Count && row.Cells[count - 1].Length == 0)
            count--;
        if (count <= _columns.Count)
            return row;
        if (SplitNumbers.Joined(row with { Cells = row.Cells[..count] }, _columns) is { } joined)
            return joined;
        Skip(
            row,
            string.Join(',', row.Cells),
            $"has {count} values under {_columns.Count} headings. Amounts with commas need quotes."
        );
        RequireRoom();
        return null;
    }

    private void ReadRows()
    {
        var movements = new RowAmounts(_columns, _amounts, _currency);
        movements.Learn(_rows, _balances);
        var unused = _columns.Unknown.Where(place => OpenColumn.HasFigures(_rows, place, _currency)).ToList();
        // Payers write "pending" too, so a status or a change of the balance overrules a text.
        var steps = new Lazy<BalanceSteps>(() =>
            BalanceSteps.Of([.. _rows.Concat(_balances).OrderBy(row => row.Line)], _columns, _amounts, _currency));
        foreach (var row in _rows)
        {
            _hints.Stop.ThrowIfCancellationRequested();
            var status = row[_columns[StatementColumn.Status]];
            if (PaymentStatus.IsCompleted(status) is not { } isCompleted)
                Skip(row, status, "is not a known status.");
            else if (!isCompleted)
                Skip(row, status, "is not completed, so it does not count.", SkippedBecause.NotCompleted);
            else if (status.Length == 0 && _pending.TryGetValue(row.Line, out var mark)
                && steps.Value.IsIn(row.Line) is null)
                Skip(row, mark, "marks it as pending, so it does not count. If it is final, remove that mark.",
                    SkippedBecause.NotCompleted);
            else if (!movements.TryRead(row, out var amount, out var value, out var reason))
                Skip(row, value, reason);
            else if (amount.IsZero)
                Skip(row, value, "moved no money.", SkippedBecause.NoMoney);
            else if (TryDay(row, out var on))
            {
                _entries.Add(EntryOf(row, amount, on) with { UnusedColumns = [.. NamesIn(row, unused)] });
                _ends.Add(row, _entries[^1]);
            }
            else
                Skip(
                    row,
                    row[_columns.Dates[0]],
                    row[_columns.Dates[0]].Length == 0 ? "has no date." : "is not a date. Write it like 2026-01-31."
                );
        }
    }

    private StatementEntry EntryOf(Row row, Money amount, DateOnly on)
    {
        var text = string.Join(' ', _columns.All(StatementColumn.Description).Select(place => row[place]));
        var references = _columns
            .All(StatementColumn.Reference)
            .Concat(_columns.All(StatementColumn.TransactionId))
            .Select(place => row[place]);
        return new StatementEntry(
            _entries.Count + 1,
            amount.IsPositive,
            amount.IsPositive ? amount : -amount,
            on,
            References.Of(references, text)
        )
        {
            Line = row.Line,
            Text = text,
        };
    }

    private IEnumerable<string> NamesIn(Row row, List<int> places) =>
        from place in places
        where LooseFigure.IsIn(row[place], _currency)
        select OpenColumn.NameOf(_columns.HeadingOf(place), place);

    /// <summary>The value date, or where a row has none, the other one.</summary>
    private bool TryDay(Row row, out DateOnly on)
    {
        foreach (var place in _columns.Dates)
            if (_dates.TryRead(row[place], row.Line, out on))
            {
                on = ZonedTime.DayOf(on, row[place], _columns.HeadingOf(place), _hints.Zone);
                return true;
            }
        on = default;
        return false;
    }

    /// <summary>As "Currency: UGX" above the table.</summary>
    private Currency? TitleCurrency() =>
        _table
            .Titles.Select(row => string.Join(' ', row.Cells))
            .Where(title => Headings.Words(title).Any(word => Headings.Of(word) == StatementColumn.Currency))
            .Select(title => CurrencyNames.In(title, _hints.Currency))
            .FirstOrDefault(found => found is not null);

    private static readonly string[] Opening =
    [
        "opening",
        "brought",
        "ouverture",
        "initial",
        "inicial",
        "apertura",
        "anfangssaldo",
    ];

    private void Skip(Row row, string value, string reason, SkippedBecause because = SkippedBecause.Unreadable) =>
        _skipped.Add(SkippedLine.Of(row.Line, value, reason, because));

    private Statement Result() =>
        new(
            _entries.ToImmutable(),
            [.. _skipped.OrderBy(skipped => skipped.Line)],
            StatementPeriod.Of(_dates.Period, _entries)
        )
        {
            Balances = StatementPeriod.Of(_dates.Period, _entries) is [var days] ? _ends.Of(days) : [],
            Columns = _columns.Over(_rows),
        };
}
