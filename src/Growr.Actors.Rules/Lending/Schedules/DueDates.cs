using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// How the due dates of a plan were set. They do not move when the organization changes its calendar later.
/// </summary>
public sealed record DueDates
{
    /// <summary>
    /// The first due date that was chosen; null if none was. If the loan is paid out too late for it, it moves by whole
    /// periods.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? FirstOn { get; init; }

    /// <summary>
    /// Day of the month that was chosen, 1 to 31; in shorter months the last day. Null if none was chosen.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? DayOfMonth { get; init; }

    /// <summary>The organization's working days when the plan was made; null if due dates do not move.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public WorkingDays? WorkingDays { get; init; }

    /// <summary>
    /// True if interest periods move with their due dates, for the same interest, and no two instalments share a day.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MovesPeriods { get; init; }

    /// <summary>Null when there is nothing special about them.</summary>
    public static DueDates? Of(DateOnly? firstOn, int? dayOfMonth, WorkingDays? workingDays) =>
        (firstOn, dayOfMonth, workingDays) == (null, null, null)
            ? null
            : new DueDates
            {
                FirstOn = firstOn,
                DayOfMonth = dayOfMonth,
                WorkingDays = workingDays,
            };

    /// <summary>What somebody chose, without what the node adds.</summary>
    public DueDates? Chosen() => Of(FirstOn, DayOfMonth, null);

    /// <summary>For a new plan. Its periods move where instalments could pile up, or would count as prepaid.</summary>
    public DueDates For(LoanTerms terms) => this with
    {
        MovesPeriods = WorkingDays is { } days && (terms is { PeriodUnit: PeriodUnit.Day, PeriodEvery: < 7 }
            || (days.DueOnDayOff == DueOnDayOff.Previous && !terms.IsFixedPlan)),
    };

    /// <summary>Whether dates can be computed from them, whatever the plan.</summary>
    internal bool IsPossible =>
        DayOfMonth is null or (>= 1 and <= 31) && (FirstOn is not { } first || Calendar.IsBusinessDate(first));

    /// <summary>What possible ones look like.</summary>
    internal const string Impossible =
        "These are not possible. Give a first day from 2000-01-01 to 2199-12-31 and a "
        + "day of the month from 1 to 31.";

    /// <summary>Why a plan that begins on a day cannot have them; null when it can.</summary>
    public Refusal? Fault(LoanTerms terms, int duration, DateOnly on)
    {
        if (DayOfMonth is < 1 or > 31)
            return Refusal.Invalid("dueDay", $"{DayOfMonth} is not a day of the month. Give 1 to 31.");
        if (DayOfMonth is not null && terms.PeriodUnit != PeriodUnit.Month)
            return Refusal.Invalid(
                "dueDay",
                "Only loans repaid by months have a day of the month. Give firstDueOn instead: the other due dates follow from it."
            );
        if (FirstOn is not { } first)
            return null;
        var periods = PeriodsToFirst(terms, duration);
        var (earliest, regular) = (
            EarliestOn(terms, periods, on),
            Calendar.Step(on, terms.PeriodUnit, terms.PeriodEvery, periods + 1)
        );
        var latest = regular > on.AddDays(LaterDaysMin) ? regular : on.AddDays(LaterDaysMin);
        if (first < earliest || first > latest)
            return Refusal.Invalid(
                "firstDueOn",
                $"{ValueDate.Text(first)} is too {(first < earliest ? "soon" : "late")} for this loan. Give a day from {ValueDate.Text(earliest)} to {ValueDate.Text(latest)}."
            );
        return DayOfMonth is { } day && first != OnDay(first, day)
            ? Refusal.Invalid(
                "dueDay",
                $"{ValueDate.Text(first)} is not on day {day} of its month. Leave dueDay out, or give {ValueDate.Text(OnDay(first, day))} as firstDueOn."
            )
            : null;
    }

    /// <summary>The due date of each period, from 1 on, before it moves from a day off; 0 gives the day on which the first period begins if it has its full length.</summary>
    internal static Func<int, DateOnly> Plan(DueDates? chosen, LoanTerms terms, int duration, DateOnly disbursedOn)
    {
        var periods = PeriodsToFirst(terms, duration);
        if (chosen?.First(terms, periods, disbursedOn) is not { } first)
            return n => Calendar.Step(disbursedOn, terms.PeriodUnit, terms.PeriodEvery, n);
        return n => chosen.After(terms, first, n - periods);
    }

    /// <summary>The due dates around one that is known: 1 gives it, 0 the one before.</summary>
    internal static Func<int, DateOnly> From(LoanTerms terms, DateOnly first, DateOnly disbursedOn)
    {
        // The last day of a short month can stand for a later day of the others.
        var isLast = first.Day == DateTime.DaysInMonth(first.Year, first.Month);
        var dates = new DueDates { DayOfMonth = isLast && disbursedOn.Day > first.Day ? disbursedOn.Day : first.Day };
        return n => dates.After(terms, first, n - 1);
    }

    private DateOnly? First(LoanTerms terms, int periods, DateOnly disbursedOn)
    {
        var earliest = EarliestOn(terms, periods, disbursedOn);
        if (FirstOn is { } wanted)
        {
            var first = wanted;
            for (var later = 1; first < earliest; later++)
                first = After(terms, wanted, later);
            return first;
        }
        if (DayOfMonth is not { } day || terms.PeriodUnit != PeriodUnit.Month)
            return null;
        return OnDay(earliest, day) is var same && same >= earliest
            ? same
            : OnDay(new DateOnly(earliest.Year, earliest.Month, 1).AddMonths(1), day);
    }

    private DateOnly After(LoanTerms terms, DateOnly first, int periods) =>
        terms.PeriodUnit == PeriodUnit.Month
            ? OnDay(
                new DateOnly(first.Year, first.Month, 1).AddMonths(terms.PeriodEvery * periods),
                DayOfMonth ?? first.Day
            )
            : Calendar.Step(first, terms.PeriodUnit, terms.PeriodEvery, periods);

    /// <summary>Nobody repays a first instalment days after getting the money: half a period lies between, and at most two weeks.</summary>
    private static DateOnly EarliestOn(LoanTerms terms, int periods, DateOnly disbursedOn)
    {
        var days =
            terms.PeriodEvery
            * terms.PeriodUnit switch
            {
                PeriodUnit.Month => 30,
                PeriodUnit.Week => 7,
                _ => 1,
            };
        return Calendar
            .Step(disbursedOn, terms.PeriodUnit, terms.PeriodEvery, periods - 1)
            .AddDays(Math.Clamp(days / 2, 1, SoonerDaysMax));
    }

    /// <summary>A loan without instalments before its end has one due date.</summary>
    private static int PeriodsToFirst(LoanTerms terms, int duration) => terms.IsOneInstalment ? duration : 1;

    private static DateOnly OnDay(DateOnly month, int day) =>
        new(month.Year, month.Month, Math.Min(day, DateTime.DaysInMonth(month.Year, month.Month)));

    private const int SoonerDaysMax = 14;
    private const int LaterDaysMin = 31;
}
