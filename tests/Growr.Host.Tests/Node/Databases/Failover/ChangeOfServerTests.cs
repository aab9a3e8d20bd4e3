using System.Data.Common;
using Growr.Actors.Common;
using Growr.Features.Backups.Archives;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Npgsql;
using static Growr.Host.Tests.Node.Databases.Failover.ServerPair;

namespace Growr.Host.Tests.Node.Databases.Failover;

/// <summary>A standby is promoted under a running node, and nothing is lost.</summary>
[Requires(Need.PostgreSql)]
public sealed class ChangeOfServerTests
{
    [Fact]
    public async Task A_former_primary_that_returns_gets_no_write_also_not_after_a_restart()
    {
        await using var pair = await StartAsync();
        await using (var node = await pair.StartNodeAsync($"{pair.Both};Host Recheck Seconds=0"))
        {
            await pair.WriteAsync(node);
            await pair.First.SetAsync("synchronous_standby_names", "");
            await pair.CatchUpAsync();
            await pair.First.KillAsync();
            await pair.PromoteAsync();
            await pair.WriteAsync(node);
            await pair.First.ContinueAsync();

            await pair.Second.RunAsync(CutAll);
            await pair.WriteAsync(node);
            Assert.Equal([1L, 3L], [Ask(pair.First, Events), Ask(pair.Second, Events)]);
            await pair.ToldAsync($"{NameOf(pair.First.Port)} is a former primary, and is not used");
        }
        await using (var node = await pair.StartNodeAsync()) await pair.WriteAsync(node);
        Assert.Equal([1L, 4L], [Ask(pair.First, Events), Ask(pair.Second, Events)]);

        await pair.Second.KillAsync();
        var alone = $"{pair.Both};Application Name=alone";
        var refused = await Assert.ThrowsAsync<UserError>(() => pair.StartNodeAsync(alone));
        Assert.Contains($"{NameOf(pair.First.Port)} is a former primary, which lacks", refused.Message);
        Assert.Contains($"{NameOf(pair.Second.Port)} does not answer", refused.Message);
        Assert.Contains("is a former primary", (await BackUpAsync(pair)).Error(UserError.Failure));

        Assert.Equal(0, (await InProcess.RunAsync("database", "accept-loss", "--data", pair.Folder)).ExitCode);
        await using (var node = await pair.StartNodeAsync(alone)) await pair.WriteAsync(node);
        Assert.Equal(2L, Ask(pair.First, Events));
    }

    // Without time limits, whatever waited for the silent host would wait for ever.
    [Fact]
    public async Task Nothing_waits_for_a_silent_primary_once_another_is_promoted()
    {
        await using var pair = await StartAsync();
        using var host = new HostRelay(pair.First.Port);
        var both = $"{At(host.Port, pair.Second.Port)};Command Timeout=0;Timeout=1000";
        await using (var node = await pair.StartNodeAsync(both))
        {
            await pair.WriteAsync(node);
            await using var open = await new PostgresDatabase(both).OpenAsync(TestContext.Current.CancellationToken);
            host.FallSilent();
            var reading = Task.Run(() => open.Scalar("SELECT 1"));
            var connecting = Task.Run(() => new PostgresDatabase(both, DatabaseOptions.Unpooled).Use(PortOf));
            await pair.PromoteAsync();

            await Assert.ThrowsAnyAsync<NpgsqlException>(() => reading.WaitAsync(Wait.Patience));
            Assert.Equal(pair.Second.Port, await connecting.WaitAsync(Wait.Patience));
            await pair.WriteAsync(node);
        }
        var starting = Task.Run(() => pair.StartNodeAsync($"{both};Application Name=again"));
        await using var again = await starting.WaitAsync(Wait.Patience);
        await pair.WriteAsync(again);
        Assert.Equal(3L, Ask(pair.Second, Events));
    }

    // The driver would ask the silent host to cancel a statement, over a connection that no change of server can cut.
    [Fact]
    public async Task The_journal_is_free_when_a_standby_is_promoted_after_a_write_has_run_out_of_time()
    {
        await using var pair = await StartAsync();
        using var host = new HostRelay(pair.First.Port);
        await using var node = await pair.StartNodeAsync($"{At(host.Port, pair.Second.Port)};Timeout=1000");
        await pair.WriteAsync(node);
        host.FallSilent();
        Assert.IsType<Replies.Refused>(await node.Entities.Send(pair.NextCommand()));

        await pair.PromoteAsync();

        await pair.WriteAsync(node);
    }

