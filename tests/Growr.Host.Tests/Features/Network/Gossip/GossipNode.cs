using System.Net;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Host.Demo;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Gossip;

/// <summary>One real node among played ones.</summary>
public sealed class GossipNode : IAsyncLifetime
{
    private int _commands;

    public GossipNode() => Own = new TestNode(Clock) { Changed = usual => Changed(usual) };

    internal DemoClock Clock { get; } = new(new DateTimeOffset(2027, 1, 4, 9, 0, 0, TimeSpan.Zero));

    internal TestNode Own { get; }

    internal Func<NodeSettings, NodeSettings> Changed { get; set; } = usual => usual;

    internal IPEndPoint At => Own.Node.Endpoint;

    internal DateTimeOffset Now => Clock.GetUtcNow();

    public async ValueTask InitializeAsync() => await Own.StartAsync();

    public ValueTask DisposeAsync() => Own.DisposeAsync();

    internal Task<PlayedNode> PlayAsync() => PlayedNode.StartAsync(Clock);

    internal async Task<PlayedNode> PlayTrustedAsync()
    {
        var played = await PlayAsync();
        await played.GreetAsync(At);
        await TrustAsync(played.Did, "TRUSTED");
        return played;
    }

    internal async Task TrustAsync(string did, string trust) =>
        await (await Own.OperatorAsync()).DataAsync(Trusting(did, trust));

    internal string Trusting(string did, string trust) =>
        $$"""mutation { setNodeTrust(commandId: "{{++_commands}}", did: "{{did}}", trust: {{trust}}) { trust } }""";

    internal Task<KnownNode?> FindAsync(string did) => Own.Gate.Get<KnownNodes>().FindAsync(did);

    internal long Refusals(string what) => Own.Gate.Get<NetworkMetrics>().Refusals.GetValueOrDefault(what);

    internal Task VisitAsync(PlayedNode other) => Own.Gate.Get<RoundJob>().VisitNowAsync(other.Did);

    /// <summary>Visits a node until we have some trust in another.</summary>
    internal Task LearnAsync(PlayedNode from, string did, NodeTrust trust) => Wait.UntilAsync(async () =>
    {
        await VisitAsync(from);
        return (await FindAsync(did))?.Trust == trust;
    }, what: $"the node is {trust}");

    internal async Task<string> WhyNotVisitedAsync(string did) => (await Assert.ThrowsAsync<PeerLostException>(
        () => Own.Gate.Get<Growr.Features.Network.Visits>().RunAsync(did, _ => Task.CompletedTask, default))).Message;

    internal Task<DirectoryPage> DirectoryAsync(PlayedNode reader, string? after = null, int? first = null) =>
        reader.CallAsync<DirectoryPage>(At, "directory", new ReadDirectory(after, first));
}
