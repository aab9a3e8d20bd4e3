using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

public sealed class IdleMemberTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task Hundreds_of_idle_organizations_cost_fewer_than_twenty_statements_a_second()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var (node, api) = await cluster.StartAsync(cluster.Settings("kisumu"));
        await TestCluster.OrganizationAsync(await TestCluster.OperatorAsync(api), "ahero");
        var (first, count) = (node.Organizations.Single(), Depth.Pick(200, 200, 1_000));
        foreach (var name in Enumerable.Range(1, count - 1).Select(number => $"coop-{number}"))
            await node.AddOrganizationAsync(first with { Id = new TenantId(name), Name = name });
        var database = new PostgresDatabase(cluster.Database);
        database.Change(connection => connection.Run("CREATE EXTENSION pg_stat_statements"));
        await Parallel.ForEachAsync(node.Organizations, async (one, _) => await node.Homes!.FindAsync(one.Id));

        // Whatever opening has left to do ends; what is repeated for each organization would not.
        await Wait.UntilAsync(async () =>
        {
            var before = Statements();
            await Task.Delay(TimeSpan.FromSeconds(Seconds));
            return Statements() - before < 20 * Seconds;
        });
        Assert.Equal(count, node.OrganizationsHere.Count());

        long Statements() => database.Use(connection => connection.Rows(Count, row => row.GetInt64(0))[0]);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_member_that_has_given_its_spare_memory_back_goes_on_writing_books()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync());
        var memory = new SpareMemory(await cluster.StartAsync("kisumu"));
        var tenant = await cluster.AddOrganizationAsync("ahero");

        memory.Tidy();
        memory.GiveBack();

        await cluster.CreateProjectAsync(tenant, "goats");
        await cluster.ShowsAsync(tenant, 1);
    }

    // Longer than the pause between two looks for news.
    private const int Seconds = 6;

    private const string Count = """
        SELECT sum(calls)::bigint FROM pg_stat_statements JOIN pg_database ON oid = dbid
        WHERE datname = current_database()
        """;
}
