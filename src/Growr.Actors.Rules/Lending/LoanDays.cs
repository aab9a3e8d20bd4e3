namespace Growr.Actors.Lending;

/// <summary>Which ends of days a loan can sleep through. Each rule of <see cref="Ageing"/> has its date here.</summary>
public static class LoanDays
{
    /// <summary>
    /// The first day whose end can change a loan, whatever the clock shows; null if none can. A day off also wakes the
    /// loans that have it among <see cref="DueDatesOf"/>.
    /// </summary>
    public static DateOnly? NextChangeOn(Loan loan) => loan.Status switch
    {
        _ when Recounting.WasOvercharged(loan) => AnyDay,
        null or LoanStatus.Repaid or LoanStatus.Cancelled => null,
        LoanStatus.Draft or LoanStatus.Approved => AnyDay,
        _ when loan.Services.Exists(request => request.CodeHash is not null) => AnyDay,
        _ when loan.IsPyramiding || loan.HasMissedRebate => AnyDay,
        _ when RaisedInstalments.MustEnd(loan) || BounceFees.Lost(loan) is not null => AnyDay,
        LoanStatus.WrittenOff => GuaranteeConsequences.MonthlyWarnings(loan).Min(warning => (DateOnly?)warning.On),
        _ when Recounting.IsNeeded(loan.Account!) => AnyDay,
        _ => OfRunning(loan, loan.Account!),
    };

    /// <summary>
    /// The due dates that a day off would move. Those of paid instalments and of a replaced plan are among them,
    /// because a correction can bring them back.
    /// </summary>
    public static IEnumerable<DateOnly> DueDatesOf(Loan loan)
    {
        if (loan.Account is not { } account)
            return [];
        var replaced = account.Replaced is { } before
            ? before.Instalments.Where(row => row.PayBy <= before.AsOf.AddDays(Undoing.PlanDaysMax))
            : [];
        var daysOff = account.Facts.OfType<AccountFact.DayOff>().ToList();
        return account.Instalments.Concat(replaced).Where(row => row.Total.IsPositive).Select(row => row.PayBy)
            .Concat(account.PlannedDueDates).Concat(daysOff.Select(off => off.NextOn))
            .Where(day => day >= account.BeganOn).Except(daysOff.Select(off => off.On));
    }

    /// <summary>Notes the due dates of a plan that has just begun.</summary>
    internal static LoanAccount Planned(this LoanAccount account) => account with
    {
        PlannedDueDates = [.. account.Instalments.Where(row => row.Total.IsPositive).Select(row => row.PayBy)],
    };

    private static DateOnly OfRunning(Loan loan, LoanAccount account) =>
        account.Overdrawn.IsPositive || (account.IsAsReleased && account.Corrected().IsRepaid)
            ? AnyDay
            : account.Instalments.Where(one => !one.IsSettled).Select(one => one.PayBy)
                .Append(loan.Offer?.UntilOn ?? account.EndsOn).Append(CureOf(loan, account)).Min();

    private static DateOnly CureOf(Loan loan, LoanAccount account) =>
        Curing.DueOn(loan) is { } day && (day > account.AsOf || loan.Status == LoanStatus.Defaulted)
            ? day
            : DateOnly.MaxValue;

    private static readonly DateOnly AnyDay = DateOnly.MinValue;
}
