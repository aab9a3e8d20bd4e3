using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Swarm;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Live;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Node.Clustering;

public sealed class MemberRoleTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task Each_member_does_what_its_roles_name_and_operators_see_them_come_and_go()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var closed = new IPEndPoint(IPAddress.Loopback, FreePort.Find());
        var front = await cluster.StartAsync(cluster.Settings("front", MemberRoles.Gateway) with { Listen = closed });
        Assert.Contains(ClusterStatus.NoHomes, await StatusAsync(cluster));
        await Assert.ThrowsAsync<SocketException>(() => ConnectAsync(closed));

        var back = await cluster.StartAsync(cluster.Settings("back", MemberRoles.Tenants));
        foreach (var api in (ApiServer[])[front.Api, back.Api])
            await Wait.UntilAsync(async () => await GetAsync(api, "/health/ready") == HttpStatusCode.OK);
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await GetAsync(back.Api, "/graphql"));
        var (client, tenant) = await OrganizationAsync(front.Api);
        Assert.Equal(HttpStatusCode.OK, await GetAsync(front.Api, $"/status-lists/{tenant}/1"));
        var status = await StatusAsync(cluster);
        Assert.Matches(@"front .*gateway.* UTC\W+0\b", status);
        Assert.Matches(@"back .*tenants.* UTC\W+[1-9]", status);
        Assert.DoesNotContain("No running member", status);

        using var stream = await EventStream.OpenAsync(
            client,
            "subscription { clusterMembersChanged { name state organizationCount } }"
        );
        await SeesAsync(stream, "back RUNNING 1, front RUNNING 0");
        using var dht = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var discovery = new DiscoverySettings { Bootstrap = [(IPEndPoint)dht.Client.LocalEndPoint!] };
        var peers = await cluster.StartAsync(cluster.Settings("peers", "swarm") with { Discovery = discovery });
        await ConnectAsync(peers.Node.Endpoint);
        await SeesAsync(stream, "back RUNNING 1, front RUNNING 0, peers RUNNING 0");
        Assert.Equal(
            $"""["tenants"] , ["gateway"] , ["swarm"] {peers.Node.Endpoint}""",
            Line(await client.DataAsync("{ clusterMembers { roles peerAddress } }"))
        );
        // A member that announces books must notice, too, that it is to end.
        new PostgresDatabase(cluster.Database).Change(connection => MemberRows.AskToLeave(connection, "peers"));
        await AnnouncementReport
            .TellAsync(peers.Node, new Output(TextWriter.Null, TextWriter.Null, false), peers.Node.Stopping)
            .WaitAsync(TimeSpan.FromMinutes(1));
        await cluster.EndAsync(peers);
        await SeesAsync(stream, "back RUNNING 1, front RUNNING 0, peers GONE 0");
        Assert.Equal("UNAUTHENTICATED", await client.With(null).CodeAsync("{ clusterMembers { name } }"));
    }

    [Theory]
    [InlineData("tenant")]
    [InlineData("tenants,")]
    [InlineData("tenants gateway")]
    [InlineData(" ")]
    public async Task A_bad_list_of_roles_is_answered_with_the_good_ones(string list)
    {
        var (code, _, errors) = await InProcess.RunAsync(
            "run", "--cluster", "127.0.0.1:4053", "--member", "kisumu", "--key-file", "none", "--http", "127.0.0.1:0",
            "--database", $"Host=127.0.0.1;Port={FreePort.Find()};Database=none", "--roles", list
        );
        Assert.Equal(UserError.Usage, code);
        Assert.Contains("is not a role. Name one or more of tenants, gateway and swarm", errors[^1]);
    }

    private static async Task<(ApiClient Operator, string Tenant)> OrganizationAsync(ApiServer api)
    {
        var client = await new ApiClient(api.Endpoint).SignedInAsync(
            "registerOperator",
            $"""setupCode: "{api.SetupCode}", name: "O", email: "o@node.example", password: "{ApiClient.Password}" """
        );
        var made = await client.DataAsync(
            """
            mutation { createOrganization(commandId: "make", organization: { name: "Ahero", legalName: "Ahero",
              kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }) { id } }
            """
        );
        return (client, LendingHouse.TextOf(made, "createOrganization", "id"));
    }

    private static Task SeesAsync(EventStream stream, string members) =>
        Wait.UntilAsync(async () => Line(await stream.DataAsync()) == members, what: members);

    private static string Line(JsonElement data) =>
        string.Join(
            ", ",
            from member in data.EnumerateObject().Single().Value.EnumerateArray()
            select string.Join(' ', member.EnumerateObject().Select(field => field.Value))
        );

    private static async Task<string> StatusAsync(TestCluster cluster)
    {
        var (_, output, _) = await InProcess.RunAsync("cluster", "status", "--database", cluster.Database);
        return string.Join('\n', output);
    }

    private static async Task<HttpStatusCode> GetAsync(ApiServer api, string path)
    {
        using var answer = await new ApiClient(new Uri(api.Endpoint, path)).SendAsync(null, method: HttpMethod.Get);
        return answer.StatusCode;
    }

    private static async Task ConnectAsync(IPEndPoint at)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(at);
    }
}
