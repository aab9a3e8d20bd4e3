using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What guarantors stand for. A refund that is owed again is the borrower's debt alone.</summary>
/// <param name="Overdue">After a write-off, everything.</param>
/// <param name="LateSince">The last day on which it was not late; null if it is not.</param>
/// <param name="DaysLate">After a write-off, at least the days since it was decided.</param>
internal sealed record GuaranteedDebt(Money Overdue, DateOnly? LateSince, int DaysLate)
{
    public static GuaranteedDebt Of(LoanAccount account)
    {
        var arrears = Arrears.Of(account, account.AsOf);
        var payoff = PayoffOf(account);
        var overdue = account.IsStopped ? payoff : Money.Min(payoff, arrears.Total - arrears.Overdrawn);
        if (!overdue.IsPositive)
            return new(overdue, null, 0);
        if (account.WriteOff is not { } lost)
            return new(overdue, arrears.OldestUnpaidDueOn, arrears.DaysPastDue);
        return new(overdue, arrears.OldestUnpaidDueOn < lost.On ? arrears.OldestUnpaidDueOn : lost.On.AddDays(-1),
            Math.Max(arrears.DaysPastDue, account.AsOf.DayNumber - (lost.DecidedOn ?? lost.On).DayNumber));
    }

    public static Money PayoffOf(LoanAccount account) =>
        Money.Max(account.Zero, Payoff.Of(account, account.AsOf) - account.Overdrawn);

    /// <summary>What is late or due today.</summary>
    public static Money DueOf(LoanAccount account) => account.IsStopped
        ? PayoffOf(account)
        : Money.Min(PayoffOf(account), account.Sum(row => row.PayBy <= account.AsOf ? row.Outstanding : account.Zero));

    /// <summary>
    /// <see cref="LateSince"/>, had the borrower's own money paid the oldest instalments of the present plan. So the
    /// money of one guarantor ends no demand on another.
    /// </summary>
    public DateOnly? BorrowerLateSince(LoanAccount account)
    {
        if (LateSince is null || account.BackedOn is null)
            return LateSince;
        var rows = account.Instalments[account.NumberOffset..];
        var paid = (
            from payment in account.Facts.OfType<AccountFact.Repaid>()
            from line in account.Allocations[payment.Payment].Lines
            select (line.Instalment, line.Total.MinorUnits, payment.IsByGuarantor)).ToLookup(part => part.Instalment);
        var own = rows.SelectMany(row => paid[row.Number]).Sum(part => part.IsByGuarantor ? 0 : part.MinorUnits);
        foreach (var row in rows.TakeWhile(row => row.PayBy < LateSince))
        {
            own -= paid[row.Number].Sum(part => part.MinorUnits);
            if (own < 0)
                return row.PayBy;
        }
        return LateSince;
    }
}
