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
    /// <see cref="LateSince"/>, but an instalment that a guarantor has paid stays late until nothing is. So the money
    /// of one guarantor ends no demand on another.
    /// </summary>
    public DateOnly? BorrowerLateSince(LoanAccount account)
    {
        if (LateSince is not { } since || account.BackedOn is null)
            return LateSince;
        var backed = Backing.InstalmentsOf(account);
        var nextDueOn = since;
        foreach (var row in account.Instalments.Where(row => row.PayBy < LateSince && row.Total.IsPositive).Reverse())
        {
            if (row.PaidOn <= nextDueOn)
                break;
            nextDueOn = row.PayBy;
            if (backed.Contains(row.Number))
                since = row.PayBy;
        }
        return since;
    }
}
