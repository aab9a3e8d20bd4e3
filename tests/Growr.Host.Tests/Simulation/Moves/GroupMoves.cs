using Growr.Actors.Common;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;

namespace Growr.Host.Tests.Simulation;

/// <summary>A punctual group borrows from a second project, and the office's calendar upsets its meetings.</summary>
internal static class GroupMoves
{
    private const int Instalments = 5, LentMax = 18_000;

    [Move(0)]
    public static async Task FormAsync(Play play)
    {
        var terms = OfficeMoves.AnyTerms(play.Dice) with
        {
            PeriodUnit = PeriodUnit.Week,
            GracePeriod = 0,
            DisbursementFeeRate = default,
        };
        var capital = play.World.Receive(Purse.Bank, 30_000, play.Today);
        play.Tell($"A second project has {capital.Amount:N2}. It lends to a group, {OfficeMoves.InWords(terms)}.");
        await play.BothAsync(async office =>
        {
            await EnterCalendarAsync(play, office);
            office.GroupProject = await OfficeMoves.OpenAsync(office, "Market stalls", terms, capital);
        });
        // The new capital first repays a debt for costs.
        if (await LendingMoves.FreeAsync(play, play.Careful.GroupProject) < LentMax)
            return;
        if (await LendingMoves.FreeAsync(play.Careless, play.Careless.GroupProject) < LentMax)
            await play.Careless.CorrectAsync();
        List<Borrower> members = [await LendAsync(play), await LendAsync(play)];
        play.Group = new(members, await play.BothAsync(office => SheetMoves.SaveGroupAsync(play, office, members)));
        await PlanMeetingAsync(play, play.Today.AddDays(7));
    }

    [Move(0)]
    public static async Task KeepHolidayAsync(Play play)
    {
        if (play.Group is not { IsRepaid: false, IsOnSchedule: true, NextMeeting: var holiday })
            return;
        play.Tell($"{holiday:O} is declared a holiday, so the group meets a week later.");
        play.World.Holidays.Add(holiday);
        await play.SoonerOrLaterAsync(office => EnterCalendarAsync(play, office));
        play.Later(holiday.AddDays(2), play.Careless.CorrectAsync);
        await PostponeAsync(play, days: 7);
    }

    [Move(0)]
    public static async Task MoveMeetingAsync(Play play)
    {
        if (play.Group is not { IsRepaid: false, IsOnSchedule: true })
            return;
        play.Tell("From now on the group meets two days later in the week.");
        var group = play.Group;
        var day = group.NextMeeting.AddDays(2);
        if (day > play.Today.AddDays(7))
        {
            await PostponeAsync(play, days: 2);
            return;
        }
        await play.BothAsync(office => office.DoAsync(new MoveMeeting(group.Sheet[office].Id, day)));
        group.IsOnSchedule = false;
        await PlanMeetingAsync(play, day);
    }

    private static async Task PostponeAsync(Play play, int days)
    {
        var group = play.Group!;
        var planned = group.NextMeeting;
        await play.BothAsync(office => office.DoAsync(new CancelSheet(group.Sheet[office].Id, "Postponed")));
        group.IsOnSchedule = false;
        group.NextMeeting = planned.AddDays(days);
        // A sheet can be opened at most a week ahead.
        play.Later(planned, () => PlanMeetingAsync(play, group.NextMeeting));
    }

    private static async Task PlanMeetingAsync(Play play, DateOnly day)
    {
        var group = play.Group!;
        group.NextMeeting = day;
        await OpenSheetAsync(play, group);
        play.Later(day, () => group.NextMeeting == day ? MeetAsync(play, group) : Task.CompletedTask);
    }

    private static async Task OpenSheetAsync(Play play, WeeklyGroup group) => group.Sheet = await play.BothAsync(
        async office => await office.DoAsync(
            new OpenSheet(group.Id[office], group.NextMeeting), await office.AgentAsync(group.Agent)));

    private static async Task MeetAsync(Play play, WeeklyGroup group)
    {
        var paid = group.Members.ToDictionary(member => member, member => member.Paper!.Pay(play.Today));
        play.World.Receive(group.Agent.Bag, paid.Values.Sum(), play.Today);
        play.Note(paid);
        play.Tell($"The group pays {group.Agent.Name} {paid.Values.Sum():N2}, all that its schedules ask for.");
        // The agent may be another than the one who has opened the sheet.
        await OpenSheetAsync(play, group);
        await play.BothAsync(office => SheetMoves.SendAsync(office, group.Sheet[office], paid));
        group.IsOnSchedule = group.Members[0].Paper!.DueDates.Contains(play.Today.AddDays(7));
        if (!group.IsRepaid)
            await PlanMeetingAsync(play, play.Today.AddDays(7));
    }

    private static async Task<Borrower> LendAsync(Play play)
    {
        var member = await LendingMoves.JoinAsync(play, Agent.First);
        member.PaidOut = play.Dice.Hundreds(30, 90);
        member.Loan = await play.BothAsync(office =>
            LendingMoves.SignAsync(office, member, member.PaidOut, Instalments, PaymentRail.Bank, office.GroupProject));
        play.Borrowers.Add(member);
        member.Pocket.Get(member.PaidOut, play.Today);
        var payouts = await play.BothAsync(
            async office => (await office.DoAsync(new AddDisbursement(member.Loan[office]))).Key);
        await PunctualMoves.PayOutAsync(play, member, payouts);
        return member;
    }

    private static async Task EnterCalendarAsync(Play play, Office office)
    {
        var calendar = new WorkingDays
        {
            DueOnDayOff = DueOnDayOff.Next,
            Holidays = [.. play.World.Holidays.Select(day => new Holiday("Election day", day))],
        };
        var before = office.Host.Gate.Node.FindOrganization(office.Tenant)!.WorkingDays;
        // A holiday that has passed waits for the second admin, who at first does not believe it.
        if (await office.ProposeAsync(Saving(calendar)) is not [_, ..] rejected)
            return;
        foreach (var id in rejected)
            await office.DoAsync(new RejectProposal(id), office.Second);
        Assert.Empty(await office.ProposeAsync(Saving(calendar)));
        await office.DoAsync(Saving(before!));
        await office.DecideInInboxAsync(Saving(calendar));

        UpdateOrganization Saving(WorkingDays days) => new UpdateOrganization(
            new() { WorkingDays = days }, (int)office.Host.Gate.Node.FindOrganization(office.Tenant)!.Version);
    }
}
