using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Whole members with their APIs, in this process.</summary>
internal sealed class TestCluster : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly List<(GrowrNode Node, ApiServer Api)> _members = [];

    public TestCluster(string database)
    {
        Database = database;
        KeyStore.Open(_folder.Path, mayCreate: true).Dispose();
    }

    public string Database { get; }

    public NodeSettings Settings(string name, params string[] roles) =>
        new()
        {
            DataFolder = Path.Combine(_folder.Path, name),
            Database = Database,
            Http = new IPEndPoint(IPAddress.Loopback, 0),
            PublicUrl = "https://node.example.org",
            Member = TestMember.Settings(name) with
            {
                KeyFile = Path.Combine(_folder.Path, "primary.key"),
                Roles = roles is [] ? MemberRoles.All : roles,
            },
        };

    public async Task<(GrowrNode Node, ApiServer Api)> StartAsync(NodeSettings settings)
    {
        var node = await OwnNode.StartAsync(settings);
        var api = await ApiServer.StartAsync(node, settings.Http!, await MemberHttp.OfAsync(node));
        node.Homes!.TakeRequestsAt(api.MemberAddress!);
        _members.Add((node, api));
        return (node, api);
    }

    public async Task EndAsync((GrowrNode Node, ApiServer Api) member)
    {
        _members.Remove(member);
        await member.Api.DisposeAsync();
        await member.Node.DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        while (_members is [.., var last])
            await EndAsync(last);
        _folder.Dispose();
    }

    /// <summary>Registers the first operator.</summary>
    public static Task<ApiClient> OperatorAsync(ApiServer api) => new ApiClient(api.Endpoint).SignedInAsync(
        "registerOperator",
        $"""setupCode: "{api.SetupCode}", name: "Olive", email: "olive@node.example", {Password}""");

    /// <summary>Makes an organization whose admin is signed in, with a second factor.</summary>
    public static async Task<(TenantId Id, ApiClient Admin)> OrganizationAsync(ApiClient @operator, string name)
    {
        var email = $"admin@{name}.example";
        var made = (await @operator.DataAsync($$"""
            mutation { createOrganization(commandId: "{{name}}", admin: { name: "Amina", email: "{{email}}" },
              organization: { name: "{{name}}", legalName: "{{name}}", kind: COOPERATIVE, country: "KE",
                timeZone: "Africa/Nairobi", currency: "KES" }) { id admin { otp } } }
            """)).GetProperty("createOrganization");
        var otp = made.GetProperty("admin").GetProperty("otp");
        var registered = await @operator.With(null)
            .SignedInAsync("registerOriginator", $"""email: "{email}", otp: "{otp}", {Password}""");
        var (admin, _, _) = await registered.WithSecondFactorAsync(TimeProvider.System);
        return (new TenantId(made.GetProperty("id").GetString()!), admin);
    }

    private const string Password = $"password: \"{ApiClient.Password}\"";
}
