using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Features.Tenancy;

namespace Growr.Features.Payments;

/// <summary>A payout that is entered late, or again, learns of the days off and meetings since its day.</summary>
internal static class LatePayouts
{
    public static async Task CatchUpAsync(Call call, LoanKey key)
    {
        var today = await call.TodayAsync();
        var loan = await call.ShownAsync(key);
        if (!(loan.StartDate < today) || call.Receipt is not null)
            return;
        if (call.Organization.WorkingDays is { } calendar)
            await MoveDueDatesAsync(call, loan, calendar, today);
        await call.Get<IMeetingCalendar>().CatchUpAsync(call, await call.ShownAsync(key));
    }

    private static async Task MoveDueDatesAsync(Call call, LoanView loan, WorkingDays calendar, DateOnly today)
    {
        var daysOff = loan.Schedule.Select(line => line.Due).Distinct()
            .Where(due => due < today && calendar.NextAfterDayOff(due) is not null).ToList();
        if (daysOff is [])
            return;
        var backdated = await CalendarChange.LastBackdatedAsync(call);
        var doubted = new PastHolidays(calendar, [.. daysOff.Where(day => day <= backdated)], call.May(Act.MoveLoans));
        foreach (var day in daysOff.Except(doubted.Days))
            await call.ChangeAsync(new LoanCommands.MoveDueDate(call.IdOf(loan.Key),
                new(call.NewId($"holiday {day.DayNumber}")), call.User, day, calendar.NextAfterDayOff(day)!.Value));
        if (!doubted.Days.IsEmpty)
            await call.Get<Proposals>().FollowUpAsync(
                call, HolidayProposal.Kind, loan.Disbursement!.PaymentKey.Value, doubted with { Loan = loan.Key });
    }
}
