using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Npgsql;
using static Growr.Host.Tests.Node.Databases.Failover.ServerPair;

namespace Growr.Host.Tests.Node.Databases.Failover;

/// <summary>The sessions by which a member holds its lease and its name.</summary>
[Requires(Need.PostgreSql)]
public sealed class MemberSessionTests
{
    // The driver would avoid the whole host for as long as it is told here.
    [Fact]
    public async Task With_two_hosts_a_member_whose_connection_is_cut_connects_again_at_once()
    {
        await using var pair = await StartAsync();
        await WithLeaseAsync(pair.First, $"{pair.Both};Host Recheck Seconds=1000", async (lease, back) =>
        {
            await pair.First.RunAsync(
                "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE datname = 'growr1'");
            await back.WaitAsync(Wait.Patience);
            await lease.RequireAsync(Wait.Patience);
        });
    }

    [Fact]
    public async Task A_member_does_not_miss_an_event_that_the_standby_never_confirmed()
    {
        await using var pair = await StartAsync();
        await WithLeaseAsync(pair.First, pair.Both, async (lease, back) =>
        {
            await pair.Second.StopAsync();
            Ask(pair.First, "SET synchronous_commit = local; INSERT INTO journal DEFAULT VALUES");
            var stored = Ask(pair.First, "SELECT clock_timestamp()::text");
            // A look that has begun since then has seen the event, and waits for the standby.
            await Wait.UntilAsync(() => Ask(pair.First, $"{Waiting} AND backend_start > '{stored}'") is true);
            await pair.First.KillAsync();
            await pair.Second.ContinueAsync();
            await pair.PromoteAsync();
            await back.WaitAsync(Wait.Patience);
            await lease.RequireAsync(Wait.Patience);
        });
    }

    [Fact]
    public async Task Behind_PgBouncer_the_name_of_a_member_without_power_becomes_free_and_that_of_an_idle_one_stays()
    {
        await using var server = new PostgresServer();
        await using var pool = await PgBouncer.StartAsync(await server.NewDatabaseAsync(), "session");
        using var network = new HostRelay(new NpgsqlConnectionStringBuilder(pool.Database).Port);
        await using var idle = new PostgresDatabase(pool.Database, PostgresDatabase.Session).Open();
        await using var dead = new PostgresDatabase(At(network.Port), PostgresDatabase.Session).Open();
        Assert.True(MemberRows.TryTakeName(idle, "busia") && MemberRows.TryTakeName(dead, "kisumu"));
        network.FallSilent();

        await using var next = new PostgresDatabase(pool.Database, PostgresDatabase.Session).Open();
        Assert.False(MemberRows.TryTakeName(next, "kisumu"));
        await Wait.UntilAsync(() => MemberRows.TryTakeName(next, "kisumu"));
        Assert.False(MemberRows.TryTakeName(next, "busia"));
    }

    /// <summary>Runs a story beside a valid lease, which must not end. The task ends when the lease is back.</summary>
    private static async Task WithLeaseAsync(
        PostgresServer primary, string database, Func<MemberLease, Task, Task> tell)
    {
        Ask(primary, "CREATE TABLE journal (ordering bigserial, persistence_id text DEFAULT 'ahero/loans/1')");
        Ask(primary, "INSERT INTO journal DEFAULT VALUES");
        new PostgresDatabase(database).Change(Receipts.MakeTable);
        var back = new Signal();
        var lease = new MemberLease(database, new HomeFence("kisumu", () => true), () => true, TimeProvider.System)
        {
            WhenBack = back.Raise,
        };
        using var stop = new CancellationTokenSource();
        var keeping = Task.Run(() => lease.KeepAsync(stop.Token));
        try
        {
            await lease.RequireAsync(Wait.Patience);
            await await Task.WhenAny(keeping, tell(lease, back.Next));
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAny(keeping);
        }
    }

    private const string Waiting = "SELECT true FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
}