    [Fact]
    public async Task A_job_that_has_failed_without_a_server_runs_as_soon_as_there_is_one()
    {
        await using var pair = await StartAsync();
        await using var node = await pair.StartNodeAsync();
        await pair.WriteAsync(node);
        await pair.First.KillAsync();
        var job = new HourlyReader(node.Folder.Journal);
        await using var started = node.Get<Scheduler>().Start(job);
        await pair.ToldAsync("The job reader failed");

        await pair.PromoteAsync();

        await Wait.UntilAsync("the job has run", () => job.HasRead);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Behind_one_name_a_server_that_became_read_only_is_left(bool isBehindPgBouncer)
    {
        await using var pair = await StartAsync();
        using var name = new HostRelay(pair.First.Port);
        var database = $"Host=127.0.0.1;Port={name.Port};Username=growr;Database=growr1";
        await using var pool = isBehindPgBouncer ? await PgBouncer.StartAsync(database, "session") : null;
        await using var node = await pair.StartNodeAsync(pool?.Database ?? database);
        await pair.WriteAsync(node);

        await pair.First.SetAsync("default_transaction_read_only", "on");
        await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() == "the database");
        await pair.PromoteAsync();
        name.Target = pair.Second.Port;
        // PgBouncer keeps its own connections until they end.
        if (isBehindPgBouncer) await pair.First.StopAsync();

        await pair.WriteAsync(node);
        Assert.Equal(2L, Ask(pair.Second, Events));
        await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() is null);
        if (!isBehindPgBouncer) await Wait.UntilAsync(async () => await pair.First.RunAsync(Sessions) is 0L);
    }

    [Fact]
    public async Task A_member_names_its_servers_and_takes_its_accounts_and_keys_along()
    {
        await using var pair = await StartAsync();
        await pair.First.NewDatabaseAsync();
        await using var cluster = new TestCluster(pair.Both);
        var keys = pair.Both.Replace("growr1", "growr2", StringComparison.Ordinal);
        var (node, api) = await cluster.StartAsync(cluster.Settings("kisumu") with { KeysDatabase = keys });
        var chief = await TestCluster.OperatorAsync(api);
        await HealthIsAsync(chief, $"{NameOf(pair.First.Port)} [\"{NameOf(pair.Second.Port)}\"] False 1");

        await pair.PromoteAsync();
        await HealthIsAsync(chief, $"{NameOf(pair.Second.Port)} [] True 2");
        await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() is null);
        await TestCluster.OrganizationAsync(chief, "ahero");
        Assert.Equal([1L, 2L], [Ask(pair.First, Users), Ask(pair.Second, Users)]);
        Assert.False(node.MembershipEnded.IsCompleted);
    }

    private static async Task<GrowrResult> BackUpAsync(ServerPair pair)
    {
        using var folder = new TestFolder();
        var passphrase = Path.Combine(folder.Path, "passphrase");
        await using (var file = PrivateFile.Create(passphrase)) file.Write("four random words here"u8);
        return await InProcess.RunAsync("backup", "--data", pair.Folder, "--database", pair.Both,
            "--to", Path.Combine(folder.Path, "backup.tar.gz"), "--passphrase-file", passphrase);
    }

    private static Task HealthIsAsync(ApiClient chief, string expected) => Wait.UntilPassesAsync(async () =>
    {
        var answer = await chief.AskAsync("{ nodeStatus { databases { server standbys lacksStandby primaries } } }");
        Assert.False(answer.TryGetProperty("errors", out _) || answer.TryGetProperty("code", out _), $"{answer}");
        var databases = answer.GetProperty("data").GetProperty("nodeStatus").GetProperty("databases");
        Assert.Equal([expected, expected], databases.EnumerateArray()
            .Select(database => string.Join(' ', database.EnumerateObject().Select(field => field.Value))));
    });

    private static int PortOf(DbConnection connection) =>
        (int)connection.Scalar("SELECT inet_server_port()")!;

    private sealed class HourlyReader(Database journal) : Job<WholeNode>("reader")
    {
        public bool HasRead { get; private set; }

        public override TimeSpan FindEvery => TimeSpan.FromHours(1);

        public override TimeSpan AfterFault => FindEvery;

        public override Task<Next> RunAsync(WholeNode key, CancellationToken stop)
        {
            HasRead = journal.NewestOffset() > 0;
            return Task.FromResult(Next.Done);
        }
    }

    private const string Events = "SELECT count(*) FROM journal";
    private const string Users = "SELECT count(*) FROM users";
    private const string Sessions = "SELECT count(*) FROM pg_stat_activity WHERE datname = 'growr1'";
    private const string CutAll =
        "SELECT count(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity WHERE datname = 'growr1'";
}
