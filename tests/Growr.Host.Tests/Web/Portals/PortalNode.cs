using System.Net;
using Growr.Actors.Common;
using Growr.Host.Cli;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Hosting;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>A new node with its portals, on a calendar that the test turns.</summary>
internal sealed class PortalNode : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private Cast? _cast;
    private Guests? _guests;
    private bool _isServing = true;

    public DemoClock Clock { get; private init; } = null!;

    public GrowrNode Node { get; private set; } = null!;

    public ApiServer Api { get; private set; } = null!;

    public Uri Pages { get; private set; } = null!;

    /// <summary>Has a line for each fault.</summary>
    public TestLog Log { get; } = new();

    public static async Task<PortalNode> StartAsync(
        Func<NodeSettings, NodeSettings>? changed = null, NodeFeatures? features = null, DemoClock? clock = null)
    {
        var made = new PortalNode { Clock = clock ?? new(new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero)) };
        var settings = new NodeSettings
        {
            DataFolder = made._folder.Path,
            Http = new IPEndPoint(IPAddress.Loopback, 0),
            Clock = made.Clock,
            Log = made.Log,
        };
        made.Node = await OwnNode.StartAsync(changed?.Invoke(settings) ?? settings, features);
        made.Api = await ApiServer.StartAsync(made.Node, made.Node.Settings.Http!);
        made.Pages = made.Api.Pages;
        return made;
    }

    /// <summary>What <c>growr demo --serve</c> has when it prints its address.</summary>
    public async Task PlayDemoAsync()
    {
        var tenant = new TenantId(Ids.NewOrdered());
        await Node.AddOrganizationAsync(DemoCommand.Cooperative(tenant, 0));
        _cast = new Cast(Node.Verifiers.SignerOf(tenant), Clock.GetUtcNow());
        var stage = await Stage.OpenAsync(Node, Clock, tenant);
        var story = new Story(stage, _cast, new Output(TextWriter.Null, TextWriter.Null, false));
        await story.TellAsync();
        _guests = new Guests(stage, _cast, story);
        Api.Gate.Get<PortalFront>().Demo = await _guests.MakeAsync();
    }

    /// <summary>What it does every five seconds after that.</summary>
    /// <returns>False once somebody has signed in.</returns>
    public Task<bool> GoOnWithDemoAsync() => _guests!.GoOnAsync();

    public async Task PassAsync(int days)
    {
        Clock.GoTo(Clock.Today.AddDays(days));
        await new EndOfDay(Node, Node.Organizations[0].Id).CloseAsync(Clock.Today.AddDays(-1));
    }

    /// <summary>A browser's switch for being offline does not reach service workers, so the node really goes away.
    /// </summary>
    public async Task StopServingAsync()
    {
        if (_isServing)
            await Api.DisposeAsync();
        _isServing = false;
    }

    public async Task RestartAsync(Action meanwhile)
    {
        await Api.DisposeAsync();
        await Node.DisposeAsync();
        meanwhile();
        Node = await OwnNode.StartAsync(Node.Settings, Node.Features);
        Api = await ApiServer.StartAsync(Node, Node.Settings.Http!);
        Pages = Api.Pages;
    }

    public async ValueTask DisposeAsync()
    {
        await StopServingAsync();
        await Node.DisposeAsync();
        _guests?.Dispose();
        _cast?.Dispose();
        _folder.Dispose();
    }
}
