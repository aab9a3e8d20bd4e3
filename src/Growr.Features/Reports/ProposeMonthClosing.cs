using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Payments;

namespace Growr.Features.Reports;

/// <summary>
/// Fixes the figures of a month that is over, for another admin to confirm with `confirmMonthClosing`. What is entered
/// for it from now on is posted in the first open month. Months are closed in order, and the first one closes all days
/// before it too. ILLEGAL_STATE while `entriesToApprove` has any. After a TIMEOUT, send the same request again.
/// </summary>
/// <param name="Month">Any day of the month.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ProposeMonthClosing(DateOnly Month) : Command<MonthClosing>
{
    protected override async Task<MonthClosing> RunAsync(Call call)
    {
        var (first, last) = (Month.AddDays(1 - Month.Day), BookingCalendar.EndOfMonth(Month));
        var (id, before) = (call.NewId("month"), await call.Get<Months>().AllAsync(call.OwnTenant));
        if (before.Find(one => one.Id == id) is { } done)
            return done.Month == first ? done : throw RefusedError.CommandReused;
        if (!Calendar.IsBusinessDate(first) || last >= await call.TodayAsync())
            throw RefusedError.Invalid("month", "Only a month that is over can be closed.");
        RequireNext(before, first);
        if (await new ListEntriesToApprove(first).FindAsync(call) is [_, ..])
            throw new RefusedError(
                Codes.IllegalState, "An entry of this month waits for approval. Confirm or reject it first.");
        await call.Get<ICashSharing>().ShareAsync(call.Tenant);
        var count = await call.Get<PeriodCounts>().CountAsync(call, first, last, isToClose: true);
        var proposal = await call.Get<AccountsStore>().DoAsync(async db =>
        {
            var isRepeat =
                (await call.Get<DoneCommands>().TakeAsync(db, call, "month", $"{first:O}")).OrThrow();
            var months = await Months.AllAsync(db, call.Tenant);
            if (months.Find(one => one.Id == id) is { } same)
                return same;
            RequireNext(months, first);
            // This proposal was rejected before, or another one has come and gone during the count.
            if (isRepeat || months.Count != count.ClosedBefore)
                throw ConfirmMonthClosing.Gone();
            return MonthClosing.Of(db.Add(RowOf(call, id, count)).Entity);
        });
        call.Get<OpenMonthJob>().Wake(call.Tenant);
        return proposal;
    }

    private static void RequireNext(List<MonthClosing> months, DateOnly month)
    {
        if (months is not [.., var latest])
            return;
        if (latest.ClosedBy is null)
            throw new RefusedError(Codes.IllegalState, "A month waits for a second admin. Confirm or reject it first.");
        if (month <= latest.Month)
            throw new RefusedError(Codes.IllegalState, "This month is closed, and cannot be opened again.");
        if (month != latest.Month.AddMonths(1))
            throw new RefusedError(Codes.IllegalState, "Months are closed in order. Close the earlier ones first.");
    }

    private static MonthRow RowOf(Call call, string id, PeriodCount count) => new()
    {
        TenantId = call.Tenant.Value,
        Number = count.ClosedBefore,
        Id = id,
        Month = count.Report.From.DayNumber,
        Offset = count.Period.Offset,
        FundingBlocks = count.Period.FundingBlocks,
        Rules = MonthRow.PresentRules,
        Columns = Months.ColumnsOf(call.Organization),
        Provisions = Months.Write(count.Period.Table),
        Report = Months.Write(count.Report),
        Postings = Months.WritePostings(count.Postings),
        ProposedBy = call.User.Value,
        ProposedAt = DateTimeOffset.FromUnixTimeMilliseconds(call.Now.ToUnixTimeMilliseconds()),
    };
}
