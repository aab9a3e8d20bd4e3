namespace Growr.Features.Imports;

/// <summary>The due dates of a listed loan, counted from one that is known.</summary>
/// <param name="Terms">They give the length of a period.</param>
/// <param name="KnownOn">The due date that is known.</param>
/// <param name="KnownNumber">The number of its instalment; 0 for the day of the payout.</param>
internal sealed record ListedDates(LoanTerms Terms, DateOnly KnownOn, int KnownNumber = 0)
{
    /// <summary>A weekend or a holiday moves a due date by up to this many days.</summary>
    public const int ShiftDaysMax = 3;

    public DateOnly this[int number] => ((number - KnownNumber) * Terms.PeriodEvery, Terms.PeriodUnit) switch
    {
        (var months, PeriodUnit.Month) => KnownOn.AddMonths(months),
        (var weeks, PeriodUnit.Week) => KnownOn.AddDays(7 * weeks),
        (var days, _) => KnownOn.AddDays(days),
    };

    /// <summary>The instalment whose due date is nearest to a day, from 1.</summary>
    public int NumberOn(DateOnly day)
    {
        var number = 1;
        while (number < LoanTerms.DurationMax && DaysOff(number + 1, day) <= DaysOff(number, day))
            number++;
        return number;
    }

    public int DaysOff(int number, DateOnly day) => Math.Abs(this[number].DayNumber - day.DayNumber);

    /// <summary>The dates by which an instalment is due on a day. The end of a short month may mean a later day.
    /// </summary>
    public ListedDates Through(int number, DateOnly day) => this[number] == day ? this : new(Terms, day, number);
}
