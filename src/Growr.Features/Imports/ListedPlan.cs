using Growr.Actors.Lending;

namespace Growr.Features.Imports;

/// <summary>What a row says is overdue. A part is null if the list has no column for it.</summary>
internal sealed record ListedArrears(int? Days, Money? Principal, Money? Interest, Money? Total)
{
    public static readonly string[] Columns = ["daysLate", "principalLate", "arrears", "interestLate"];

    /// <summary>The most telling column that shows arrears; null if none does.</summary>
    public string? Column => Days > 0 ? "daysLate"
        : Principal?.IsPositive == true ? "principalLate"
        : Total?.IsPositive == true ? "arrears"
        : Interest?.IsPositive == true ? "interestLate"
        : null;
}

/// <summary>The schedule that a listed loan has by its own terms, with which the rest of its row is compared.</summary>
internal sealed class ListedPlan
{
    private readonly ListedLoan _loan;
    private readonly ListedDates _dates;
    private readonly List<(int Number, ScheduleRow Row)> _rows;

    public ListedPlan(ListedLoan loan, ListedDates dates)
    {
        var rows = RepaymentSchedule.Of(new LoanContract(loan.Terms, loan.Amount, loan.Duration), loan.PaidOutOn).Rows;
        (_loan, _dates) = (loan, dates);
        _rows = rows is [var only] ? [(loan.Duration, only)] : [.. rows.Select(row => (row.Number, row))];
    }

    private LoanOpening Owed => _loan.Opening;

    /// <summary>The number of the oldest unpaid instalment; null if the arrears fit none, or several.</summary>
    public int? OldestUnpaid(ListedArrears late)
    {
        var (none, charges) = (Money.Zero(_loan.Amount.Currency), Owed.Fee + Owed.Penalty);
        List<int> fitting = late.Column switch
        {
            "daysLate" => [.. DueAround(Owed.On.AddDays(-late.Days!.Value))],
            "principalLate" => [.. Reached(late.Principal!.Value + (late.Interest ?? none),
                row => row.Principal + (late.Interest is null ? none : row.Interest))],
            "interestLate" => [.. Reached(late.Interest!.Value, row => row.Interest)],
            "arrears" =>
                [.. Reached(late.Total!.Value, Instalment), .. Reached(late.Total.Value - charges, Instalment)],
            _ => [.. Upcoming()],
        };
        var byBalance = _rows.Find(one => one.Row.BalanceAfter + Slack(one.Row.Principal) < Owed.Principal).Number;
        return fitting.Contains(byBalance) ? byBalance : fitting.Distinct().ToList() is [var only] ? only : null;
    }

    /// <summary>The principal that is owed before an instalment, if all earlier ones were paid as planned.</summary>
    public Money BalanceBefore(int number) =>
        _rows.FindLast(one => one.Number < number).Row?.BalanceAfter ?? _loan.Amount;

    /// <summary>Whether the principal that is not overdue is what the schedule has on the day of the balances.
    /// </summary>
    public bool Explains(int oldest, ListedArrears late)
    {
        var (above, row) = (Owed.Principal - BalanceBefore(oldest), RowOf(oldest));
        return above <= Slack(Instalment(row))
            && -above <= (late.Column is null ? Slack(Instalment(row)) : Instalment(row));
    }

    public Money InstalmentOf(int number) => Instalment(RowOf(number));

    /// <summary>The interest that the instalments from the oldest unpaid one on have earned so far.</summary>
    public EarnedInterest EarnedFrom(int oldest, Money? overdue)
    {
        var none = Money.Zero(_loan.Amount.Currency);
        var unpaid = _rows.FindAll(one => one.Number >= oldest);
        var late = overdue
            ?? unpaid.Where(one => _dates[one.Number] < Owed.On).Aggregate(none, (sum, one) => sum + one.Row.Interest);
        if (unpaid.Find(one => _dates[one.Number] >= Owed.On) is not (var number, { } running))
            return new(overdue ?? none, late, late);
        var days = Math.Max(1, running.DueOn.DayNumber - running.Period.FromOn.DayNumber);
        var passed = Math.Max(0, days - _dates.DaysOff(number, Owed.On));
        var accrued = none with { MinorUnits = running.Interest.MinorUnits / days * passed };
        return new(overdue ?? none, late + accrued, late + running.Interest);
    }

