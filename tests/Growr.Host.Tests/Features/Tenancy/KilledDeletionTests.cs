using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Tenancy;

public sealed class KilledDeletionTests : IDisposable
{
    private readonly TestFolder _folder = new();

    [Fact, Requires(Need.Build)]
    public async Task A_deletion_goes_on_after_a_kill_and_one_that_was_only_prepared_does_not()
    {
        await using var released = GrowrProcess.StartOf(await ReleasedProgram.FindAsync(), Arguments);
        var ready = await released.JsonAsync();
        var chief = await OperatorAsync(new Uri($"{ready.GetProperty("http")}"), $"{ready.GetProperty("setupCode")}");
        var (stays, admin) = await chief.OrganizationAsync("Stays");
        var (leaves, _) = await chief.OrganizationAsync("Leaves"); // it has the newest events of the journal
        await KillAsync(released);

        await using var first = Run();
        chief = await InAsync(first, chief);
        var remains = new Remains(_folder.Path, null);
        using var journal = remains.Open();
        var newest = journal.Rows("SELECT MAX(ordering) FROM journal", row => row.GetInt64(0))[0];
        journal.Run("CREATE TRIGGER stuck BEFORE DELETE ON journal BEGIN SELECT RAISE(ABORT, 'stuck'); END");
        await chief.SuspendAsync(leaves);
        await chief.DataAsync(Delete(leaves, "Leaves"));
        await first.SaysAsync("The job deletions failed");
        Assert.False(await chief.IsPurgedAsync(leaves));
        await KillAsync(first);
        journal.Run("DROP TRIGGER stuck");
        // As if the process had ended just before it took this one off the list.
        journal.Run("INSERT INTO growr_deletion VALUES (@p1, 0, NULL)", stays);

        await using var second = Run();
        chief = await InAsync(second, chief);
        await Wait.UntilAsync(() => chief.IsPurgedAsync(leaves));
        Assert.Empty(remains.Tables("Leaves", $"{leaves}/"));
        await KillAsync(second);

        // The node starts with what is left, and gives no number of a deleted event to a new one.
        await using var third = Run();
        await (await InAsync(third, admin)).ProjectAsync("Camels");
        Assert.NotEmpty(journal.Rows("SELECT 1 FROM journal WHERE ordering > @p1", _ => true, newest));
        Assert.Equal(["journal"], remains.Tables("Stays goats"));
    }

    public void Dispose() => _folder.Dispose();

    private static async Task KillAsync(GrowrProcess node)
    {
        await node.SignalAsync("KILL");
        await node.EndAsync();
    }

    private static async Task<ApiClient> InAsync(GrowrProcess node, ApiClient before) =>
        await before.RefreshedAsync(new Uri($"{(await node.JsonAsync()).GetProperty("http")}"));

    private GrowrProcess Run() => GrowrProcess.Start(Arguments);

    private string[] Arguments =>
        ["run", "--data", _folder.Path, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json"];
}
