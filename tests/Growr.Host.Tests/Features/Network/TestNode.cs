using System.Net;
using Growr.Actors.Marketplace;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Host.Commands;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Features.Network;

/// <summary>A node of a network that can stop and start again. Its DID and address are known beforehand.</summary>
/// <param name="clock">Nodes of one network need about the same time.</param>
internal sealed class TestNode(TimeProvider clock) : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private ApiServer? _api;
    private ApiClient? _operator;
    private NetworkSettings _network = TestNetwork.Usual;

    public string DataFolder => Path.Combine(_folder.Path, "data");

    public string Did => field ??= NetworkCommand.DidOf(DataFolder);

    public DnsEndPoint Address { get; } = new("127.0.0.1", FreePort.Find());

    public Func<NodeSettings, NodeSettings> Changed { get; init; } = usual => usual;

    public TestLog Log { get; } = new();

    public GrowrNode Node { get; private set; } = null!;

    public Gate Gate => _api!.Gate;

    public ApiClient Public => new(_api!.Endpoint);

    /// <param name="network">By default that of the last start.</param>
    public async Task<TestNode> StartAsync(NetworkSettings? network = null)
    {
        Node = await OwnNode.StartAsync(Changed(new NodeSettings
        {
            DataFolder = DataFolder,
            Listen = new IPEndPoint(IPAddress.Loopback, Address.Port),
            Http = new IPEndPoint(IPAddress.Loopback, 0),
            Clock = clock,
            Log = Log,
        }.In(_network = network ?? _network)));
        try
        {
            _api = await ApiServer.StartAsync(Node, Node.Settings.Http!);
            return this;
        }
        catch
        {
            await Node.DisposeAsync();
            throw;
        }
    }

    /// <summary>The operator, who registers or signs in when that is needed.</summary>
    public async Task<ApiClient> OperatorAsync()
    {
        if (_operator?.Endpoint == _api!.Endpoint && await _operator.IsInAsync()) return _operator;
        var account = $"""email: "operator@node.example", password: "{ApiClient.Password}" """;
        return _operator = _operator is null
            ? await Public.SignedInAsync("registerOperator", $"""setupCode: "{_api.SetupCode}", name: "O", {account}""")
            : await Public.SignedInAsync("loginByEmail", account);
    }

    public async Task StopAsync()
    {
        if (_api is null) return;
        await _api.DisposeAsync();
        await Node.DisposeAsync();
        _api = null;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folder.Dispose();
    }
}

/// <summary>Puts any node of the tests into a network.</summary>
internal static class TestNetwork
{
    public static NetworkSettings Usual { get; } = new("test") { VisitEvery = TimeSpan.FromMilliseconds(500) };

    public static NodeSettings In(this NodeSettings settings, NetworkSettings network) =>
        settings.With(network) with { AsksLoopback = true };

    public static string Did(this GrowrNode node) => new OwnNetwork(node).Did;

    public static DnsEndPoint Address(this GrowrNode node) => new("127.0.0.1", node.Endpoint.Port);

    /// <summary>Joins and trusts some running nodes.</summary>
    public static NetworkSettings Trusting(params GrowrNode[] nodes) =>
        Usual with { Join = [.. nodes.Select(Address)], Trusted = [.. nodes.Select(Did)] };
}
