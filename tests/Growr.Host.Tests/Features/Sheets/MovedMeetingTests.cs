using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>Nobody is called short who has paid in another way, or whose meeting is still to come.</summary>
[Slow]
public sealed class MovedMeetingTests(CashPhoneHouse house) : SheetStory(house), IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task A_moved_meeting_has_a_new_sheet_and_nobody_is_told_visited_or_charged()
    {
        await GatherAsync(members: 2);
        var first = await Meeting.OpenAsync();
        var moved = await Meeting.DoAsync(new MoveMeeting(first.Id, first.On.AddDays(3)));
        Assert.Equal((SheetStatus.Open, first.On.AddDays(3), first.Due), (moved.Status, moved.On, moved.Due));
        var former = await Lender.AskAsync(new GetSheet(first.Id));
        Assert.Equal((SheetStatus.Cancelled, moved.On), (former!.Status, former.MovedTo));
        await PassAsync(3);
        Assert.DoesNotContain(await ToldAsync(Meeting.Members[0]), text => text.Contains("No payment was recorded"));
        Assert.Empty((await Lender.AskAsync(new ListMembersToVisit())).Edges);
        await Meeting.SendAsync(moved, 550, 550);
        Assert.Equal(Amounts(0, 0), await EachAsync(loan => loan.Penalties));
    }

    [Fact]
    public async Task The_agent_is_led_to_the_new_sheet_and_visits_nobody_before_it()
    {
        await GatherAsync(members: 2);
        var first = await Meeting.OpenAsync();
        var moved = await Meeting.DoAsync(new MoveMeeting(first.Id, first.On.AddDays(3)));
        var agent = await new Scene(new(), House.Portal, Lender).BrowserAsync(Meeting.Agent);

        (await agent.GetAsync("office")).Says("No visit is due today.");
        Assert.Contains($"href=\"office/sheets/{moved.Id}\"", (await agent.GetAsync($"office/sheets/{first.Id}")).Html);
    }

    [Fact]
    public async Task An_open_sheet_does_not_ask_for_what_was_paid_in_another_way()
    {
        await GatherAsync(members: 2);
        var sheet = await Meeting.OpenAsync();
        await PayByCodeAsync(0, "400");
        await House.IdleAsync();
        var agent = await new Scene(new(), House.Portal, Lender).BrowserAsync(Meeting.Agent);

        var page = await agent.GetAsync($"office/sheets/{sheet.Id}");
        Assert.Matches(@"(?s)150\.00\W*was 550\.00.*Cash counted\s*700\.00", page.Text);
    }

    [Fact]
    public async Task A_move_that_is_refused_leaves_the_sheet_open()
    {
        await GatherAsync(members: 1);
        var sheet = await Meeting.OpenAsync();
        foreach (var days in (int[])[-1, 0, 8])
            Assert.Equal(
                Codes.Validation, await CodeOfAsync(Lender.DoAsync(new MoveMeeting(sheet.Id, sheet.On.AddDays(days)))));
        Assert.Equal(SheetStatus.Open, (await Lender.AskAsync(new GetSheet(sheet.Id)))!.Status);
        await Meeting.SendAsync(sheet, 0);
        Assert.Equal(
            Codes.IllegalState, await CodeOfAsync(Lender.DoAsync(new MoveMeeting(sheet.Id, sheet.On.AddDays(1)))));
    }

    [Fact]
    public async Task A_member_who_has_paid_in_another_way_is_not_short()
    {
        await GatherAsync(members: 2);
        var sheet = await Meeting.OpenAsync();
        await PayByCodeAsync(0, "550");
        await House.IdleAsync();
        House.Inbox.IsAway = true;
        try
        {
            await Meeting.SendAsync(sheet, 0, 0);
            await House.IdleAsync();
            var visits = await Lender.AskAsync(new ListMembersToVisit());
            Assert.Equal(Meeting.Members[1].Id, Assert.Single(visits.Edges).Node.MemberId);
        }
        finally
        {
            House.Inbox.IsAway = false;
        }
    }

    [Fact]
    public async Task Cancelling_a_meeting_that_is_still_to_come_tells_nobody_of_a_missing_payment()
    {
        await GatherAsync(members: 1, days: 5);
        await Meeting.DoAsync(new CancelSheet((await Meeting.OpenAsync(2)).Id, "The hall is closed."));
        await PassAsync(1);
        Assert.DoesNotContain(await ToldAsync(Meeting.Members[0]), text => text.Contains("No payment was recorded"));
    }
}
