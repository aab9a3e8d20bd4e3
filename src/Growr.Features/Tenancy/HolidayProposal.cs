using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;

namespace Growr.Features.Tenancy;

/// <summary>
/// Moves the due dates of holidays that were entered after their day. The calendar itself changes at once, but taking
/// late fees and days off loans needs approval.
/// </summary>
internal sealed class HolidayProposal() : ProposalKind<PastHolidays>(ApprovalRule.BackdatingHoliday)
{
    public static readonly HolidayProposal Kind = new();

    /// <summary>Proposes the past holidays that a calendar has just gained, or agrees to them.</summary>
    public static async Task SubmitAsync(Call call, CalendarChange calendar)
    {
        var proposals = call.Get<Proposals>();
        var open = await proposals.FindAsync(call, Kind, Subject);
        var change = new PastHolidays(calendar.After, await UnmovedAsync(call, calendar, open?.Change.Days ?? []));
        if (change.Days.IsEmpty && open is not null)
            await proposals.RejectAsync(call, Kind, Subject);
        else if (!change.Days.IsEmpty && !await MustLeaveAsync(call, open, change))
            await (await call.ResetHoldAsync() is null
                ? proposals.SubmitAsync(call, Kind, Subject, change)
                : proposals.RequestAsync(call, Kind, Subject, change));
    }

    public override Task<ProposalText> DescribeAsync(Call call, Words T, PastHolidays change) =>
        Task.FromResult(new ProposalText(
            T["A holiday was entered late: {0}", string.Join(", ", change.Days.Select(day => T.Of(day)))],
            T["Instalments of these days move to the next working day, and their late fees are counted again."]));

    public override async Task CarryOutAsync(Call call, Agreed<PastHolidays> agreed)
    {
        var lists = await call.Node.ListsAsync(call.Tenant);
        foreach (var day in agreed.Change.Days)
        {
            var nextOn = agreed.Change.Calendar.NextAfterDayOff(day)!.Value;
            var command = new CommandId(call.NewId($"holiday {day.DayNumber}"));
            await Parallel.ForEachAsync(
                lists.LoansDueOn(day).Where(loan => (agreed.Change.Loan ?? loan.Key) == loan.Key)
                    .Select(loan => call.IdOf(loan.Key)).ToList(),
                new ParallelOptions { MaxDegreeOfParallelism = LoansAtOnceMax },
                async (loan, _) =>
                    await call.ChangeAsync(new LoanCommands.MoveDueDate(loan, command, call.User, day, nextOn)));
        }
    }

    public override LoanKey? LoanOf(PastHolidays change) => change.Loan;

    protected override PastHolidays? Adopted(PastHolidays change) =>
        change.IsByAdmin ? null : change with { IsByAdmin = true };

    private static async Task<ImmutableArray<DateOnly>> UnmovedAsync(
        Call call, CalendarChange calendar, ImmutableArray<DateOnly> proposed)
    {
        var holidays = calendar.NearHolidays().Where(day => day < calendar.Today).Union(proposed).Order()
            .Where(day => calendar.After.IsHoliday(day) && calendar.After.NextAfterDayOff(day) is not null).ToList();
        if (holidays is [])
            return [];
        var lists = await call.Node.ListsAsync(call.Tenant);
        return [.. holidays.Where(day => lists.LoansDueOn(day).Any())];
    }

    // Saving a calendar is never refused, so a caller who cannot confirm this way leaves the proposal in the inbox.
    private static async Task<bool> MustLeaveAsync(Call call, Proposal<PastHolidays>? open, PastHolidays change) =>
        open is not null && Kind.Combine(open.Change, change) is not null
        && (call.Organization.ApprovalPolicy == ApprovalPolicy.Sole
            || await call.Get<Approvals>().RefusalAsync(call, open.Act()) is not null);

    private const string Subject = "calendar";
    private const int LoansAtOnceMax = 16;
}

/// <summary>The holidays of a calendar that are over, and on which loans are still due.</summary>
internal sealed record PastHolidays(WorkingDays Calendar, ImmutableArray<DateOnly> Days, bool IsByAdmin = true)
{
    /// <summary>A loan whose payout was entered after them; null for all loans.</summary>
    public LoanKey? Loan { get; init; }
}
