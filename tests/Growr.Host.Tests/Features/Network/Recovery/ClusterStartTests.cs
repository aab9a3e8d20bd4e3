using Growr.Actors.Common;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Recovery;

[Slow, Requires(Need.PostgreSql)]
public sealed class ClusterStartTests(PostgresServer server)
{
    [Fact]
    public async Task No_member_publishes_what_came_after_a_cold_start_until_the_witness_has_answered()
    {
        await using var witness = new TestNode(TimeProvider.System);
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var network = TestNetwork.Usual with { Join = [witness.Address], Witnesses = [witness.Did] };
        var first = await cluster.StartAsync(cluster.Settings("a").In(network));
        var tenant = (await Lender.FoundAsync(first.Api.Gate, hasProject: false)).Tenant;
        await cluster.EndAsync(first);

        first = await cluster.StartAsync(cluster.Settings("a").In(network));
        var before = await BlocksAsync(first.Node, tenant);
        await new Lender(first.Api.Gate, tenant).ProjectAsync("Dairy goats", isPublic: true);
        var second = await cluster.StartAsync(cluster.Settings("b").In(network));
        await cluster.EndAsync(first);

        Assert.Equal(before, await BlocksAsync(second.Node, tenant));
        Assert.Equal((true, false), (second.Node.IsPaused, second.Node.IsRestored));
        await witness.StartAsync(TestNetwork.Usual with { IsMirror = true });
        await Wait.UntilAsync(async () => await BlocksAsync(second.Node, tenant) > before);
    }

    private static async Task<ulong> BlocksAsync(GrowrNode member, TenantId tenant)
    {
        await Wait.UntilAsync(() => member.Homes!.IsHome(tenant));
        var books = member.BooksOf(tenant);
        await books.WholeAsync();
        return books.Handles.Single(one => one.Kind is ("projects", true, _)).Core.Head.LengthBlocks;
    }
}
