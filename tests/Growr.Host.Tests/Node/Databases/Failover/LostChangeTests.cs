using System.Net;
using System.Net.Sockets;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Node.Databases.Failover.ServerPair;

namespace Growr.Host.Tests.Node.Databases.Failover;

/// <summary>A standby lacks something when it is promoted.</summary>
[Requires(Need.PostgreSql)]
public sealed class LostChangeTests
{
    [Theory]
    [InlineData("event")]
    [InlineData("account")]
    [InlineData("statement")]
    [InlineData("transaction")]
    public async Task A_process_stops_before_its_next_write_and_stays_stopped_until_the_loss_is_accepted(string lost)
    {
        await using var pair = await StartAsync(isSynchronous: false);
        await using (var node = await pair.StartNodeAsync())
        {
            using var accounts = await TestStore.OpenAsync(pair.Folder, pair.Both, node.DatabaseHolder);
            await pair.WriteAsync(node);
            await pair.CatchUpAsync();
            await pair.Second.StopAsync();
            await (lost switch
            {
                "event" => pair.WriteAsync(node),
                "account" => accounts.DoAsync(AddRow),
                "statement" => accounts.WriteAsync(new Sql(Touch)),
                _ => Task.Run(() => node.Folder.Journal.Change(connection => connection.Run(Touch))),
            });
            await pair.First.KillAsync();
            await pair.Second.ContinueAsync();
            await pair.PromoteAsync();

            Assert.IsType<Replies.Refused>(await node.Entities.Send(pair.NextCommand()));
            var stopped = await Assert.ThrowsAsync<UserError>(() => node.DatabaseLost.WaitAsync(Wait.Patience));
            Assert.Contains($"{NameOf(pair.Second.Port)} lacks changes that this process has stored", stopped.Message);
            Assert.Equal(1L, Ask(pair.Second, "SELECT count(*) FROM journal"));
        }
        var refused = await Assert.ThrowsAsync<UserError>(() => pair.StartNodeAsync());
        Assert.Contains("growr database accept-loss", refused.Message);

        Assert.Equal(0, (await InProcess.RunAsync("database", "accept-loss", "--data", pair.Folder)).ExitCode);
        await using var again = await pair.StartNodeAsync();
        await pair.WriteAsync(again);
    }

    [Fact]
    public async Task A_look_that_ends_after_the_node_has_stopped_does_not_bring_the_loss_back()
    {
        await using var pair = await StartAsync(isSynchronous: false);
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var hosts = $"{At(pair.First.Port, pair.Second.Port, ((IPEndPoint)silent.LocalEndpoint).Port)};Timeout=600";
        await using (var node = await pair.StartNodeAsync(hosts))
        {
            await pair.CatchUpAsync();
            await pair.Second.StopAsync();
            await pair.WriteAsync(node);
            await pair.First.KillAsync();
            await pair.Second.ContinueAsync();
            await pair.PromoteAsync();
            await Assert.ThrowsAsync<UserError>(() => node.DatabaseLost.WaitAsync(Wait.Patience));
        }
        silent.Stop();

        var primary = PostgresPrimary.Of(hosts);
        await Wait.UntilAsync(() => primary.Report.Hosts[2].Sight.Fault is not null);
        Assert.False(primary.Report.WentBack);
    }

    [Fact]
    public async Task A_server_that_was_refused_stays_refused_after_the_former_primary_has_come_back()
    {
        await using var pair = await StartAsync(isSynchronous: false);
        await using (var node = await pair.StartNodeAsync())
        {
            await pair.CatchUpAsync();
            await pair.Second.StopAsync();
            await Task.Run(() => node.Folder.Journal.Change(connection => connection.Run(Touch)));
            await pair.First.StopAsync();
            await pair.Second.ContinueAsync();
            await pair.PromoteAsync();
            await Assert.ThrowsAsync<UserError>(() => node.DatabaseLost.WaitAsync(Wait.Patience));
        }
        await pair.Second.StopAsync();
        await pair.First.ContinueAsync();
        await using (var back = await pair.StartNodeAsync())
            await pair.WriteAsync(back);

        await pair.Second.ContinueAsync();
        // The connections of this process outlive a node, and would stay on the first server.
        var anew = $"{pair.Both};Application Name=anew";
        var refused = await Assert.ThrowsAsync<UserError>(() => pair.StartNodeAsync(anew));
        Assert.Contains($"{NameOf(pair.Second.Port)} lacks changes that this process has stored", refused.Message);
    }

    [Fact]
    public async Task A_commit_that_the_standby_never_confirmed_is_neither_acknowledged_nor_missed()
    {
        await using var pair = await StartAsync();
        await using var node = await pair.StartNodeAsync();
        await pair.WriteAsync(node);
        await pair.Second.StopAsync();
        await pair.ToldAsync($"No standby confirms the commits of {NameOf(pair.First.Port)}");

        var storing = Task.Run(() => node.Folder.Journal.Change(connection => connection.Run(Touch)));
        await Wait.UntilAsync(async () => await pair.First.RunAsync(CancelWait) is true);
        await Assert.ThrowsAsync<StorageException>(() => storing);
        Assert.Equal("the database's standby", await node.Readiness.FindSilentAsync());

        await pair.First.KillAsync();
        await pair.Second.ContinueAsync();
        await pair.PromoteAsync();
        await pair.WriteAsync(node);
        Assert.False(node.DatabaseLost.IsCompleted);
    }

    [Fact]
    public async Task A_commit_that_is_given_up_stays_invisible_until_the_standby_has_it()
    {
        await using var pair = await StartAsync();
        Ask(pair.First, "CREATE TABLE payout ()");
        await pair.Second.StopAsync();
        var database = new PostgresDatabase(pair.Both, new() { TimeoutSeconds = 3 });
        Assert.Throws<StorageException>(() =>
            database.Change(connection => connection.Run("INSERT INTO payout DEFAULT VALUES")));
        Assert.Equal(0L, Ask(pair.First, "SELECT count(*) FROM payout"));

        await pair.Second.ContinueAsync();
        await Wait.UntilAsync(() => Ask(pair.First, "SELECT count(*) FROM payout") is 1L);
    }

    [Fact]
    public async Task An_event_is_not_stored_without_the_one_before_it()
    {
        await using var server = new PostgresServer();
        using var folder = new TestFolder();
        var settings = new NodeSettings { DataFolder = folder.Path, Database = await server.NewDatabaseAsync() };
        await using var node = await OwnNode.StartAsync(settings);
        var day = BusinessDay.IdOf(new TenantId("coop"));
        await node.Entities.Send(new BusinessDayCommands.OpenDays(day, new("open"), ActorId.System, new(2026, 1, 12)));
        Ask(server, "DELETE FROM journal");

        await node.Entities.Send(new BusinessDayCommands.CloseDay(day, new("close"), ActorId.System, new(2026, 1, 12)));
        Assert.Equal(0L, Ask(server, "SELECT count(*) FROM journal"));
    }

    private static Task<bool> AddRow(AccountsDb db)
    {
        db.Locks.Add(new LockRow { Door = Ids.NewRandom() });
        return Task.FromResult(true);
    }

    private const string Touch = "UPDATE growr_node SET key = key";
    private const string CancelWait =
        "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
}
