using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Backups.Places;
using Growr.Features.Core.Work;
using Growr.Features.Operating;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>An office comes back from an old backup.</summary>
internal static class RecoveryScenes
{
    private const string Title = "After the restore";

    public static async Task PlayAsync(FormWalk walk)
    {
        var machine = new MachineClock();
        using var place = new TestFolder();
        var backups = new BackupSettings(new FolderPlace(place.Path));
        await using var portal = await PortalNode.StartAsync(usual => machine.Host(usual.With(backups)));
        var scene = await new Scene(walk, portal, await Lender.FoundAsync(portal.Api.Gate)).OpenAsync();
        var other = await Lender.FoundAsync(portal.Api.Gate, number: 1);
        var browser = await scene.BrowserAsync();
        NewOffice.Lacks(await browser.GetAsync("office"), Title);

        portal.Node.Tenancy.Tables.Accounts.Change(
            tables => RestoredTables.Prepare(portal.Node.Features, tables, portal.Node.Journal.NewestOffset()));
        Assert.All([Title, "2026, 12:00", "Close the months", "Mark as finished"],
            (await walk.AtAsync(browser, "office")).Says);
        NewOffice.Lacks(await browser.DoAsync("office", "finish:Months"), "Close the months");
        foreach (var task in (await scene.Lender.AskAsync(new GetRestoreChecklist()))!.Open)
            await scene.Lender.DoAsync(new FinishRestoreTask(task));
        NewOffice.Lacks(await browser.GetAsync("office"), Title);
        Assert.Equal(RestoreChecklist.Usual, (await other.AskAsync(new GetRestoreChecklist()))!.Open);

        await portal.Node.Get<BackupStore>().ChangeStateAsync(state => state with
        {
            Wish = new(place.Path, Recipient: "", Requests: 0),
            History = new() { Lost = ["growr-lost"] },
        });
        await scene.SendAsync(await scene.OperatorAsync(), "node/backups", "resolve");

        machine.DaysAhead = 40;
        await scene.SeeAsync("date");
    }
}
