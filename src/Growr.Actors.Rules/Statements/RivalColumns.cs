using static Growr.Actors.Statements.StatementColumn;

namespace Growr.Actors.Statements;

/// <summary>Of two columns for the same thing the first is read, so the other may only repeat it or be empty.</summary>
internal sealed class RivalColumns(Columns columns, Dates dates, Common.Currency usual)
{
    /// <exception cref="StatementException">Only the sender knows which of two columns counts.</exception>
    public void RequireClear(List<Row> rows)
    {
        var day = columns[ValueDate] >= 0 ? ValueDate : Date;
        StatementColumn[] moved = columns[MoneyIn] >= 0 || columns[MoneyOut] >= 0
            ? [MoneyIn, MoneyOut]
            : [Amount, Direction];
        foreach (var column in (StatementColumn[])[.. moved, day, Currency, Status, Balance])
            foreach (var place in columns.All(column).Skip(1))
                if (rows.Exists(row => Contradicts(row, place, column)))
                    throw columns.BothMeant(columns[column], place);
        // Money in and out is read before an amount beside it.
        foreach (var column in (StatementColumn[])[MoneyIn, MoneyOut])
            foreach (var place in columns.All(Amount))
                if (rows.Exists(row => SizeOf(row[columns[column]]) > 0 && Contradicts(row, place, column)))
                    throw columns.BothMeant(place, columns[column]);
    }

    private bool Contradicts(Row row, int place, StatementColumn column)
    {
        var (read, other) = (row[columns[column]], row[place]);
        return column switch
        {
            ValueDate or Date => dates.TryRead(read, row.Line, out var first)
                && dates.TryRead(other, row.Line, out var second) && first != second,
            Currency => CurrencyOf(other) is { } named && named != (CurrencyOf(read) ?? usual),
            Status => PaymentStatus.IsCompleted(other) is { } isDone && other.Length > 0
                && PaymentStatus.IsCompleted(read) == !isDone,
            // Behind a balance, it marks an overdraft.
            Direction => !columns.All(Balance).Contains(place - 1)
                && Directions.Of(other) is { } isIn && isIn != Directions.Of(read),
            Amount when IsOut(other) && !IsOut(read) && Directions.Of(row[columns[Direction]]) != false => true,
            _ => SizeOf(other) is > 0 and var size && size != SizeOf(read),
        };
    }

    private bool IsOut(string cell) =>
        Figure.TryParse(cell, usual, out var figure) && (figure.IsNegative || figure.IsCredit == false);

    private decimal? SizeOf(string cell) => LooseFigure.SizeOf(cell, usual);

    private Common.Currency? CurrencyOf(string cell) =>
        CurrencyNames.TryParse(cell, usual, out var named) ? named : null;
}
