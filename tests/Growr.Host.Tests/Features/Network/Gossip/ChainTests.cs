using System.Net;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Gossip;

/// <summary>Five real nodes find each other.</summary>
[Slow]
public sealed class ChainTests : IAsyncDisposable
{
    private readonly List<TestNode> _nodes = [];

    // Long enough for a visit to end within its round on a busy machine.
    private static NetworkSettings Usual => TestNetwork.Usual with { VisitEvery = TimeSpan.FromSeconds(3) };

    [Fact]
    public async Task A_chain_of_five_nodes_agrees_within_ten_rounds()
    {
        for (var at = 0; at < 5; at++) _nodes.Add(new TestNode(TimeProvider.System));
        for (var at = 0; at < 5; at++)
            await _nodes[at].StartAsync(Usual with { Join = at == 0 ? [] : [_nodes[at - 1].Address] });

        await AgreeAsync();
    }

    [Fact]
    public async Task Five_nodes_agree_within_ten_rounds_by_the_DHT_alone()
    {
        using var dht = await DhtBootstrapNode.StartAsync(new(IPAddress.Loopback, 0), null, [], TimeProvider.System);
        for (var at = 0; at < 5; at++) _nodes.Add(new TestNode(TimeProvider.System) { Changed = InDht });
        foreach (var node in _nodes) await node.StartAsync(Usual);

        await AgreeAsync();
        await Wait.UntilAsync(async () => await _nodes[0].Gate.Get<KnownNodes>().NeighboursAsync() is [_, ..]);
        foreach (var node in _nodes) await node.StopAsync();

        // The TCP addresses in their manifests are on loopback, so none of them is dialled.
        NodeSettings InDht(NodeSettings usual) =>
            usual with { AsksLoopback = false, Discovery = new() { Bootstrap = [dht.Address] } };
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes) await node.DisposeAsync();
    }

    private async Task AgreeAsync()
    {
        foreach (var node in _nodes)
            foreach (var other in _nodes.Except([node]))
                await Wait.UntilAsync(async () => await node.Gate.Get<KnownNodes>().FindAsync(other.Did) is not null);
        var rounds = _nodes[^1].Gate.Get<RoundJob>().Count;
        TestContext.Current.TestOutputHelper!.WriteLine($"Five nodes agree in round {rounds}.");
        Assert.InRange(rounds, 0, 10);
    }
}
