using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Tenancy;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>A group meets on the days of its sheets. Its loans hear of a meeting that follows a due date.</summary>
internal sealed class MeetingDays : IMeetingCalendar
{
    public async Task CatchUpAsync(Call call, LoanView loan)
    {
        var tenant = call.Tenant.Value;
        var borrower = (await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan))?.Id.Value;
        var firstDay = loan.StartDate!.Value.DayNumber;
        var ids = await call.Get<AccountsStore>().DoAsync(db => db.GroupMembers
            .Where(member => member.UserId == borrower)
            .Join(db.Sheets, member => member.GroupId, row => row.GroupId, (_, row) => row)
            .Where(row => row.TenantId == tenant && row.Day > firstDay)
            .OrderBy(row => row.Day).Select(row => row.Id).ToListAsync());
        await foreach (var held in HeldAsync(call, ids))
            await TellLaterAsync(call, held, [loan], cause: loan.Disbursement!.PaymentKey.Value);
    }

    public async Task FollowAsync(Call call, CalendarChange change)
    {
        if (change.NearHolidays().ToList() is not [var first, ..] holidays)
            return;
        var rows = await call.Get<SheetIndex>().RowsFromAsync(call.Tenant, first.AddDays(1));
        await foreach (var held in HeldAsync(call, rows.Select(row => row.Id)))
        {
            var meeting = await MeetingAsync(call, held.GroupId, held.On);
            var before = meeting.WithoutHolidays(holidays.Contains);
            if (meeting == before)
                continue;
            var gaining = (await LoansOfAsync(call, held)).Where(loan => ExcusesMore(loan, meeting, than: before));
            await TellLaterAsync(call, held, gaining, cause: $"{first:O}");
        }
    }

    /// <summary>The group's next sheet becomes the first meeting after the due dates of a cancelled one.</summary>
    public static async Task PassOnAsync(Call call, SheetView cancelled)
    {
        var ids = (await call.Get<SheetIndex>().RowsAfterAsync(call.Tenant, cancelled)).Select(row => row.Id);
        if (await HeldAsync(call, ids).FirstOrDefaultAsync() is { } next)
            await TellLaterAsync(call, next, await LoansOfAsync(call, next), cause: cancelled.Id);
    }

    /// <summary>While a sheet was cancelled, it was not told of new holidays or of other cancelled sheets.</summary>
    public static async Task RestoreAsync(Call call, SheetView sheet) =>
        await TellLaterAsync(call, sheet, await LoansOfAsync(call, sheet), cause: "restored");

    /// <returns>The loans as they are afterwards, without the late charges that the meeting excuses.</returns>
    public static async Task<LoanView[]> OpenAsync(Call call, string groupId, DateOnly on, LoanView[] loans)
    {
        var meeting = await MeetingAsync(call, groupId, on);
        var excused = Array.FindAll(loans, loan => Excuses(loan, meeting));
        await Task.WhenAll(excused.Select(loan => SetStatusAsync(call.Node, call.Tenant, loan, on)));
        await TellOrProposeAsync(call, groupId, meeting, await call.TodayAsync(), excused, cause: "opened");
        return await Task.WhenAll(
            loans.Select(loan => excused.Contains(loan) ? call.ShownAsync(loan.Key) : Task.FromResult(loan)));
    }

    public static async Task TellAsync(Call call, LoanView loan, GroupMeeting meeting)
    {
        if (!Excuses(loan, meeting))
            return;
        // A loan forgets its meetings when its payout is reversed, but not its commands.
        var command = new CommandId(Ids.NewRandom());
        await call.ChangeAsync(new LoanCommands.NoteMeeting(call.IdOf(loan.Key), command, ActorId.System, meeting));
    }

    /// <summary>
    /// A cancelled sheet excuses nothing, until it is opened again or its correction is booked. Then it takes back
    /// what later sheets have excused in its place, and so does a sheet that is entered after them.
    /// </summary>
    public static async Task FollowAsync(GrowrNode node, TenantId tenant, SheetView sheet)
    {
        var isCancelled = sheet.Status == SheetStatus.Cancelled;
        var mayBeRestored = sheet is { Status: SheetStatus.Open or SheetStatus.Booked }
            and ({ Reopenings: > 0 } or { Reason: not null });
        var isInserted = (mayBeRestored || sheet.Status == SheetStatus.Booked)
            && (await node.Get<SheetIndex>().RowsAfterAsync(tenant, sheet))
                .Exists(later => mayBeRestored || later.OpenedAt < sheet.OpenedAt);
        if (!(isCancelled || mayBeRestored || isInserted))
            return;
        // A loan that was entered late, or is in another currency, knows the meeting and has no line.
        var keys = sheet.Lines.Where(line => line.Loan.Guarantee is null).Select(line => line.LoanKey).ToHashSet();
        var meeting = new GroupMeeting(sheet.On, PreviousOn: null);
        var groups = await node.Get<Groups>().ReadAsync(tenant, sheet.GroupId, agent: null);
        foreach (var member in groups.SelectMany(group => group.MemberIds))
            keys.UnionWith((await node.Get<LoanLookup>().LoansOfAsync(tenant, member))
                .Where(loan => loan.Schedule.Any(line => line.Due == sheet.On || meeting.IsFirstAfter(line.Due)))
                .Select(loan => loan.Key));
        foreach (var key in keys)
            if (await node.Lending.Find(tenant, key) is { } loan)
                await SetStatusAsync(node, tenant, loan, sheet.On, isCancelled, isInserted);
    }

    private static async Task SetStatusAsync(
        GrowrNode node, TenantId tenant, LoanView loan, DateOnly on, bool isCancelled = false, bool isInserted = false)
    {
        var command = new CommandId($"meeting:{on.DayNumber}:{isCancelled}:{isInserted}:{loan.Version}");
        var set = new LoanCommands.SetMeetingStatus(
            new(tenant, EntityKinds.Loans, loan.Key.Value), command, ActorId.System, on, isCancelled);
        (await node.Entities.Send(set with { IsInserted = isInserted })).OrThrow();
    }

    /// <summary>It needs the approval that it would have needed when the sheet was opened.</summary>
    private static async Task TellLaterAsync(Call call, SheetView sheet, IEnumerable<LoanView> loans, string cause)
    {
        var dayOf = await call.Node.Dates.DaysOfAsync(call.Organization);
        var meeting = await MeetingAsync(call, sheet.GroupId, sheet.On);
        var excused = loans.Where(loan => Excuses(loan, meeting)).ToArray();
        await TellOrProposeAsync(call, sheet.GroupId, meeting, dayOf(sheet.OpenedAt), excused, cause);
    }

    private static async Task TellOrProposeAsync(
        Call call, string groupId, GroupMeeting meeting, DateOnly openedOn, LoanView[] loans, string cause)
    {
        // One approval must not excuse the lateness of a whole year.
        if (meeting.On < openedOn.AddDays(-ExcusingDaysBackMax))
            return;
        var lastBackdated = meeting.Holidays is null ? null : await CalendarChange.LastBackdatedAsync(call);
        var certain = meeting.WithoutHolidays(holiday => holiday <= lastBackdated);
        var isLate = loans.ToLookup(loan => meeting.On < openedOn || IsLongLate(loan, certain, openedOn));
        await Task.WhenAll(isLate[false].Select(loan => TellAsync(call, loan, certain)));
        var waiting = isLate[true].Concat(isLate[false].Where(loan => ExcusesMore(loan, meeting, than: certain)))
            .Select(loan => loan.Key).ToList();
        if (waiting is [])
            return;
        var name = await call.Get<Groups>().NameAsync(call.Tenant, groupId);
        var late = new LateMeeting(name, meeting, [.. waiting], call.May(Act.MoveLoans));
        var subject = $"{groupId}/{meeting.On:O}/{cause}";
        await call.Get<Proposals>().FollowUpAsync(call, MeetingProposal.Kind, subject, late);
    }

    private static bool IsLongLate(LoanView loan, GroupMeeting meeting, DateOnly openedOn) => ExcusedBy(meeting, loan)
        .Any(line => line.DaysPastDue > UnapprovedDaysMax && line.Due.AddDays(UnapprovedDaysMax) < openedOn);

    private static bool ExcusesMore(LoanView loan, GroupMeeting meeting, GroupMeeting than) =>
        ExcusedBy(meeting, loan).Except(ExcusedBy(than, loan)).Any();

    private static IEnumerable<ScheduleLine> ExcusedBy(GroupMeeting meeting, LoanView loan) => loan.Schedule.Where(
        line => meeting.IsFirstAfter(line.Due) && meeting.IsWithinPeriodOf(line.Due, loan.PlanTerms ?? loan.Terms));

    private static bool Excuses(LoanView loan, GroupMeeting meeting) =>
        loan.Schedule.Any(line => meeting.IsFirstAfter(line.Due));

    private static async Task<GroupMeeting> MeetingAsync(Call call, string groupId, DateOnly on)
    {
        var tenant = call.Tenant.Value;
        var day = on.DayNumber;
        var ids = await call.Get<AccountsStore>().DoAsync(db => db.Sheets
            .Where(row => row.TenantId == tenant && row.GroupId == groupId && row.Day < day)
            .OrderByDescending(row => row.Day).Select(row => row.Id).Take(GroupMeeting.DaysMax).ToListAsync());
        var previous = await HeldAsync(call, ids).FirstOrDefaultAsync();
        return new GroupMeeting(on, previous?.On).In(call.Organization.WorkingDays);
    }

    private static async IAsyncEnumerable<SheetView> HeldAsync(Call call, IEnumerable<string> ids)
    {
        foreach (var id in ids)
            if (await call.Get<SheetIndex>().FindAsync(call.Tenant, id) is { Status: not SheetStatus.Cancelled } held)
                yield return held;
    }

    private static Task<LoanView[]> LoansOfAsync(Call call, SheetView sheet) =>
        Task.WhenAll(from line in sheet.Lines where line.Loan.Guarantee is null select call.ShownAsync(line.LoanKey));

    private const int UnapprovedDaysMax = 14, ExcusingDaysBackMax = 30;
}
