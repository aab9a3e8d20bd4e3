using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Network.Gossip;

public sealed class ClusterAsNodeTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task A_cluster_is_one_entry_that_every_member_answers_for_also_when_its_home_ends()
    {
        await using var other = await PlayedNode.StartAsync(TimeProvider.System);
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var network = TestNetwork.Usual with { Join = [other.Address], Trusted = [other.Did] };
        var home = await cluster.StartAsync(cluster.Settings("a").In(network));
        await Wait.UntilAsync(() => home.Node.Homes!.IsHome(MembershipRules.Node));
        var second = await cluster.StartAsync(cluster.Settings("b").In(network));
        await Wait.UntilAsync(() => Told().Any(manifest => manifest.Peers.Count == 2));

        var greeted = PlayedNode.Invent(TimeProvider.System.GetUtcNow());
        Assert.True((await other.GreetAsync(second.Node.Endpoint, greeted)).Listed);
        foreach (var member in new[] { home.Node, second.Node })
        {
            var page = await other.CallAsync<DirectoryPage>(member.Endpoint, "directory", new { });
            string[] listed = [member.Did(), other.Did, greeted.Did];
            Assert.Equal(listed.Order(), page.Entries.Select(entry => entry.Id).Order());
            Assert.Contains(Told().Last().Peers, peer => peer.Tcp == $"{member.Endpoint}");
        }

        await cluster.EndAsync(home);
        var later = PlayedNode.Invent(TimeProvider.System.GetUtcNow());
        other.List(later, isTrusted: true);
        await Wait.UntilAsync(
            async () => (await second.Api.Gate.Get<KnownNodes>().FindAsync(later.Did))?.IsWatched == true);
        Assert.Equal([second.Node.Did()], Told().Select(manifest => manifest.Did).Distinct());
        Assert.All(Told().GroupBy(manifest => manifest.Seq), same => Assert.Single(same.DistinctBy(one => one.Text)));

        IEnumerable<NodeManifest> Told() => other.Calls.Where(call => call.Method == "hello")
            .Select(call => NodeManifest.ReadStored(call.Request.Text("manifest")!));
    }
}
