using Growr.Actors.Lending;

namespace Growr.Features.Tenancy;

internal interface IMeetingCalendar
{
    /// <summary>Tells a loan of the meetings of its borrower's group since the day of its payout.</summary>
    Task CatchUpAsync(Call call, LoanView loan);

    /// <summary>Tells the loans of sheets that are already open that a new holiday has postponed their meeting.
    /// </summary>
    Task FollowAsync(Call call, CalendarChange change);
}
