using Growr.Actors.Common;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Features.Network.Recovery;

[Slow, Requires(Need.PostgreSql)]
public sealed class ClusterStartTests(PostgresServer server)
{
    [Fact]
    public async Task No_member_publishes_what_came_after_a_cold_start_until_the_witness_has_answered()
    {
        await using var witness = new TestNode(TimeProvider.System);
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var tenant = await FoundAsync(cluster, witness);

        var first = await StartAsync(cluster, "a", witness);
        var before = await BlocksAsync(first.Node, tenant);
        await new Lender(first.Api.Gate, tenant).ProjectAsync("Dairy goats", isPublic: true);
        var second = await StartAsync(cluster, "b", witness);
        await cluster.EndAsync(first);

        Assert.Equal(before, await BlocksAsync(second.Node, tenant));
        Assert.Equal((true, false), (second.Node.IsPaused, second.Node.IsRestored));
        await witness.StartAsync(TestNetwork.Usual with { IsMirror = true });
        await Wait.UntilAsync(async () => await BlocksAsync(second.Node, tenant) > before);
    }

    [Fact]
    public async Task While_the_witness_is_down_a_member_that_joins_waits_no_longer_than_those_that_run()
    {
        await using var witness = new TestNode(TimeProvider.System);
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        await FoundAsync(cluster, witness);
        var first = await StartAsync(cluster, "a", witness);
        var second = await StartAsync(cluster, "b", witness);
        Assert.Equal((true, true), (first.Node.IsPaused, second.Node.IsPaused));

        // As when the hour of the first member is over.
        first.Node.Folder.EndPause();
        await Wait.UntilAsync(() => !second.Node.IsPaused);

        await cluster.EndAsync(second);
        Assert.False((await StartAsync(cluster, "b", witness)).Node.IsPaused);
    }

    /// <summary>Makes an organization, and leaves no member running.</summary>
    private static async Task<TenantId> FoundAsync(TestCluster cluster, TestNode witness)
    {
        var member = await StartAsync(cluster, "a", witness);
        var tenant = (await Lender.FoundAsync(member.Api.Gate, hasProject: false)).Tenant;
        await cluster.EndAsync(member);
        return tenant;
    }

    private static Task<(GrowrNode Node, ApiServer Api)> StartAsync(
        TestCluster cluster, string name, TestNode witness) => cluster.StartAsync(
        cluster.Settings(name).In(TestNetwork.Usual with { Join = [witness.Address], Witnesses = [witness.Did] }));

    private static async Task<ulong> BlocksAsync(GrowrNode member, TenantId tenant)
    {
        await Wait.UntilAsync(() => member.Homes!.IsHome(tenant));
        var books = member.BooksOf(tenant);
        await books.WholeAsync();
        return books.Handles.Single(one => one.Kind is ("projects", true, _)).Core.Head.LengthBlocks;
    }
}
