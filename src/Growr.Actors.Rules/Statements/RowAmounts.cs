using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>
/// What each row moved and which way: by columns of their own, a minus, DR and CR, a type, or the balances. What one
/// file uses, all its rows use.
/// </summary>
internal sealed class RowAmounts(Columns columns, Amounts amounts, Currency usual)
{
    // "n/a" means zero only in a column of debits or credits, and only if the other one has the amount.

    private readonly bool _hasBoth = columns[StatementColumn.MoneyIn] >= 0 || columns[StatementColumn.MoneyOut] >= 0;
    private bool _hasMinus;
    private bool _hasPlainDebit;
    private bool _isTypeTelling;
    private bool _isOutNegative = true;
    private BalanceSteps? _balances;

    /// <param name="rows">Movements.</param>
    /// <param name="balances">Rows with a balance alone.</param>
    public void Learn(IReadOnlyList<Row> rows, IReadOnlyList<Row> balances)
    {
        foreach (var row in rows)
        {
            if (_hasBoth)
                _isOutNegative &=
                    !TryFigure(row, StatementColumn.MoneyOut, out var sent)
                    || sent.IsNegative
                    || sent.Digits.All(c => !char.IsBetween(c, '1', '9'));
            else if (TryFigure(row, StatementColumn.Amount, out var figure))
            {
                var type = row[columns[StatementColumn.Direction]];
                _hasMinus |= figure.IsNegative;
                _hasPlainDebit |= !figure.IsNegative && (figure.IsCredit ?? Directions.Mark(type)) == false;
                _isTypeTelling |= (figure.IsCredit ?? Directions.Of(type)) is not null || LostCells.IsError(type);
            }
        }
        if (!_hasBoth && !_hasMinus && columns[StatementColumn.Balance] >= 0)
            _balances = BalanceSteps.Of([.. rows.Concat(balances).OrderBy(row => row.Line)], columns, amounts, usual);
    }

    /// <summary>The amount, with a minus for what went out.</summary>
    /// <param name="row">Of the table.</param>
    /// <param name="amount">Zero when it cannot be read.</param>
    /// <param name="value">What the row has there.</param>
    /// <param name="reason">Why it cannot be read.</param>
    public bool TryRead(Row row, out Money amount, out string value, out string reason)
    {
        (amount, value, reason) = (
            Money.Zero(usual),
            row[columns[StatementColumn.Currency]],
            "is not a known currency. Use its code, such as KES."
        );
        var currency = usual;
        if (value.Length > 0 && !CurrencyNames.TryParse(value, usual, out currency))
            return false;
        return _hasBoth
            ? TryReadBoth(row, currency, out amount, out value, out reason)
            : TryReadOne(row, currency, out amount, out value, out reason);
    }

    private bool TryReadBoth(Row row, Currency currency, out Money amount, out string value, out string reason)
    {
        var isRead = TryCell(row, StatementColumn.MoneyIn, currency, out var received, out value, out _, out reason);
        amount = received;
        if (!isRead)
            return false;
        var came = value;
        if (!TryCell(row, StatementColumn.MoneyOut, currency, out var sent, out value, out _, out reason))
            return false;
        if (came.Length == 0 && value.Length == 0)
            return Fails("has no amount.", out reason);
        if (received.IsZero && sent.IsZero && Array.Find([came, value], Figure.IsUnknown) is { } unknown)
        {
            value = unknown;
            return Fails("has no amount.", out reason);
        }
        if (sent.IsNegative && _isOutNegative)
            sent = -sent;
        reason =
            received.IsZero || sent.IsZero
                ? "is negative, and the column already says which way the money went."
                : "is in one row with money that came in.";
        if (received.IsNegative || sent.IsNegative || (!received.IsZero && !sent.IsZero))
            return false;
        (amount, value) = received.IsZero ? (-sent, value.Length > 0 ? value : came) : (received, came);
        return true;
    }

    private bool TryReadOne(Row row, Currency currency, out Money amount, out string value, out string reason)
    {
        if (
            !TryCell(row, StatementColumn.Amount, currency, out amount, out value, out var isCredit, out reason)
            || amount.IsZero
        )
            return reason.Length == 0;
        var type = row[columns[StatementColumn.Direction]];
        isCredit ??= Directions.Mark(type);
        if (_hasMinus && !_hasPlainDebit)
            return true;
        if (amount.IsNegative && isCredit is not null)
            return Fails(
                $"has a minus, and is also marked as {(isCredit.Value ? "credit" : "debit")}. Other amounts "
                    + "have only the mark.",
                out reason
            );
        if (amount.IsNegative)
            return true;
        if ((isCredit ?? _balances?.IsIn(row.Line) ?? Directions.Of(type)) is { } isIn)
        {
            if (!isIn)
                amount = -amount;
            return true;
        }
        // Where nothing says otherwise an amount without a minus came in.
        return (!_isTypeTelling && _balances is not { HasOut: true })
            || _hasMinus
            || Fails(
                type.Length == 0
                    ? "does not say whether money came in or went out."
                    : $"is a \"{type}\", which does not say whether money came in or went out.",
                out reason
            );
    }

    private bool TryCell(
        Row row,
        StatementColumn column,
        Currency currency,
        out Money amount,
        out string value,
        out bool? isCredit,
        out string reason
    )
    {
        var place = columns[column];
        (value, reason, amount, isCredit) = (row[place], "", Money.Zero(currency), null);
        if (Figure.IsNothing(value))
            return column != StatementColumn.Amount || Fails("has no amount.", out reason);
        if (row[columns[StatementColumn.Currency]].Length == 0)
            currency = columns.CurrencyOf(place, usual) ?? currency;
        return amounts.TryRead(value, row.Line, currency, out amount, out isCredit)
            || Fails(
                $"is not an amount in {currency.Code}. Write it like {TypedAmount.Example(currency)}.",
                out reason
            );
    }

    private bool TryFigure(Row row, StatementColumn column, out Figure figure)
    {
        figure = default;
        return columns[column] >= 0 && Figure.TryParse(row[columns[column]], usual, out figure);
    }

    private static bool Fails(string why, out string reason)
    {
        reason = why;
        return false;
    }
}
