using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// A borrower pays nothing for the office's calendar. A day off moves the due date. A group's meeting does not: it
/// excuses the days since the due date only for a member who has paid by its end.
/// </summary>
internal static class Excusing
{
    public static Decision<ILoanEvent> Decide(Loan loan, NoteMeeting note, EventMeta meta) =>
        loan.Account is { } account && !account.Meetings.Contains(note.Meeting)
            ? WithConsequences(loan, new MeetingNoted(meta, loan.Key, note.Meeting), note.Meeting.On)
            : AlreadyDone<ILoanEvent>();

    // It is stored even if the loan does not know the meeting, whose excuse may still wait for approval.
    public static Decision<ILoanEvent> Decide(Loan loan, SetMeetingStatus set, EventMeta meta) =>
        loan.Account is { } account && (account.CancelledMeetings.Contains(set.On) != set.IsCancelled
            || (set.IsInserted && !account.InsertedMeetings.Contains(set.On)))
            ? WithConsequences(loan,
                new MeetingStatusSet(meta, loan.Key, set.On, set.IsCancelled) { IsInserted = set.IsInserted }, set.On)
            : AlreadyDone<ILoanEvent>();

    public static Decision<ILoanEvent> Decide(Loan loan, MoveDueDate move, EventMeta meta) =>
        Moved(loan, move.On, move.NextOn, meta) is { } moved
            ? WithConsequences(loan, moved, move.On)
            : AlreadyDone<ILoanEvent>();

    // A borrower may have paid the loan off with these charges, so a repaid loan is paused too.
    public static Decision<ILoanEvent> Decide(Loan loan, ExcuseEarlyDays early, EventMeta meta)
    {
        var days = new DelinquencyPause(early.FromOn, early.UntilOn);
        if (PausedDays.ChargedOn(loan, days) is null)
            return AlreadyDone<ILoanEvent>();
        var moved = Repaying.Reallocated(loan.Account!, loan.Account!.Pause(days));
        var paused = new DelinquencyPaused(meta, loan.Key, days.FromOn, days.UntilOn, "Clock ahead", moved);
        return WithConsequences(loan, paused, days.FromOn);
    }

    public static LoanAccount WithMeetingStatus(this LoanAccount account, MeetingStatusSet set) => account.WithMeetings(
        cancelled: set.IsCancelled ? account.CancelledMeetings.Add(set.On) : account.CancelledMeetings.Remove(set.On),
        inserted: set.IsInserted ? account.InsertedMeetings.Add(set.On) : account.InsertedMeetings);

    /// <summary>Null if the day off moves nothing.</summary>
    public static DueDateMoved? Moved(Loan loan, DateOnly on, DateOnly? nextOn, EventMeta meta) =>
        nextOn > on && LoanDays.DueDatesOf(loan).Contains(on) ? new(meta, loan.Key, on, nextOn.Value) : null;

    /// <summary>A day off that lengthens a break can take away the last charge that was owed.</summary>
    public static IEnumerable<ILoanEvent> EndIfRepaid(Loan loan, ILoanEvent passed) =>
        !loan.Account!.Meetings.IsEmpty && loan.Apply(passed).Account is { IsRepaid: true } after
            ? Repaying.Consequences(loan, after, after.LastPaidOn, passed.Meta)
            : [];

    /// <summary>The last day on which an instalment is not late: its due date, or the first meeting after it.</summary>
    public static DateOnly OnTimeUntil(this LoanAccount account, Instalment row) =>
        account.Meetings.IsEmpty ? row.PayBy : MeetingFor(account, row) ?? row.PayBy;

    private static DateOnly? MeetingFor(LoanAccount account, Instalment row)
    {
        // A break of several periods may be entered as holidays on its due dates only.
        var last = account.Instalments.Where(later => later.Number >= row.Number)
            .TakeWhile(later => IsHoliday(account, later.Period.MovedFrom ?? later.PayBy)).LastOrDefault() ?? row;
        var dueOn = last.Period.MovedFrom is { } planned && planned > last.PayBy ? planned : last.PayBy;
        var excusedUntil = account.Meetings
            .Where(meeting => meeting.IsFirstAfter(row.PayBy) && meeting.IsWithinPeriodOf(dueOn, account.Terms))
            .Where(meeting => !account.CancelledMeetings.Contains(meeting.On))
            .Max(meeting => (DateOnly?)meeting.On);
        // That meeting is no longer the first if a sheet was restored or entered before it.
        return account.InsertedMeetings.Except(account.CancelledMeetings)
            .Where(day => row.PayBy <= day && day < excusedUntil).Min(day => (DateOnly?)day) ?? excusedUntil;
    }

    private static bool IsHoliday(LoanAccount account, DateOnly day) =>
        account.DaysOff.Contains(day) || account.Contract.DueDates?.WorkingDays?.IsHoliday(day) == true;

    // The late charges that go away may be all that was still owed, and those that come back reopen a loan.
    private static Decision<ILoanEvent> WithConsequences(Loan loan, ILoanEvent excuse, DateOnly on)
    {
        var after = loan.Apply(excuse).Account!;
        var day = after.IsRepaid ? after.LastPaidOn : on < after.AsOf ? on : after.AsOf;
        return Accept<ILoanEvent>([excuse, .. Correcting.Consequences(loan, after, day, excuse.Meta)]);
    }
}

/// <summary>A meeting of the borrower's group.</summary>
/// <param name="On">Its day.</param>
/// <param name="PreviousOn">The day of the meeting before it; null for the group's first.</param>
public sealed record GroupMeeting(DateOnly On, DateOnly? PreviousOn)
{
    // A meeting moves no due date, so that a sheet cannot lower the arrears of a member who misses it.

    /// <summary>The holidays since the previous meeting, in order; null if there were none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableList<DateOnly>? Holidays { get; init; }

    /// <summary>A group has no fixed day, so any holiday may have been the day that it had agreed on.</summary>
    public GroupMeeting In(WorkingDays? calendar) => WithHolidays(Enumerable.Range(-DaysMax, DaysMax)
        .Select(On.AddDays).Where(day => !(day <= PreviousOn) && calendar?.IsHoliday(day) == true));

    public GroupMeeting WithoutHolidays(Predicate<DateOnly> isLeftOut) =>
        WithHolidays(Holidays?.RemoveAll(isLeftOut) ?? []);

    /// <summary>Whether it is at most a period after a due date. A holiday in that period starts it again.</summary>
    public bool IsWithinPeriodOf(DateOnly dueOn, LoanTerms terms)
    {
        var startsOn = (Holidays ?? []).Where(holiday => holiday > dueOn)
            .Aggregate(dueOn, (start, holiday) => holiday <= PeriodAfter(start) ? holiday : start);
        return On <= PeriodAfter(startsOn);

        DateOnly PeriodAfter(DateOnly day) => Calendar.Step(day, terms.PeriodUnit, terms.PeriodEvery, 1);
    }

    public bool IsFirstAfter(DateOnly dueOn) => dueOn < On && On <= dueOn.AddDays(DaysMax) && !(PreviousOn >= dueOn);

    public bool Equals(GroupMeeting? other) => other is not null && On == other.On && PreviousOn == other.PreviousOn
        && (Holidays ?? []).SequenceEqual(other.Holidays ?? []);

    public override int GetHashCode() => HashCode.Combine(On, PreviousOn);

    private GroupMeeting WithHolidays(IEnumerable<DateOnly> days) =>
        this with { Holidays = days.ToImmutableList() is [_, ..] holidays ? holidays : null };

    // A period can be as long as a season.
    public const int DaysMax = 31;
}
