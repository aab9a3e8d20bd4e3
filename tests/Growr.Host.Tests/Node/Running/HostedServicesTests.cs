using Growr.Features.Accounts;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Hosting;
using Growr.Node.Running;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Node.Running;

public sealed class HostedServicesTests
{
    [Fact]
    public async Task A_service_starts_once_after_the_tables_and_stops_before_the_actors_even_if_it_fails()
    {
        using var folder = new TestFolder();
        var seen = new Seen();
        var node = await OwnNode.StartAsync(
            new NodeSettings { DataFolder = folder.Path, HasSessions = true }.With(seen),
            new([typeof(ProbeFeature).Assembly, .. Composition.Features.Assemblies]));
        await node.ServeAsync(listen: () => Task.Run(() => seen.Add("listens")));
        await node.ServeAsync();
        await Assert.ThrowsAsync<IOException>(() => node.DisposeAsync().AsTask());
        Assert.Equal("has operator: False, listens, actors stop: False", string.Join(", ", seen));
        // The folder would still be locked if the node had not ended.
        new NodeFolder(folder.Path).Dispose();
    }

    private sealed class Seen : List<string>;

    private sealed class ProbeFeature : IFeature
    {
        public void AddTo(NodeBuilder node) => node.Service<Probe>().Hosted<Probe>();
    }

    /// <summary>Does nothing on the nodes of other tests that take the features of this assembly.</summary>
    private sealed class Probe(GrowrNode node, Operators operators) : IHostedService
    {
        public async Task StartAsync(CancellationToken cancellationToken) =>
            node.Settings.Find<Seen>()?.Add($"has operator: {await operators.AnyAsync()}");

        public Task StopAsync(CancellationToken cancellationToken)
        {
            if (node.Settings.Find<Seen>() is not { } seen) return Task.CompletedTask;
            seen.Add($"actors stop: {node.Stopping.IsCancellationRequested}");
            throw new IOException();
        }
    }
}
