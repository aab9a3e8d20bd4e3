using System.Net;
using System.Text;
using Growr.Features.Accounts;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Api;

public sealed class RestartTests
{
    private static readonly IPEndPoint At = new(IPAddress.Loopback, 0);
    private static readonly DateTimeOffset Morning = new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_session_survives_a_restart_with_both_of_its_tokens()
    {
        using var folder = new TestFolder();
        ApiClient first = null!;
        await WithNodeAsync(folder, Morning, async (client, setupCode) =>
        {
            first = (await (await OperatorAsync(client, setupCode!)).WithSecondFactorAsync(new DemoClock(Morning))).Client;
            Assert.True(await first.IsInAsync());
        });
        await WithNodeAsync(folder, Morning, async (client, setupCode) =>
        {
            Assert.Null(setupCode);
            Assert.True(await client.With(first.Token).IsInAsync());
            Assert.True(await (await client.SignedInAsync("refreshToken", $"refreshToken: \"{first.Refresh}\"")).IsInAsync());
        });
    }

    [Fact]
    public async Task A_refresh_token_is_good_for_a_month()
    {
        using var folder = new TestFolder();
        ApiClient first = null!;
        await WithNodeAsync(folder, Morning, async (client, setupCode) => first = (await (await OperatorAsync(client, setupCode!)).WithSecondFactorAsync(new DemoClock(Morning))).Client);
        var late = Morning + Logins.RefreshLifetime - TimeSpan.FromSeconds(1);
        await WithNodeAsync(folder, late, async (client, _) => first = await client.SignedInAsync("refreshToken", $"refreshToken: \"{first.Refresh}\""));
        await WithNodeAsync(folder, late + Logins.RefreshLifetime, async (client, _) => Assert.Equal("UNAUTHENTICATED", await client.CodeAsync($$"""mutation { refreshToken(refreshToken: "{{first.Refresh}}") {{ApiClient.SignedIn}} }""")));
    }

    [Fact]
    public async Task A_token_that_is_not_used_for_a_while_is_worth_nothing()
    {
        using var folder = new TestFolder();
        var clock = new DemoClock(Morning);
        await WithNodeAsync(folder, clock, async (client, setupCode) =>
        {
            var operators = await OperatorAsync(client, setupCode!);
            clock.GoTo(new DateOnly(2026, 1, 13));
            Assert.False(await operators.IsInAsync());
        });
    }

    [Fact]
    public async Task The_files_of_a_node_show_neither_who_its_users_are_nor_their_secrets()
    {
        using var folder = new TestFolder();
        ApiClient first = null!;
        await WithNodeAsync(folder, Morning, async (client, setupCode) => first = await OperatorAsync(client, setupCode!));
        string[] secrets = ["canary@node.example", "Canary Person", ApiClient.Password, first.Token.Split('~')[2], first.Refresh.Split('~')[2]];
        var files = Directory.GetFiles(folder.Path, "*", SearchOption.AllDirectories);
        Assert.Contains(files, file => Path.GetFileName(file) == "accounts.db");
        foreach (var bytes in files.Select(File.ReadAllBytes))
            Assert.DoesNotContain(secrets, secret => bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(secret)) >= 0);
    }

    private static Task<ApiClient> OperatorAsync(ApiClient client, string setupCode) => client.SignedInAsync("registerOperator",
        $"""setupCode: "{setupCode}", name: "Canary Person", email: "canary@node.example", password: "{ApiClient.Password}" """);

    private static Task WithNodeAsync(TestFolder folder, DateTimeOffset now, Func<ApiClient, string?, Task> story) => WithNodeAsync(folder, new DemoClock(now), story);

    private static async Task WithNodeAsync(TestFolder folder, DemoClock clock, Func<ApiClient, string?, Task> story)
    {
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Http = At, Clock = clock });
        await using var api = await ApiServer.StartAsync(node, At);
        await story(new ApiClient(api.Endpoint), api.SetupCode);
    }
}
