using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Features.Projects;
using Growr.Host.Demo;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Watching;

[Slow]
public sealed class DirectoryTests(PostgresServer server)
{
    [Fact]
    public async Task A_node_lists_and_sums_the_projects_of_two_others_also_when_they_are_stopped()
    {
        var clock = new DemoClock(new(2026, 1, 30, 9, 0, 0, TimeSpan.Zero));
        await using TestNode one = new(clock), two = new(clock), fund = new(clock);
        var lenders = await Task.WhenAll(LendAsync(one), LendAsync(two));
        // January ends with five loans each. The sixth, in February, is too few for new sums.
        foreach (var day in (DateOnly[])[new(2026, 2, 1), new(2026, 3, 1), new(2026, 3, 2)])
        {
            clock.GoTo(day);
            foreach (var lender in lenders)
            {
                await new EndOfDay(lender.Gate.Node, lender.Tenant).CloseAsync(day.AddDays(-1));
                if (day.Month == 2) await lender.LendAsync(await lender.BorrowerAsync());
            }
        }
        await fund.StartAsync(TestNetwork.Trusting(one.Node, two.Node));
        await Wait.UntilAsync(async () => (await fund.Public.ListAsync("networkProjects", "name")).Count == 4);
        var own = await one.Public.ListAsync("networkProjects", "row");
        Assert.Equal(2, own.Intersect(await fund.Public.ListAsync("networkProjects", "row")).Count());
        Assert.Equal(["Dairy goats"], await FindAsPeerAsync(one, "goats"));
        Assert.Equal(2, (await FindAsPeerAsync(one, null)).Distinct().Count());
        await Task.WhenAll(one.StopAsync(), two.StopAsync(), fund.StopAsync());
        clock.Advance(TimeSpan.FromDays(3));
        var pages = PageClient.Of((await fund.StartAsync()).Public);

        Assert.Equal(4, (await fund.Public.ListAsync("networkProjects", "name")).Count);
        Assert.Equal(["[]", "[]"], await fund.Public.ListAsync("networkOrganizations", "warnings"));
        Assert.Empty(await fund.Public.ListAsync("publicFigures", "key"));
        var page = await pages.GetAsync("impact?network=1");
        page.Says("KES 60,000");
        page.Says("10 loans, as of Jan 2026; newer sums are withheld");
        page.Says("Nodes counted: 2. Of these, not heard from for two days: 2.");
        page.Says("seen 3 days ago");
        var file = JsonNode.Parse((await pages.GetAsync("impact.json?network=1")).Html)!;
        Assert.Equal("60000.00", (string?)file["totals"]![0]!["disbursed"]!["amount"]!["amount"]);
        Assert.Contains("Band\":{", file["projects"]!.ToJsonString());
        Assert.EndsWith("Z,2,2,0", (await pages.GetAsync("impact.csv?network=1")).Html.TrimEnd());
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_gateway_without_copies_lists_and_proves_what_the_home_has_read()
    {
        await using var peer = await ScriptedNode.StartAsync(TimeProvider.System);
        var lender = new ScriptedLender("Hill").Offers("p", "Hens").Reports("p", new(2025, 1, 1), 10);
        peer.Show(lender);
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var network = TestNetwork.Usual with { Join = [peer.Address], Watch = Actors.Marketplace.WatchedNodes.All };
        var home = await cluster.StartAsync(Member("home"));
        var front = await cluster.StartAsync(Member("front", MemberRoles.Gateway));
        var anybody = new ApiClient(front.Api.Endpoint);
        foreach (var name in (string[])["Hens", "Ducks"])
        {
            peer.Show(lender.Offers("p", name));
            await home.Api.Gate.VisitAsync(peer.Did);
            Assert.Equal([name], await anybody.ListAsync("networkProjects", "name"));
        }
        Assert.Null(await front.Node.Copies.OpenAsync(lender.Loans.Core.Key));
        Assert.Equal(3UL, await anybody.ProvenAsync(lender.Loans, "agg/"));
        Assert.Equal("{quality:90}", await anybody.RecordAsync(lender, "quality"));

        NodeSettings Member(string name, params string[] roles) =>
            cluster.Settings(name, roles).In(network) with { PublicUrl = "https://127.0.0.1" };
    }

    /// <summary>Two public projects, one of them with five loans of 6,000, and a private one.</summary>
    private static async Task<Lender> LendAsync(TestNode node)
    {
        var lender = await Lender.FoundAsync((await node.StartAsync()).Gate);
        foreach (var key in (ProjectKey[])[lender.Project, await lender.ProjectAsync("Hens")])
            await lender.DoAsync(new UpdateProject(key, new() { IsPublic = true }));
        await lender.ProjectAsync("Private goats");
        for (var loan = 0; loan < 5; loan++) await lender.LendAsync(await lender.BorrowerAsync());
        return lender;
    }

    /// <summary>The names of all projects, one a page.</summary>
    private static async Task<List<string>> FindAsPeerAsync(TestNode lender, string? text)
    {
        var (names, stop) = (new List<string>(), TestContext.Current.CancellationToken);
        await using var peer = await LonePeer.StartAsync();
        using var line = await peer.Peers.DialAsync(lender.Node.Endpoint, stop);
        for (string? after = null; names.Count == 0 || after is not null;)
        {
            var page = await line.CallAsync<FoundProjects>("findPublic", new { text, first = 1, after }, null, stop);
            names.Add((string)Assert.Single(page.Projects).Row["name"]!);
            after = page.Next;
        }
        return names;
    }
}
