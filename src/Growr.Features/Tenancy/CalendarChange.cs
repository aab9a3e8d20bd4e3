using Growr.Features.Core.Store;
using Growr.Features.Core.Work;

namespace Growr.Features.Tenancy;

/// <summary>One admin changes the calendar, so a day off that is entered after its day excuses nothing by itself.
/// </summary>
internal sealed record CalendarChange(WorkingDays? Before, WorkingDays After, DateOnly Today)
{
    private static readonly Mark<DateOnly> LastBackdated = Mark.Day("backdated-day-off");

    /// <summary>All days off after this day were entered in time; null if all were.</summary>
    public static Task<DateOnly?> LastBackdatedAsync(Call call) =>
        LastBackdated.ReadAsync(call.Get<AccountsStore>(), call.Tenant);

    /// <summary>The new holidays within a week of today, in order.</summary>
    public IEnumerable<DateOnly> NearHolidays() => Enumerable.Range(-NearDaysMax, 2 * NearDaysMax)
        .Select(Today.AddDays).Where(day => After.IsHoliday(day) && Adds(day));

    /// <summary>Runs before the calendar is saved, so that no crash hides a backdated day.</summary>
    public async Task MarkAsync(Call call)
    {
        var pastDays = Enumerable.Range(1, PastDaysMax).Select(back => Today.AddDays(-back));
        foreach (var day in pastDays.Where(Adds).Take(1))
            await call.Get<AccountsStore>().DoAsync(async db =>
                await LastBackdated.ReadAsync(db, call.Tenant) is var known && !(known >= day)
                && await LastBackdated.MoveAsync(db, call.Tenant, known, day));
    }

    private bool Adds(DateOnly day) => (After.IsHoliday(day) && Before?.IsHoliday(day) != true)
        || (After.NextAfterDayOff(day) is not null && Before?.NextAfterDayOff(day) is null);

    private const int NearDaysMax = 7, PastDaysMax = 3660;
}
