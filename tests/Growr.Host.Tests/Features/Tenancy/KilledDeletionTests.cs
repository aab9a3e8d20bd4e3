using Growr.Actors.Common;
using Growr.Chaos.Tests.Cluster;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Upgrades;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Tenancy;

public sealed class KilledDeletionTests : IDisposable
{
    private readonly RecordedStory _story = new("deletion");
    private readonly TestFolder _folder = new();
    private readonly TestFolder _clockFolder = new();
    private readonly LeapingClock _clock;

    public KilledDeletionTests() => _clock = new(Path.Combine(_clockFolder.Path, "clock"), _story.At.AddMinutes(5));

    [Fact, Requires(Need.Tools)]
    public async Task A_deletion_goes_on_after_a_kill_and_one_that_was_only_prepared_does_not()
    {
        _story.UnpackInto(_folder.Path);
        var stays = _story.Fact("stays");
        var leaves = _story.Fact("leaves"); // it has the newest events of the journal

        await using var first = Run();
        var chief = await InAsync(first, _story.Fact("operatorToken"));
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
        chief = await InAsync(second, chief.Refresh);
        await Wait.UntilAsync(() => chief.IsPurgedAsync(leaves));
        Assert.Empty(remains.Tables("Leaves", $"{leaves}/"));
        await KillAsync(second);

        // The node starts with what is left, and gives no number of a deleted event to a new one.
        await using var third = Run();
        await (await InAsync(third, _story.Fact("adminToken"))).ProjectAsync("Camels");
        Assert.NotEmpty(journal.Rows("SELECT 1 FROM journal WHERE ordering > @p1", _ => true, newest));
        Assert.Equal(["journal"], remains.Tables("Stays goats"));
        await KillAsync(third);
    }

    public void Dispose()
    {
        _folder.Dispose();
        _clockFolder.Dispose();
    }

    private static async Task KillAsync(GrowrProcess node)
    {
        await node.SignalAsync("KILL");
        await node.EndAsync();
        MovableClock.CleanUpAfter(node.Id);
    }

    private static async Task<ApiClient> InAsync(GrowrProcess node, string refreshToken)
    {
        var visitor = new ApiClient(new Uri($"{(await node.JsonAsync()).GetProperty("http")}"));
        return await visitor.SignedInAsync("refreshToken", $"refreshToken: \"{refreshToken}\"");
    }

    private GrowrProcess Run() => GrowrProcess.StartWith(_clock.Variables, Arguments);

    private string[] Arguments =>
        ["run", "--data", _folder.Path, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json"];
}
