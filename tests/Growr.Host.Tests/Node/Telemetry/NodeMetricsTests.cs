using Growr.Host.Tests.Deploy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Telemetry;

public sealed class NodeMetricsTests(ToldFolder told)
{
    private static readonly string[] Run = ["run", "--listen", "127.0.0.1:0", "--metrics", "127.0.0.1:0", "--data"];

    [Fact]
    public async Task Books_that_are_damaged_or_signed_in_two_ways_are_counted()
    {
        using var folder = told.Copy();
        ToldFolder.Contradict(folder, "loans", isPublic: true);
        ToldFolder.Change(folder, told.Key("projects", isPublic: true), 'H', null, bytes => bytes[..7]);
        await using var node = new DeployedMachine();
        await node.StartAsync(new Dictionary<string, string>(), [.. Run, folder.Path]);
        Assert.Equal(2, (await Scrape.OfAsync(node.Metrics))["growr_books_out_of_service"]);
    }

    [Fact, Requires(Need.PostgreSql, Need.Tools)]
    public async Task Books_that_cannot_follow_the_journal_and_a_database_that_is_away_are_shown()
    {
        await using var server = new PostgresServer();
        await using var node = new DeployedMachine();
        var database = await server.NewDatabaseAsync();
        await node.StartAsync(
            new Dictionary<string, string> { ["GROWR_DATABASE"] = database, ["GROWR_HTTP"] = "127.0.0.1:0" },
            [.. Run, node.Here("/data")]
        );
        await LoanStory.TellAsync(node.Api, node.SetupCode);
        await ShowsAsync("growr_books_lag_seconds", 0, 0);

        // The journal grows by an event that the books cannot read.
        await ChangeAsync(
            """
            INSERT INTO journal (deleted, persistence_id, sequence_number, created, tags, message, identifier, manifest)
            SELECT deleted, persistence_id, 999, created, tags, message, identifier, 'unknown' FROM journal
            WHERE persistence_id LIKE '%/loans/%' LIMIT 1
            """
        );
        await ShowsAsync("growr_books_lag_seconds", 0.5, 600);
        await ChangeAsync("DELETE FROM journal WHERE manifest = 'unknown'");
        await ShowsAsync("growr_books_lag_seconds", 0, 0);

        await ShowsAsync("growr_ready", 1, 1);
        await server.StopAsync();
        await ShowsAsync("growr_ready", 0, 0);

        Task ShowsAsync(string metric, double low, double high) =>
            Wait.UntilPassesAsync(async () => Assert.InRange((await Scrape.OfAsync(node.Metrics))[metric], low, high));

        async Task ChangeAsync(string statement)
        {
            await using var source = Npgsql.NpgsqlDataSource.Create(database);
            await using var command = source.CreateCommand(statement);
            Assert.Equal(1, await command.ExecuteNonQueryAsync());
        }
    }

    [Fact, Requires(Need.Root, Need.Tools)]
    public async Task Metrics_are_read_by_the_named_collector_and_not_by_its_neighbour()
    {
        await using var machine = new DeployedMachine();
        // In a network of its own, which ends with the script.
        const string script = """
            ip link set lo up
            for host in 1 2 3; do ip address add 10.9.0.$host/32 dev lo; done
            mkfifo ready
            growr run --data data --listen 127.0.0.1:0 --metrics 0.0.0.0:9464 \
              --metrics-collector 10.9.0.2 --json >ready &
            trap 'kill $!; wait' EXIT
            read -r _ <ready
            for host in 2 3; do
              curl -s --noproxy '*' --interface 10.9.0.$host \
                -o /dev/null -w '%{http_code} ' 10.9.0.1:9464/metrics || true
            done
            """;
        Assert.Equal("200 000 ", await machine.RunAsync("""unshare -rn bash -ec "$script" """, ("script", script)));
    }

    [Theory]
    [InlineData("--metrics-collector=10.0.0.3", "needs --metrics")]
    [InlineData("--metrics=127.0.0.1:0 --metrics-collector=prometheus", "not the address of a collector")]
    public async Task Options_that_do_not_fit_are_named(string options, string said)
    {
        using var folder = new TestFolder();
        string[] run = ["run", "--listen=127.0.0.1:0", "--data", folder.Path];
        var end = await InProcess.RunAsync([.. run, .. options.Split(' ')]);
        end.Fails(said, UserError.Usage);
    }
}
