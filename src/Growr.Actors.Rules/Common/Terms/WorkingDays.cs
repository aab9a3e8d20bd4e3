using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>What happens to a due date that falls on a day off.</summary>
[JsonConverter(typeof(CodeEnumConverter<DueOnDayOff>))]
public enum DueOnDayOff
{
    /// <summary>It stays.</summary>
    Same,

    /// <summary>It moves to the next working day, also into another month.</summary>
    Next,

    /// <summary>It moves to the last working day before it.</summary>
    Previous,
}

/// <summary>A day of the week.</summary>
[JsonConverter(typeof(CodeEnumConverter<Weekday>))]
public enum Weekday
{
    /// <summary>Monday.</summary>
    Monday,

    /// <summary>Tuesday.</summary>
    Tuesday,

    /// <summary>Wednesday.</summary>
    Wednesday,

    /// <summary>Thursday.</summary>
    Thursday,

    /// <summary>Friday.</summary>
    Friday,

    /// <summary>Saturday.</summary>
    Saturday,

    /// <summary>Sunday.</summary>
    Sunday,
}

/// <summary>A day on which borrowers cannot pay.</summary>
/// <param name="Name">Name of the holiday, 1 to 80 characters, such as Labour Day.</param>
/// <param name="On">Date of the holiday.</param>
/// <param name="IsYearly">True if the holiday is on this day every year.</param>
public sealed record Holiday(string Name, DateOnly On, bool IsYearly = false);

/// <summary>
/// The days on which an organization's borrowers can pay. When a due date moves from a day off, the interest stays the
/// same.
/// </summary>
public sealed record WorkingDays
{
    public const int HolidaysMax = 200;

    /// <summary>What happens to a due date that falls on a day off; by default it stays.</summary>
    public DueOnDayOff DueOnDayOff { get; init; }

    /// <summary>Days of the week on which borrowers cannot pay, at most six.</summary>
    public ImmutableArray<Weekday> DaysOff { get; init; } = [];

    /// <summary>Holidays, at most 200.</summary>
    public ImmutableArray<Holiday> Holidays { get; init; } = [];

    /// <summary>The day by which something must be paid that is due on a date. Where no working day is near, the date stays.</summary>
    /// <param name="dueOn">The date.</param>
    /// <param name="after">Nothing is due until the end of this day: a due date does not move to before the money was paid out.</param>
    public DateOnly Move(DateOnly dueOn, DateOnly after)
    {
        if (DueOnDayOff == DueOnDayOff.Same || IsWorking(dueOn))
            return dueOn;
        var before = DueOnDayOff == DueOnDayOff.Previous ? Near(dueOn, -1) : null;
        return (before > after ? before : Near(dueOn, 1)) ?? dueOn;
    }

    /// <summary>The next working day after a day off; null for a working day, and where no due date moves.</summary>
    public DateOnly? NextAfterDayOff(DateOnly day) =>
        DueOnDayOff == DueOnDayOff.Same || IsWorking(day) ? null : Near(day, 1);

    /// <summary>Why this cannot be an organization's calendar; null when it can.</summary>
    public RefusalReason? Fault()
    {
        if (DaysOff.Distinct().Count() > 6)
            return new("daysOff", "All days of the week are off. Leave at least one, such as MONDAY.");
        if (Holidays.Length > HolidaysMax)
            return new("holidays", $"{Holidays.Length} are too many. Give at most {HolidaysMax}.");
        if (
            Holidays.FirstOrDefault(one => string.IsNullOrWhiteSpace(one.Name) || one.Name.Length > NameLengthMax) is
            { } unnamed
        )
            return new("holidays",
                $"The name of {unnamed.On:yyyy-MM-dd} has {unnamed.Name.Trim().Length} characters. Give 1 to "
                    + $"{NameLengthMax}, such as Labour Day.");
        if (Holidays.FirstOrDefault(one => !Calendar.IsBusinessDate(one.On)) is { } far)
            return new("holidays",
                $"{far.On:yyyy-MM-dd} is not a possible date. Give a date from 2000 to 2199, such as 2026-05-01.");
        return LongestOff() is { } on
            ? new("holidays", $"From {on:yyyy-MM-dd} on there is no working day for more than {MoveDaysMax} days. "
                + $"Leave at least one in each month.")
            : null;
    }

    /// <summary>What a loan keeps of it; null when no due date moves.</summary>
    /// <param name="on">Holidays that were over long before are left out.</param>
    public WorkingDays? KeptFrom(DateOnly on) =>
        DueOnDayOff == DueOnDayOff.Same || (DaysOff.IsEmpty && Holidays.IsEmpty)
            ? null
            : this with
            {
                Holidays = [.. Holidays.Where(one => one.IsYearly || one.On >= on.AddDays(-MoveDaysMax))],
            };

    public bool IsWorking(DateOnly day) =>
        !DaysOff.Contains(WeekdayOf(day)) && !IsHoliday(day);

    public bool IsHoliday(DateOnly day) =>
        Holidays.Any(one => one.On == day || (one.IsYearly && (one.On.Month, one.On.Day) == (day.Month, day.Day)));

    private DateOnly? Near(DateOnly day, int step)
    {
        for (var away = 1; away <= MoveDaysMax; away++)
            if (IsWorking(day.AddDays(away * step)))
                return day.AddDays(away * step);
        return null;
    }

    /// <summary>The first day of so many days off that a due date would find no other; null when there is none.</summary>
    private DateOnly? LongestOff()
    {
        var (dates, yearly) = (
            Holidays.Select(one => one.On).ToHashSet(),
            Holidays.Where(one => one.IsYearly).Select(one => (one.On.Month, one.On.Day)).ToHashSet()
        );
        var (off, weekly) = (0, DaysOff.ToHashSet());
        for (var day = new DateOnly(2000, 1, 1); day.Year < 2200; day = day.AddDays(1))
        {
            off =
                weekly.Contains(WeekdayOf(day)) || dates.Contains(day) || yearly.Contains((day.Month, day.Day))
                    ? off + 1
                    : 0;
            if (off > MoveDaysMax)
                return day.AddDays(-MoveDaysMax);
        }
        return null;
    }

    private static Weekday WeekdayOf(DateOnly day) => (Weekday)(((int)day.DayOfWeek + 6) % 7);

    private const int MoveDaysMax = 31;
    private const int NameLengthMax = 80;
}
