namespace Growr.Actors.Lending;

/// <summary>
/// When a loan was in default by the days of its money, in whatever order that was entered. A default begins at the end
/// of a day on which the loan is too late, and lasts until <see cref="Curing"/> ends it.
/// </summary>
internal static class Defaulting
{
    // A loan shows the day on which its default was declared. The export of a past day uses the days of the money.

    public static bool StandsAfter(Loan loan, LoanAccount account, DateOnly day) =>
        Course(loan, account, day).LastOrDefault() is not null;

    public static bool HasEverBegun(Loan loan, LoanAccount account) =>
        Course(loan, account, account.AsOf).Any(since => since is not null);

    /// <summary>Whether an entry that was taken back has hidden a default of the plan in force, or ended it.</summary>
    public static bool WasHidden(Loan loan, LoanAccount account) =>
        (loan.MisenteredPayout is not null || loan.HasLostRelief
            || loan.Receipts.Values.Any(receipt => receipt.Payment.IsReversed))
        && Course(loan, account, account.AsOf).LastOrDefault() is { } since && !(since <= account.NewPlan?.On);

    /// <returns>For each day that matters, the first of those days in the default that stands; null for none.</returns>
    private static IEnumerable<DateOnly?> Course(Loan loan, LoanAccount account, DateOnly until)
    {
        var daysMax = loan.Contract!.Terms.DefaultAfterDays;
        if (account.ScheduleVersion == 1 && Arrears.DaysPastDueMax(account.AdvanceTo(until)) <= daysMax)
            yield break;
        var facts = account.Facts.Where(fact => fact.On > account.BeganOn).ToLookup(fact => fact.On);
        var (then, since) = (account.AsItWasOn(account.BeganOn), default(DateOnly?));
        // Between these days a loan only grows later.
        var days = facts.SelectMany(same => (DateOnly[])[same.Key.AddDays(-1), same.Key])
            .Concat(account.Instalments.Select(one => one.DueOn)).Append(until)
            .Where(day => day >= account.BeganOn && day <= until).Distinct().Order();
        foreach (var day in days)
        {
            then = facts[day].Aggregate(then, With).AdvanceTo(day).WithOverdrawnDue(account.OverdrawnDueOn);
            var defaulted = loan with { Status = LoanStatus.Defaulted, DefaultedOn = since, Account = then };
            if (since is null && then.ArrearsOn(day).DaysPastDue > daysMax)
                since = day;
            else if (since is not null && (then.IsRepaid || Curing.EndsDefault(defaulted, then)))
                since = null;
            yield return since;
        }
    }

    private static LoanAccount With(LoanAccount account, AccountFact fact) =>
        fact is AccountFact.DayOff off ? account.WithDayOff(off) : account.Add(fact);
}
