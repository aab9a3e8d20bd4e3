using System.Data.Common;
using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;
using static Growr.Host.Tests.Node.Databases.Failover.ServerPair;

namespace Growr.Host.Tests.Node.Databases.Failover;

/// <summary>A node overrides the settings under which a server loses commits, or it is not ready.</summary>
[Requires(Need.PostgreSql)]
public sealed class ServerSettingTests
{
    [Theory]
    [InlineData("synchronous_commit", "local")]
    [InlineData("client_min_messages", "error")]
    public async Task No_later_setting_lets_a_commit_be_acknowledged_without_the_standby(string name, string value)
    {
        await using var pair = await StartAsync();
        Ask(pair.First, "CREATE TABLE payout ()");
        using var kept = new PostgresDatabase(pair.Both, new() { Pooling = Pooling.Own });
        kept.Use(Pay);
        await pair.First.SetAsync(name, value);
        await pair.Second.StopAsync();

        var storing = Task.Run(() => kept.Use(Pay));
        await Wait.UntilAsync(async () => storing.IsCompleted || await pair.First.RunAsync(CancelWait) is true);

        await Assert.ThrowsAsync<StorageException>(() => storing);

        static bool Pay(DbConnection connection)
        {
            using var transaction = connection.BeginTransaction();
            connection.Run("INSERT INTO payout DEFAULT VALUES");
            try { StandbyWait.Commit(transaction); }
            // The pool would try again on another connection.
            catch (NpgsqlException unconfirmed) { throw new StorageException(unconfirmed); }
            return true;
        }
    }

    [Fact]
    public async Task A_node_is_not_ready_and_names_each_setting_that_only_the_server_can_change()
    {
        await using var server = new PostgresServer();
        using var folder = new TestFolder();
        var settings = new NodeSettings { DataFolder = folder.Path, Database = await server.NewDatabaseAsync() };
        await using var node = await OwnNode.StartAsync(settings);
        foreach (var (name, wrong, right) in Unsafe)
        {
            await ChangeAsync(server, name, wrong);
            await Wait.UntilAsync(() => ProblemOf(node).Contains($"Set {name} = {right}", StringComparison.Ordinal));
            await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() == NotReady);
            await ChangeAsync(server, name, right);
        }
        await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() is null);
        Assert.Equal("", ProblemOf(node));
    }

    [Fact]
    public async Task A_schema_that_would_hide_the_tables_is_named_and_refused_at_the_start()
    {
        await using var server = new PostgresServer();
        using var folder = new TestFolder();
        var database = await server.NewDatabaseAsync();
        var settings = new NodeSettings { DataFolder = folder.Path, Database = database };
        await using (var node = await OwnNode.StartAsync(settings))
        {
            // The default search path begins with a schema that is named like the role.
            Ask(server, "CREATE SCHEMA growr");
            await Wait.UntilAsync(() => ProblemOf(node).Contains(RightPath, StringComparison.Ordinal));
            await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() == NotReady);
        }

        var start = await Assert.ThrowsAsync<UserError>(() => OwnNode.StartAsync(settings));
        Assert.Contains(RightPath, start.Message, StringComparison.Ordinal);

        await server.RunAsync("ALTER ROLE growr SET search_path = public");
        // Sessions that this process has kept still have the former path.
        await server.StopAsync();
        await server.ContinueAsync();
        await using var again = await OwnNode.StartAsync(settings);
        await Wait.UntilAsync(async () => await again.Readiness.FindSilentAsync() is null);
    }

    [Fact]
    public async Task An_archiver_that_can_confirm_in_the_place_of_the_standby_is_named()
    {
        await using var pair = await StartAsync();
        await using var node = await pair.StartNodeAsync();
        using var archive = new TestFolder();
        using var archiver = Process.Start($"{PostgresServer.Programs}/pg_receivewal",
            ["--synchronous", "-D", archive.Path, "-h", "127.0.0.1", "-p", $"{pair.First.Port}", "-U", "growr"]);
        try
        {
            await pair.ToldAsync("pg_receivewal is not a standby");
            await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() == NotReady);
            Assert.True(node.Folder.Databases[0].Health.LacksStandby);

            await pair.First.SetAsync("synchronous_standby_names", "ANY 1 (walreceiver, b)");
            await Wait.UntilAsync(async () => await node.Readiness.FindSilentAsync() is null);
        }
        finally
        {
            archiver.Kill();
            await archiver.WaitForExitAsync(CancellationToken.None);
        }
    }

    [Fact]
    public async Task An_ordinary_role_on_a_hardened_server_is_ready_and_writes()
    {
        await using var pair = await StartAsync();
        await pair.First.RunAsync("CREATE ROLE lender LOGIN", "ALTER DATABASE growr1 OWNER TO lender");
        await pair.First.SetAsync("default_transaction_isolation", "serializable");
        Ask(pair.First, """
            DO $$ DECLARE name text; BEGIN
                FOR name IN SELECT oid::regprocedure FROM pg_proc WHERE proname = 'pg_logical_emit_message' LOOP
                    EXECUTE 'REVOKE EXECUTE ON FUNCTION ' || name || ' FROM PUBLIC';
                END LOOP;
            END $$
            """);
        await using var node = await pair.StartNodeAsync($"{pair.Both};Username=lender");

        await pair.WriteAsync(node);
        await Wait.UntilAsync(() => node.Folder.Databases[0].Health.Standbys.Length == 1);
        await node.Folder.Databases[0].RequireWritableAsync();
        var isolation = await node.Folder.Journal.ReadAsync(new("SHOW transaction_isolation"), row => row.GetString(0));
        Assert.Equal(["read committed"], isolation);
    }

    private static string ProblemOf(GrowrNode node) => node.Folder.Databases[0].Health.Problem ?? "";

    private static async Task ChangeAsync(PostgresServer server, string name, string value)
    {
        if (await server.RunAsync($"SELECT context FROM pg_settings WHERE name = '{name}'") is "postmaster")
        {
            await server.RunAsync($"ALTER SYSTEM SET {name} = '{value}'");
            await server.StopAsync();
            await server.ContinueAsync();
        }
        await server.SetAsync(name, value);
    }

    private static readonly (string Name, string Wrong, string Right)[] Unsafe =
    [
        ("fsync", "off", "on"), ("full_page_writes", "off", "on"),
        ("zero_damaged_pages", "on", "off"), ("ignore_checksum_failure", "on", "off"),
        ("data_sync_retry", "on", "off"), ("ignore_invalid_pages", "on", "off"),
        ("session_replication_role", "replica", "origin"),
    ];

    private const string RightPath = "Set search_path = public";
    private const string NotReady = "a database with safe settings";

    private const string CancelWait =
        "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
}