    /// <summary>
    /// The interest that is owed by the terms: all that is left of a flat loan, and what others have earned so far.
    /// </summary>
    /// <returns>Null if the balance leaves open how much of it was paid or deferred.</returns>
    public Money? InterestFrom(int oldest)
    {
        var (terms, planned) = (_loan.Terms, BalanceBefore(oldest));
        var left = _rows.Where(one => one.Number >= oldest)
            .Aggregate(Money.Zero(planned.Currency), (sum, one) => sum + one.Row.Interest);
        if (left.IsZero)
            return left;
        var isAsPlanned = Math.Abs((Owed.Principal - planned).MinorUnits) <= Slack(InstalmentOf(oldest)).MinorUnits;
        if (terms is { Type: LoanType.Flat, RepaymentModel: RepaymentModel.Fixed })
            return isAsPlanned ? left : null;
        if (_rows.Exists(one => one.Number >= oldest && one.Row.CarriedInterest.IsPositive) || !planned.IsPositive
            || (!isAsPlanned && (terms.Type == LoanType.Flat || _dates[oldest] <= Owed.On)))
            return null;
        var earned = EarnedFrom(oldest, overdue: null).Likely.Exact() * Owed.Principal.Exact() / planned.Exact();
        return earned.RoundTo(planned.Currency, RoundingMode.Down, terms.CurrencyMultiple);
    }

    public static ImportFault OtherDueDate(Cell cell) => cell.Fault(
        $"The value {cell.QuotedValue} under {cell.QuotedHeading} does not fit the due dates of this loan. Check it "
        + $"and the day of the balances, and give the date of the oldest unpaid instalment under \"Next due date\".");

    private IEnumerable<int> DueAround(DateOnly day) =>
        _rows.Select(one => one.Number).Where(number => _dates.DaysOff(number, day) <= ListedDates.ShiftDaysMax)
            .OrderBy(number => _dates.DaysOff(number, day)).Take(1);

    /// <summary>The next instalment of a loan without arrears, unless the balance shows that it was paid early.
    /// </summary>
    private IEnumerable<int> Upcoming()
    {
        var coming = _rows.FindAll(one => _dates[one.Number] >= Owed.On);
        var paid = coming.SkipLast(1).ToList().FindIndex(one => one.Row.Principal.IsPositive
            && Math.Abs((one.Row.BalanceAfter - Owed.Principal).MinorUnits) <= Slack(one.Row.Principal).MinorUnits);
        return coming.Skip(paid + 1).Take(1).Select(one => one.Number);
    }

    /// <summary>
    /// Counts instalments backwards until they cover an amount. Programs differ on whether one that is due on the day
    /// of the balances is overdue, so both answers are given.
    /// </summary>
    private IEnumerable<int> Reached(Money overdue, Func<ScheduleRow, Money> part)
    {
        foreach (var lastOn in overdue.IsPositive ? [Owed.On.AddDays(-1), Owed.On] : Array.Empty<DateOnly>())
        {
            var left = overdue;
            foreach (var (number, row) in _rows.Where(one => _dates[one.Number] <= lastOn).Reverse())
                if ((left -= part(row)) <= Slack(part(row)))
                {
                    yield return number;
                    break;
                }
        }
    }

    private ScheduleRow RowOf(int number) => _rows.Find(one => one.Number >= number).Row ?? _rows[^1].Row;

    private static Money Instalment(ScheduleRow row) => row.Principal + row.Interest;

    // Other programs round and count days differently.
    private static Money Slack(Money part) => part with { MinorUnits = part.MinorUnits / 25 };
}
