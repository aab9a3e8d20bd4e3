using System.Globalization;
using Growr.Chaos.Tests.Cluster;

namespace Growr.Chaos.Tests.Machines;

/// <summary>The manual's commands for deploy/three-machines, without load. GROWR_CHAOS_PATRONI can name the folder of
/// another version's <c>patroni</c> and <c>patronictl</c>.</summary>
[Collection(nameof(ClusterChaosTests))]
[Requires(Need.Deep, Need.PostgreSql, Need.Root, Need.Tools)]
public sealed class PatroniTests(ITestOutputHelper output)
{
    [Fact]
    public async Task After_a_switchover_a_dead_machine_keeps_only_the_capped_log_and_is_rebuilt()
    {
        var logs = Directory.CreateTempSubdirectory("growr-patroni-logs-").FullName;
        output.WriteLine($"Logs stay in {logs} if this fails.");
        await using (var room = new MachineRoom(3))
        {
            await room.ReadyAsync();
            await using var deployment = new Deployment(room, $"https://{room.Hub.Address}", logs);
            await deployment.StartAsync();
            await deployment.SettledAsync();
            var list = await deployment.Servers[0].RunAsync($"patroni --version; {Deployment.Patronictl} list");
            output.WriteLine(list);
            Assert.Contains("Sync Standby", list, StringComparison.Ordinal);

            // The primary refuses a switchover unless it can ask the candidate.
            await deployment.SwitchOverAsync();
            await deployment.SettledAsync();
            await OutlastAsync(deployment);
        }
        Directory.Delete(logs, recursive: true);
    }

    private async Task OutlastAsync(Deployment deployment)
    {
        var primary = await deployment.ServerAsync(Deployment.Primary);
        var dead = await deployment.ServerAsync(Deployment.OtherStandby);
        await ScaleDownAsync(primary);
        await dead.SwitchOffAsync();
        // The real cap takes far longer to fill. A checkpoint would hang while it ends a sender whose line is full.
        await Wait.UntilAsync("the primary has given up the dead standby", async () =>
            await primary.SqlAsync("SELECT count(*) FROM pg_stat_replication") == "1");

        await primary.SqlAsync("CREATE TABLE payout ()");
        for (var file = 0; file < FilesWritten; file++)
            await primary.SqlAsync("INSERT INTO payout DEFAULT VALUES", "SELECT pg_switch_wal()", "CHECKPOINT");
        var kept = await primary.SqlAsync("SELECT count(*) FROM pg_ls_waldir()");
        output.WriteLine($"The primary has written {FilesWritten} files of its log, and keeps {kept}.");
        Assert.InRange(int.Parse(kept, CultureInfo.InvariantCulture), 1, FilesWritten / 3);

        await deployment.SettledAsync();
        await dead.SwitchOnAsync();
        await deployment.SettledAsync();
        await deployment.CopyAgainAsync();
        await deployment.SettledAsync();
        await primary.SqlAsync("INSERT INTO payout DEFAULT VALUES");
        await Wait.UntilAsync("the rebuilt standby follows", async () =>
            await dead.SqlAsync("SELECT count(*) FROM payout") == $"{FilesWritten + 1}");
    }

    private static async Task ScaleDownAsync(Server primary)
    {
        Assert.Equal("2GB", await primary.SqlAsync(ShowCap));
        await primary.RunAsync($"{Deployment.Patronictl} edit-config --force --quiet -p max_wal_size=64MB "
            + "-p min_wal_size=32MB -p wal_keep_size=32MB -p max_slot_wal_keep_size=32MB");
        await Wait.UntilAsync("the cap is scaled down", async () => await primary.SqlAsync(ShowCap) == "32MB");
    }

    private const string ShowCap = "SHOW max_slot_wal_keep_size";
    private const int FilesWritten = 24;
}
