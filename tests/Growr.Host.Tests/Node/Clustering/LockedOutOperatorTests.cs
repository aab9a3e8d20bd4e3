using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

public sealed class LockedOutOperatorTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task The_shared_key_of_a_cluster_lets_its_operator_back_in()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var member = cluster.Settings("kisumu");
        var (_, api) = await cluster.StartAsync(member);
        await TestCluster.OperatorAsync(api);
        string[] recover = ["operator", "recover", "--data", member.DataFolder];

        var withoutKey = await InProcess.RunAsync(recover);
        var withKey = await InProcess.RunAsync([.. recover, "--key-file", member.Member!.KeyFile, "--json"]);

        Assert.Contains("--key-file", withoutKey.Error(UserError.Failure), StringComparison.Ordinal);
        var back = await new ApiClient(api.Endpoint).SignedInAsync("registerOperator", $"""
            setupCode: "{withKey.Json.GetProperty("setupCode")}", name: "Olive", email: "olive@node.example",
            password: "eleven hens on the roof"
            """);
        Assert.True(await back.IsInAsync());
    }
}
