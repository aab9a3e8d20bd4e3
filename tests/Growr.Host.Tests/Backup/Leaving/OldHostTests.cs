using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>What a node does with an organization that leaves it.</summary>
[Slow]
public sealed class OldHostTests
{
    [Fact, Requires(Need.Node)]
    public async Task A_moved_organization_is_fenced_and_gets_the_holds_of_a_restore_if_it_is_resumed()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var house = await PhoneHouse.StartAsync();
        var lender = house.Lender;
        var node = house.Portal.Node;
        var neighbour = await Lender.FoundAsync(house.Gate, house.Inbox.CodeAsync, number: 1, hasProject: false);
        await using var days = DayJob.StartAll(node);
        var member = await lender.BorrowerAsync();
        var payout = await lender.WaitingPayoutAsync(member);
        await house.Sim.ModeAsync(new { down = true });
        await house.PassAsync(TimeSpan.FromHours(2));
        await lender.DoAsync(new SendPayout(payout.Key), lender.SecondAdmin);
        await house.IdleAsync();
        await lender.SendCopiesAsync(bucket.Setting);

        await lender.MoveAsync();

        var movedAt = node.Now;
        var last = (await lender.CopiedAsync()).Kept[0].Name;
        Assert.Equal(last, lender.Stored().Move!.LastCopy);
        Assert.Contains(NewHost, (await RefusesAsync(Codes.OrgMoved, lender.AskAsync(new ListLoans()))).Message);
        await RefusesAsync(Codes.OrgMoved, lender.DoAsync(new LoginByPhone(member.Phone, Lender.Pin), Caller.Public));
        await RefusesAsync(
            Codes.OrgMoved, lender.DoAsync(new SuspendOrganization(lender.Tenant, "Unpaid"), lender.Operator));
        Assert.Contains("no longer uses this code", await house.Phone(member).TypeAsync());
        using var callback = await new ApiClient(new(house.Rail.ConfirmationUrl!)).SendAsync(new StringContent("{}"));
        Assert.Equal(HttpStatusCode.Gone, callback.StatusCode);
        Assert.Contains(NewHost, await callback.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        Assert.Null(node.PublishedStatusList(node.StatusLists.UriOf(lender.Tenant)));
        await house.Sim.ModeAsync(new { down = false });
        await house.PassAsync(TimeSpan.FromDays(2));
        Assert.Empty(await house.SimsAsync("payouts"));
        Assert.Equal(last, (await lender.CopiedAsync()).Kept[0].Name);
        Assert.Empty(house.Portal.Log.Errors);
        // A cluster member that has not heard of the move would get as far as the journal.
        Assert.IsType<Replies.Refused>(await node.Projects.Send(new ProjectCommands.DeactivateProject(
            ProjectGateway.IdOf(lender.Tenant, lender.Project), new("late"), ActorId.System, "Late")));

        await lender.DoAsync(new ResumeOrganization(lender.Tenant, "The new host has failed"), lender.Operator);

        Assert.Equal(movedAt, (await lender.AskAsync(new GetRestoreChecklist()))!.Since);
        Assert.Null(await neighbour.AskAsync(new GetRestoreChecklist()));
        Assert.Equal(house.Portal.Clock.Today, await node.TodayAsync(lender.Tenant));
        Assert.Contains(await lender.AskAsync(new ListRails()), rail => rail.IsPaused);
        await house.ConnectAsync();
        await house.PassAsync(TimeSpan.FromHours(1));
        Assert.Single(await lender.AskAsync(new ListRestoreHolds()));
        Assert.Empty(await house.SimsAsync("payouts"));
        await house.ArrivalAsync(
            await house.PayAsync(new { amount = 80, msisdn = "254799000001" }), ArrivalStatus.Unmatched);
    }

    [Fact]
    public async Task A_move_needs_a_good_copy_and_is_undone_without_holds_before_the_last_one()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var portal = await StartAsync();
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        var move = new MoveOrganization(lender.Tenant, NewHost, KeyEnding);
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(move, lender.Operator));
        await lender.SendCopiesAsync(bucket.Setting);
        bucket.Refuse();

        await lender.MoveAsync();

        Assert.True(await lender.TriedAsync() is { IsDue: true, Fault: not null });
        await RefusesAsync(Codes.IllegalState, DeleteAsync(lender));
        await lender.DoAsync(new ResumeOrganization(lender.Tenant, "The bucket is closed"), lender.Operator);
        Assert.Null(await lender.AskAsync(new GetRestoreChecklist()));
        await lender.ProjectAsync("Dairy goats");
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(move));
    }

    [Fact]
    public async Task A_host_that_ends_while_leaving_finishes_the_copy_and_an_older_backup_does_not_undo_the_move()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var portal = await StartAsync();
        var lender = await Lender.FoundAsync(portal.Api.Gate);
        var data = portal.Node.Settings.DataFolder;
        await lender.LendAsync(await lender.BorrowerAsync());
        await lender.SendCopiesAsync(bucket.Setting);
        var before = TestBackup.Of(data);
        var isAsked = bucket.StallAsync();
        await lender.DoAsync(new MoveOrganization(lender.Tenant, NewHost), lender.Operator);
        await isAsked;

        await portal.RestartAsync(() => bucket.Instead = null);

        lender = new(portal.Api.Gate, lender.Tenant);
        Assert.True(lender.Stored() is { Status: OrganizationStatus.Moved, Move.LastCopy: null });
        await portal.Node.IdleAsync();
        await portal.Node.AdvanceAsync(TimeSpan.FromSeconds(30));
        var move = lender.Stored().Move;
        Assert.NotNull(move!.LastCopy);

        var newerKeys = before.Keys.UpdatedBy(TestBackup.Of(data).Keys);
        await portal.RestartAsync(() =>
        {
            Directory.Delete(data, recursive: true);
            (before with { Keys = newerKeys }).Restore(data);
        });

        lender = new(portal.Api.Gate, lender.Tenant);
        Assert.Equal(move, lender.Stored().Move);
        await portal.Node.AdvanceAsync(TimeSpan.FromHours(2));
        Assert.Equal(2, Directory.GetFiles(bucket.Folder, "*.tar.gz.age").Length);
        await DeleteAsync(lender);
        await portal.Node.IdleAsync();
        Assert.NotNull(portal.Node.Tenancy.Deletions.Find(lender.Tenant)!.FinishedAt);
        Assert.Empty(portal.Log.Errors);
    }

    [Fact]
    public async Task A_host_restores_one_tenant_by_moving_it_and_adding_an_earlier_copy()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var portal = await StartAsync();
        var lender = await Lender.FoundAsync(portal.Api.Gate);
        var place = NodePlace.Of(portal.Node.Settings);
        var earlier = TestMove.Copy(place, lender.Tenant, portal.Clock);
        await lender.SignedAsync();
        await lender.SendCopiesAsync(bucket.Setting);
        await lender.MoveAsync();
        await lender.CopiedAsync();

        await portal.RestartAsync(() => earlier.ArriveAt(place));

        lender = new(portal.Api.Gate, lender.Tenant);
        Assert.Empty((await lender.AskAsync(new ListLoans())).Edges);
        Assert.Null((await lender.AskAsync(new GetBackups(lender.Tenant))).Place);
        await lender.ProjectAsync("Solar pumps");
    }

    private static async Task DeleteAsync(Lender lender) =>
        await lender.DoAsync(new DeleteOrganization(lender.Tenant, lender.Stored().Name), lender.Operator);

    private static Task<PortalNode> StartAsync() =>
        PortalNode.StartAsync(usual => usual with { AsksLoopback = true }, clock: new TestClock());
}
