using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>Counts late days without those of a loan's pauses.</summary>
public static class PausedDays
{
    /// <summary>Days an instalment is late on a day, pauses taken off.</summary>
    public static int DaysLate(this LoanAccount account, DateOnly dueOn, DateOnly asOf)
    {
        var days = asOf.DayNumber - dueOn.DayNumber;
        var countedUntil = dueOn.DayNumber;
        foreach (var pause in account.Pauses.OrderBy(one => one.FromOn))
        {
            var from = Math.Max(pause.FromOn.DayNumber, countedUntil);
            var until = Math.Min(pause.UntilOn.DayNumber, asOf.DayNumber);
            if (until <= from) continue;
            days -= until - from;
            countedUntil = until;
        }
        return days;
    }

    /// <summary>The late charges that a pause would take back; null if the loan was late on none of its days.</summary>
    public static Money? ChargedOn(Loan loan, DelinquencyPause days)
    {
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted or LoanStatus.Repaid))
            return null;
        var counted = loan.Account!.AdvanceTo(days.UntilOn);
        var paused = counted.Pause(days);
        return AllDaysLate(paused) < AllDaysLate(counted) ? counted.Penalties - paused.Penalties : null;

        static int AllDaysLate(LoanAccount account) =>
            account.Instalments.Sum(instalment => account.DaysPastDue(instalment, account.AsOf));
    }

    /// <summary>The first day, as a day number, on which an instalment is late by some days.</summary>
    internal static long LateByOn(this LoanAccount account, DateOnly dueOn, long days)
    {
        var on = dueOn.DayNumber + days;
        var countedUntil = (long)dueOn.DayNumber;
        foreach (var pause in account.Pauses.OrderBy(one => one.FromOn))
        {
            var from = Math.Max(pause.FromOn.DayNumber, countedUntil);
            if (from >= on) break;
            if (pause.UntilOn.DayNumber <= from) continue;
            on += pause.UntilOn.DayNumber - from;
            countedUntil = pause.UntilOn.DayNumber;
        }
        return on;
    }
}
