using Growr.Actors.Common;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>The standby of a member's database is away. That is a setting of the whole server.</summary>
[Requires(Need.PostgreSql)]
public sealed class StandbyTests
{
    [Fact]
    public async Task While_the_synchronous_standby_is_away_a_member_is_not_ready_and_does_no_work()
    {
        await using var server = new PostgresServer();
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var (node, api) = await cluster.StartAsync(cluster.Settings("kisumu"));
        var (tenant, admin) = await TestCluster.OrganizationAsync(await TestCluster.OperatorAsync(api), "ahero");

        WaitFor("absent");
        await Wait.UntilAsync(() => node.Homes!.Lease.AwaitsStandby);
        Assert.NotNull(await node.Readiness.FindSilentAsync());
        Assert.False(node.Serves(tenant));
        Assert.Contains(Codes.Timeout, $"{await admin.AskAsync(Create, Goats)}", StringComparison.Ordinal);
        Assert.False(node.Homes!.Lease.IsValid);

        WaitFor("");
        await Wait.UntilAsync(async () => node.Serves(tenant) && await node.Readiness.FindSilentAsync() is null);
        await admin.DataAsync(Create, Goats);

        void WaitFor(string standby) => new PostgresDatabase(cluster.Database).Use(connection =>
        {
            connection.Run($"ALTER SYSTEM SET synchronous_standby_names = '{standby}'");
            return connection.Rows("SELECT pg_reload_conf()", _ => true);
        });
    }

    private const string Create =
        "mutation($offer: ProjectOfferInput!) { createProject(commandId: \"1\", offer: $offer) { key } }";

    private static readonly object Goats =
        new { offer = LendingHouse.Offer("Goats", "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]) };
}
